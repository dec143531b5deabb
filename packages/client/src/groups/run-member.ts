import { type EndingFacts, howWorkEnds, isInvoluntary, thrown } from '../base/endings.js';
import { isStuck, mayJoinLater } from '../base/error-classes.js';
import { afterBody, LeaseLostError } from '../base/errors.js';
import { backOffMs } from '../calls/back-off.js';
import type { LeaseContext } from '../core/contexts.js';
import { heldLeaseOf, type Lease } from '../leases/lease.js';
import { eitherSignal, pause, whenAborted } from '../time/waiting.js';
import { warnIfNoSpace } from '../warnings/no-space.js';
import { reportLateError } from '../warnings/unhandled-errors.js';
import { runLastingBody, warnOfReturn } from '../work/lasting-body.js';
import { isOwn } from '../work/own.js';
import { runLoop, type Turn } from '../work/run-loop.js';
import { RunningBody, STUCK_AFTER_MS } from '../work/running-body.js';

type Body<Member> = (membership: Member, signal: AbortSignal) => unknown;

/** Joins, runs the body and leaves. Repeats after a lost membership, until `stop` aborts. */
export function stayJoined<Member extends { readonly lease: Lease }>(
  core: LeaseContext,
  name: string,
  join: () => Promise<Member>,
  body: Body<Member>,
  stop: AbortSignal,
): Promise<void> {
  const { ports } = core;
  const work = { kind: 'group', name } as const;
  return runLoop(ports, {
    name,
    signal: stop,
    acquire: join,
    async onRefused(err, earlierRefusals) {
      if (!mayJoinLater(err)) throw err;
      warnIfNoSpace(ports.clock, err);
      ports.log.warn({ event: 'join_retry', err }, 'could not join the group; retrying');
      await pause(ports.timers, backOffMs(earlierRefusals, ports.random), [stop]);
    },
    async run(membership) {
      const { lease } = membership;
      let endsMembership = false;
      const turn = await runAsMember(core, lease, stop, async (signal) => {
        await runLastingBody(core, work, signal, () => body(membership, signal));
        endsMembership = !signal.aborted;
      });
      if (turn.next === 'resolve' && endsMembership && !isOwn(body)) warnOfReturn(core, work);
      return turn;
    },
  });
}

/** Runs the body during one membership, and then ends the membership's lease. */
export async function runAsMember(
  core: LeaseContext,
  lease: Lease,
  stop: AbortSignal,
  body: (signal: AbortSignal) => Promise<void>,
): Promise<Turn> {
  const { holdings, ports } = core;
  const { signal, unlink } = eitherSignal(lease.signal, stop);
  const member = { stop, followsCrash: false, bodies: 0 };
  holdings.memberLeases.set(lease.id, member);
  const release = (): void => {
    if (lease.held) core.background(lease.revoke());
  };
  const unlistenExit = holdings.add({ release });
  const lossOf = (): LeaseLostError | undefined => lease.signal.reason;
  const running = new RunningBody<void>(ports.timers);
  // A worker that is stopping waits for its body, and elections on the lease have their own limits.
  const isExcused = (): boolean => {
    if (!stop.aborted && member.bodies > 0) running.limit(STUCK_AFTER_MS, isExcused);
    return stop.aborted || member.bodies > 0;
  };
  const onLost = (): void => {
    if (isInvoluntary(lossOf()?.reason)) running.limit(STUCK_AFTER_MS, isExcused);
  };
  running.defer(whenAborted(lease.signal, onLost));
  const end = await running.follow(body(signal), (error) =>
    reportLateError(ports, 'a stuck body of a group', error, lease.signal),
  );
  holdings.memberLeases.delete(lease.id);
  unlistenExit();
  unlink();
  if (end === 'stuck') throw afterBody(new LeaseLostError(lease.id, 'stuck', lossOf()), 'running');
  const error = end.type === 'threw' ? end.error : undefined;
  const loss = lossOf()?.reason;
  const isLost = loss !== undefined && loss !== 'resigned';
  let bodyEnd: EndingFacts['body'] = end.type === 'threw' ? thrown(error, signal.reason) : end.type;
  // The body counts as stuck if the callback of an election or lock inside it is stuck.
  if (end.type === 'threw' && (loss === 'stuck' || (isLost && isStuck(error)))) bodyEnd = 'stuck';
  else if (isStuck(error) && !stop.aborted) bodyEnd = 'threw';
  const { grant, next } = howWorkEnds({
    kind: 'group',
    body: bodyEnd,
    stop: stop.aborted && !isLost ? 'aborted' : loss,
    exit: holdings.exit,
    followsCrash: member.followsCrash,
  });
  if (grant === 'expire') heldLeaseOf(core, lease).lose('resigned');
  else await lease[Symbol.asyncDispose]();
  return { next, error };
}
