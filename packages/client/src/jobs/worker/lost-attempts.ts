// An attempt that ignores its signal still works after its worker has lost the leadership. It must
// not do so beside the attempt that repeats it. So its worker stops campaigning, and `schedule()`
// fails if another worker leads. Without one, the attempt is only slow, and may finish.

import { afterBody, LeadershipLostError } from '../../base/errors.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import { ownBody } from '../../elections/lasting-body.js';
import type { Leadership } from '../../elections/leadership.js';
import { pause, withEitherSignal } from '../../time/waiting.js';
import type { Plan } from './options.js';

/** How long a worker waits for an attempt that has no `runTimeoutMs`, and may hang for ever. */
const WAIT_MS = 3_600_000;

/** Thrown by a job's leader whose attempt still runs `stuckAfterMs` after the leadership's end. */
export class LostAttempt extends Error {
  /** Settles when the job's function has ended. */
  readonly working: Promise<unknown>;

  constructor(working: Promise<unknown>) {
    super('the attempt ignores its signal');
    this.working = working;
  }
}

/** Campaigns for a job and calls `lead` with each leadership, as `election.run()` does. */
export async function campaignFor(
  host: RecipeHost,
  plan: Plan,
  lead: (leadership: Leadership) => Promise<void>,
): Promise<void> {
  do {
    const stop = new AbortController();
    let lost: { readonly attempt: LostAttempt; readonly leadership: Leadership } | undefined;
    const body = (leadership: Leadership): Promise<void> =>
      lead(leadership).catch((attempt: unknown) => {
        if (!(attempt instanceof LostAttempt)) throw attempt;
        lost = { attempt, leadership };
        stop.abort();
      });
    await withEitherSignal(stop.signal, plan.run.signal, (signal) =>
      host.client.election(plan.name).run({ ...plan.run, signal }, ownBody(body)),
    );
    if (lost === undefined) return;
    await outlast(host, plan, lost.attempt, lost.leadership);
  } while (!host.shutdown.aborted && plan.run.signal?.aborted !== true);
}

/** Waits until the attempt ends or the worker stops. Throws if another worker leads before that. */
async function outlast(
  { client, ports, shutdown }: RecipeHost,
  plan: Plan,
  { working }: LostAttempt,
  { token, loss }: Leadership,
): Promise<void> {
  const over = new AbortController();
  const { signal } = over;
  const stops = [signal, shutdown, plan.run.signal];
  if (stops.some((stop) => stop?.aborted)) return;
  const waiting = pause(ports.timers, plan.runTimeoutMs ?? WAIT_MS, stops);
  void Promise.race([working, waiting]).then(() => over.abort());
  try {
    for await (const { leader } of client.election(plan.name).observe({ signal }))
      if (leader !== undefined && leader.token > token)
        throw afterBody(new LeadershipLostError(plan.name, token, 'stuck', loss), 'running');
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    over.abort();
  }
}
