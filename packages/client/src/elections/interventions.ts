import { type ClientCommand, DEFAULT_WIRE_LIMITS, type ElectionHistory } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { checkCall, checkLimit } from '../calls/check-call.js';
import { command, controlCommand, query } from '../calls/caller.js';
import type { ClientCore } from '../core.js';
import { invalidArgument, limitExceeded } from '../errors.js';
import { checkFlag, checkName, checkObject, checkText } from '../keys/keys.js';
import { toToken } from '../keys/guards.js';
import type { ReadOptions } from '../keys/kv.js';

/** What an operator does to somebody else's leadership is kept in the election's history. */
export interface InterventionOptions extends CallOptions {
  /** Why: for whoever looks at the history. At most 1,024 characters. */
  readonly reason?: string | undefined;
}

export interface EvictOptions extends InterventionOptions {
  /** The token of the grant to end. Another one is current: FENCED, and nothing is changed. */
  readonly expectToken: bigint;
  /**
   * Default: false. True: the successor does not wait until the holder must have stopped, so that
   * for `overlapMs` both may act; what is guarded refuses the old one all the same.
   */
  readonly now?: boolean | undefined;
}

export interface MoveOptions extends Omit<EvictOptions, 'expectToken'> {
  /** The name of a candidate that waits, or its campaign id where several have that name. */
  readonly to: string;
  /** Default: whoever leads. */
  readonly expectToken?: bigint | undefined;
}

export interface Intervened {
  /** After this many ms nobody holds the ended grant any more; at most so long nobody follows. */
  readonly waitMs: number;
  /** For so long the last holder may still believe that it leads, beside its successor. */
  readonly overlapMs: number;
}

export interface HistoryOptions extends ReadOptions {
  /** The last so many hand-overs. Default: 1,000. */
  readonly limit?: number | undefined;
}

type Intervention = Extract<
  ClientCommand,
  { type: 'election-evict' | 'election-transfer' | 'election-pause' | 'election-resume' }
>;

async function intervene(
  core: ClientCore,
  asked: Intervention,
  options: CallOptions,
): Promise<Intervened> {
  const body = controlCommand(asked);
  const { waitMs, overlapMs } = await command(core.requests, 'intervention', body, options);
  return { waitMs, overlapMs };
}

function toReason({ reason = '' }: InterventionOptions): string {
  if (typeof reason !== 'string') throw invalidArgument('reason', 'is not a text');
  const limit = DEFAULT_WIRE_LIMITS.reasonCharsMax;
  if (reason.length > limit) throw limitExceeded('reason', limit);
  checkText('reason', reason);
  return reason;
}

export async function evict(
  core: ClientCore,
  name: string,
  options: EvictOptions,
): Promise<Intervened> {
  const election = checkName('election', name);
  checkObject('options', options);
  const expectToken = toToken('expectToken', options.expectToken);
  checkFlag('now', options.now);
  const how = { now: options.now === true, reason: toReason(options) };
  return intervene(core, { type: 'election-evict', election, expectToken, ...how }, options);
}

export async function move(
  core: ClientCore,
  name: string,
  options: MoveOptions,
): Promise<Intervened> {
  const election = checkName('election', name);
  checkObject('options', options);
  const to = checkName('to', options.to);
  checkFlag('now', options.now);
  const expected = options.expectToken;
  const expectToken = expected === undefined ? undefined : toToken('expectToken', expected);
  const how = { expectToken, now: options.now === true, reason: toReason(options) };
  return intervene(core, { type: 'election-transfer', election, to, ...how }, options);
}

export async function setPaused(
  core: ClientCore,
  name: string,
  type: 'election-pause' | 'election-resume',
  options: InterventionOptions,
): Promise<Intervened> {
  const election = checkName('election', name);
  checkObject('options', options);
  return intervene(core, { type, election, reason: toReason(options) }, options);
}

export async function history(
  core: ClientCore,
  name: string,
  options: HistoryOptions,
): Promise<ElectionHistory | undefined> {
  checkCall(options);
  const { limit = 1000 } = options;
  checkLimit(limit);
  const asked = { type: 'election-history', election: checkName('election', name), limit } as const;
  return (await query(core.requests, 'election-history', asked, options)).history;
}
