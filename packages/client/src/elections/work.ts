import type { ClientCore } from '../core.js';
import { within } from './context.js';
import { invalidArgument, LeadershipLostError, RaftdError } from '../errors.js';
import type { Grant } from './grant.js';
import { armKillSwitch, checkKillSwitch, type KillSwitchOptions } from './kill-switch.js';
import { checkFlag, checkObject } from '../keys/keys.js';
import { Leadership } from './leadership.js';
import { checkWait } from '../calls/patience.js';
import { whenAborted } from '../when-aborted.js';

export interface WorkOptions extends KillSwitchOptions {
  /** Its abort tells the body to stop; the grant is renewed until it has. */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long after the abort of its grant's signal the body may take to return, ms; default 30,000.
   * After that the grant is left to expire, never released under running work, and the call rejects
   * with LEADERSHIP_LOST, reason `stuck`. See `onStuck` for what ends the body.
   */
  readonly stuckAfterMs?: number | undefined;
}

export interface ReclaimOptions {
  /**
   * After a freeze or an outage in which leadership was given up, but has not passed on: take it
   * back, with a new token and before whoever waits. Default: false, it stands at the end of the
   * line again. Wherever somebody else leads by then, or an operator ended it, it does so as well.
   */
  readonly reclaim?: boolean | undefined;
}

const STUCK_AFTER_MS = 30_000;

type Settled<T> =
  | { readonly type: 'returned'; readonly value: T }
  | { readonly type: 'threw'; readonly error: unknown };

/** How a body ended. `loss`: it was no longer entitled to work by then; undefined: it was. */
export type WorkEnd<T> = Settled<T> & {
  readonly loss: LeadershipLostError | undefined;
  /** Not released: the caller takes it back, or releases it. */
  readonly reclaimable: Grant | undefined;
};

/** The arguments of a `run` method, whose options may be left out. */
export type RunArguments<Options, Body> = [body: Body] | [options: Options, body: Body];

export function optionsAndBody<Options, Body>(args: RunArguments<Options, Body>): [Options, Body] {
  return (args.length === 1 ? [{}, ...args] : args) as [Options, Body];
}

/** Throws INVALID_ARGUMENT: a grant without any work would be won for nothing. */
export function checkBody(body: unknown): void {
  if (typeof body !== 'function') throw invalidArgument('body', 'is not a function');
}

/** Throws INVALID_ARGUMENT before anybody campaigns for work that could not be ended. */
export function checkWork(core: ClientCore, options: WorkOptions & ReclaimOptions): void {
  checkObject('options', options);
  checkKillSwitch(core, options);
  checkWait('stuckAfterMs', options.stuckAfterMs);
  checkFlag('reclaim', options.reclaim);
}

/**
 * Runs the work of one grant, and releases the grant once the work has settled (rule 7). The one
 * place that knows this order: state, signal, body, release.
 */
export async function work<T>(
  core: ClientCore,
  grant: Grant,
  options: WorkOptions & ReclaimOptions,
  body: () => Promise<T> | T,
): Promise<WorkEnd<T>> {
  const unlink = stopWith(core, grant, options.signal);
  const end = await settled(core, grant, options, body);
  unlink();
  const { election, token } = grant.facts;
  if (end === 'stuck') {
    grant.abandon();
    throw new LeadershipLostError(election, token, 'stuck', grant.loss);
  }
  const { loss } = grant;
  if (options.reclaim === true && isOwnVerdict(loss)) return { ...end, loss, reclaimable: grant };
  await grant.resign().catch((error: unknown) => {
    core.ports.log.warn({ err: error, election }, 'the grant is left to expire');
  });
  return { ...end, loss, reclaimable: undefined };
}

/** This process went by its clocks; nobody has told it that the grant is over. */
function isOwnVerdict(loss: LeadershipLostError | undefined): boolean {
  return loss?.reason === 'expired' || loss?.reason === 'suspect';
}

/** The body threw because of the loss: no error of its own. */
export function isEndedBy(loss: LeadershipLostError | undefined, error: unknown): boolean {
  if (loss === undefined || !(error instanceof Error)) return false;
  if (error === loss || error.cause === loss) return true;
  // FENCED can also come from a database guard, which has its own error class.
  const code = 'code' in error ? error.code : undefined;
  return code === 'LEADERSHIP_LOST' || code === 'FENCED';
}

/** The caller's abort, or the client's end, lowers the flag; renewals go on until work settled. */
function stopWith(core: ClientCore, grant: Grant, signal: AbortSignal | undefined): () => void {
  const onAbort = (): void => grant.stop('aborted', { renew: true, cause: signal?.reason });
  const onClosing = (): void => grant.stop('closed', { renew: true });
  if (signal?.aborted) onAbort();
  if (core.closing.aborted) onClosing();
  const unlisten = whenAborted(signal, onAbort);
  core.closing.addEventListener('abort', onClosing, { once: true });
  return () => {
    unlisten();
    core.closing.removeEventListener('abort', onClosing);
  };
}

function settled<T>(
  core: ClientCore,
  grant: Grant,
  options: WorkOptions,
  body: () => Promise<T> | T,
): Promise<Settled<T> | 'stuck'> {
  const { stuckAfterMs = STUCK_AFTER_MS } = options;
  // Stays armed when the body is given up as stuck: it still works.
  const disarm = armKillSwitch(core, grant, options);
  return new Promise((resolve) => {
    let cancel: (() => void) | undefined;
    const onAbort = (): void => {
      cancel = core.ports.timers.after(stuckAfterMs, () => resolve('stuck'), { ref: true });
    };
    const finish = (end: Settled<T>): void => {
      disarm();
      grant.signal.removeEventListener('abort', onAbort);
      cancel?.();
      resolve(end);
    };
    if (grant.signal.aborted) onAbort();
    else grant.signal.addEventListener('abort', onAbort, { once: true });
    const working = async (): Promise<T> => {
      // It may be over since it was won: an abort, a loss, in the turns between.
      grant.assertAlive();
      return body();
    };
    within(new Leadership(core, grant), working).then(
      (value) => finish({ type: 'returned', value }),
      (error: unknown) => finish({ type: 'threw', error }),
    );
  });
}
