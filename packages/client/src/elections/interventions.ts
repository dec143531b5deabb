import { type ClientCommand, DEFAULT_WIRE_LIMITS, type ElectionHistory } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { checkCall, checkLimit } from '../calls/check-call.js';
import { command, controlCommand, query } from '../calls/caller.js';
import type { CallContext } from '../contexts.js';
import { invalidArgument, limitExceeded } from '../errors.js';
import { checkFlag, checkName, checkObject, checkText } from '../keys/keys.js';
import { toToken } from '../keys/guards.js';
import type { ReadOptions } from '../keys/kv.js';

/** Options of operator commands, which are recorded in the election's history. */
export interface InterventionOptions extends CallOptions {
  /** A note for the history, of at most 1,024 characters. */
  readonly reason?: string | undefined;
}

export interface EvictOptions extends InterventionOptions {
  /** The fencing token of the holder to evict. The call fails with FENCED if it is not current. */
  readonly expectToken: bigint;
  /**
   * Elects the successor immediately, so that it may overlap with the old leader for up to the
   * returned `overlapMs`. Default: false.
   */
  readonly now?: boolean | undefined;
}

export interface MoveOptions extends Omit<EvictOptions, 'expectToken'> {
  /** The name of a waiting candidate, or its campaign id if the name is not unique. */
  readonly to: string;
  /**
   * The fencing token of the holder to evict. The call fails with FENCED if it is not current.
   * Default: the current leader's token.
   */
  readonly expectToken?: bigint | undefined;
}

export interface Intervened {
  /** The longest time until the old holder has stopped and a successor can lead. */
  readonly waitMs: number;
  /** How long the old holder may still act after its successor was elected. */
  readonly overlapMs: number;
}

export interface HistoryOptions extends ReadOptions {
  /** How many of the latest changes to return. Default: 1,000. */
  readonly limit?: number | undefined;
}

type Intervention = Extract<
  ClientCommand,
  { type: 'election-evict' | 'election-transfer' | 'election-pause' | 'election-resume' }
>;

async function intervene(
  core: CallContext,
  asked: Intervention,
  options: CallOptions,
): Promise<Intervened> {
  const body = controlCommand(asked);
  const { waitMs, overlapMs } = await command(core.requests, 'intervention', body, options);
  return { waitMs, overlapMs };
}

function toReason({ reason = '' }: InterventionOptions): string {
  if (typeof reason !== 'string') throw invalidArgument('reason', 'must be a string');
  const limit = DEFAULT_WIRE_LIMITS.reasonCharsMax;
  if (reason.length > limit) throw limitExceeded('reason', limit);
  checkText('reason', reason);
  return reason;
}

export async function evict(
  core: CallContext,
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
  core: CallContext,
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
  core: CallContext,
  name: string,
  type: 'election-pause' | 'election-resume',
  options: InterventionOptions,
): Promise<Intervened> {
  const election = checkName('election', name);
  checkObject('options', options);
  return intervene(core, { type, election, reason: toReason(options) }, options);
}

export async function history(
  core: CallContext,
  name: string,
  options: HistoryOptions,
): Promise<ElectionHistory | undefined> {
  checkCall(options);
  const { limit = 1000 } = options;
  checkLimit(limit);
  const asked = { type: 'election-history', election: checkName('election', name), limit } as const;
  return (await query(core.requests, 'election-history', asked, options)).history;
}
