// Runs a body once, under one grant or a set of locks.

import { isCausedByAbort } from '../base/abort-errors.js';
import { type Ending, type EndingFacts, isInvoluntary, thrown } from '../base/endings.js';
import { afterBody, LeadershipLostError } from '../base/errors.js';
import { followsBody } from '../base/scopes.js';
import type { LeaseContext } from '../core/contexts.js';
import type { Grant } from '../elections/grant.js';
import { eitherSignal, whenAborted } from '../time/waiting.js';
import { reportLateError } from '../warnings/unhandled-errors.js';
import { traceHold } from './hold-trace.js';
import { armKillSwitch, type KillSwitchOptions } from './kill-switch.js';
import { RunningBody, type Settled, STUCK_AFTER_MS } from './running-body.js';

export interface WorkOptions extends KillSwitchOptions {
  /**
   * Aborting this signal tells the callback to stop. The lease is renewed until the callback has
   * finished.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long the callback may take to stop after its signal aborts. If it takes longer, the call
   * rejects with LEADERSHIP_LOST (reason `stuck`) and its lease is left to expire. This also
   * applies after `maxHoldMs`. Default: 30,000, or longer if `shutdown()` waits longer.
   */
  readonly stuckAfterMs?: number | undefined;
}

/** The result of a body. `loss` is set if its grant had ended before it finished. */
export type WorkEnd<T> = Settled<T> & {
  readonly loss: LeadershipLostError | undefined;
  readonly body: EndingFacts['body'];
};

/** How a leader gives up its grant. A lock is always released. */
export interface HandOver {
  /** What happens to the grant if the process exits first. */
  atExit(): Ending['grant'];
  release(end: WorkEnd<unknown>): Promise<void>;
}

/**
 * Runs the body, and releases the grants only after it has finished. Rejects if it is stuck. The
 * caller must end the first grant when one of the others ends.
 */
export async function runOnce<T>(
  core: LeaseContext,
  grants: readonly Grant[],
  options: WorkOptions,
  body: () => Promise<T> | T,
  handOver?: HandOver,
): Promise<WorkEnd<T>> {
  const first = grants[0] as Grant;
  const { election, token } = first.facts;
  const unlinks = grants.map((grant) => stopWith(core, grant, options.signal));
  const atExit = grants.map((grant) => grant.endAtExit(handOver?.atExit));
  const check = (result: Settled<T> | 'stuck'): void => {
    if (result === 'stuck') throw new LeadershipLostError(election, token, 'stuck', first.loss);
    // Trace the loss instead of the AbortError that a callback throws when its signal aborts.
    if (result.type !== 'threw') return;
    const { loss } = first;
    throw isInvoluntary(loss?.reason) || isCausedByAbort(result.error, loss) ? loss : result.error;
  };
  const settling = traceHold(first, !handOver, () => settled(core, grants, options, body), check);
  for (const other of grants.slice(1)) void traceHold(other, true, () => settling, check);
  const result = await settling;
  for (const unlink of unlinks) unlink();
  // This checks the deadline of each lease.
  const loss = grants.every(({ held }) => held) ? undefined : first.loss;
  try {
    if (result === 'stuck') {
      for (const grant of grants) grant.abandon();
      throw afterBody(new LeadershipLostError(election, token, 'stuck', loss), 'running');
    }
    const how = result.type === 'threw' ? thrown(result.error, loss) : result.type;
    const end = { ...result, loss, body: how };
    const releases = grants.map((grant) =>
      (handOver?.release(end) ?? grant.resign()).catch((err: unknown) =>
        core.ports.log.warn(
          { event: 'resign_failed', err, election: grant.facts.election },
          'could not resign; the leadership or lock will expire with its lease',
        ),
      ),
    );
    for (const release of releases) await release;
    return end;
  } finally {
    for (const unlisten of atExit) unlisten();
    if (followsBody()) for (const grant of grants) grant.forgetCallers();
  }
}

/**
 * Tells the holder's work to stop, by aborting `grant.signal`, when `signal` aborts, the client
 * shuts down or closes. The lease is still renewed while the work stops. Returns a function that
 * removes the listeners.
 */
function stopWith(core: LeaseContext, grant: Grant, signal: AbortSignal | undefined): () => void {
  const onAbort = (): void => grant.stop('aborted', { renew: true, cause: signal?.reason });
  const onClosing = (): void => grant.stop('closed', { renew: true });
  const shutdown = core.shutdown.signal;
  const onShutdown = (): void => grant.stop('aborted', { renew: true, cause: shutdown.reason });
  if (signal?.aborted) onAbort();
  if (shutdown.aborted) onShutdown();
  if (core.closing.aborted) onClosing();
  const unlisten = whenAborted(signal, onAbort);
  const unlistenShutdown = whenAborted(shutdown, onShutdown);
  const unlistenClosing = whenAborted(core.closing, onClosing);
  return () => {
    unlisten();
    unlistenShutdown();
    unlistenClosing();
  };
}

function settled<T>(
  core: LeaseContext,
  grants: readonly Grant[],
  options: WorkOptions,
  body: () => Promise<T> | T,
): Promise<Settled<T> | 'stuck'> {
  const first = grants[0] as Grant;
  const running = new RunningBody<T>(core.ports.timers);
  for (const grant of grants) {
    running.defer(armKillSwitch(core, grant, options));
    running.defer(core.shutdown.hold(grant.facts.election));
  }
  // A shutdown has a time limit of its own, after which it closes the client.
  const waitsForShutdown = (): boolean => {
    if (options.stuckAfterMs !== undefined || !core.shutdown.signal.aborted) return false;
    const { signal, unlink } = eitherSignal(core.closing, first.writing);
    running.defer(unlink);
    whenAborted(signal, () => running.limit(core.options.releaseTimeoutMs));
    return !signal.aborted;
  };
  // Reading `signal` here would make every release create an error as its abort reason.
  first.whenEnded(() => running.limit(options.stuckAfterMs ?? STUCK_AFTER_MS, waitsForShutdown));
  running.defer(() => first.whenEnded(undefined));
  const working = async (): Promise<T> => {
    // A grant may have ended since it was won.
    for (const grant of grants) grant.assertAlive();
    return body();
  };
  return running.follow(working(), (error) =>
    reportLateError(core.ports, 'a stuck body of run()', error, first.signal),
  );
}
