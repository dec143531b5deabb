import type {
  Changes,
  CommandResult,
  ElectionRecord,
  LeaseRecord,
  LoggedCommand,
} from '@raftd/coordinator';
import type { Violation } from '../scope.js';
import { clientName, leaseOf, sessionOf } from './lease-commands.js';
import { STEP_MS } from './lease-config.js';

/** One entry of the committed log. */
export interface LogEntry {
  /** The entry's cluster time, in steps. */
  readonly atStep: number;
  readonly payload: Uint8Array;
}

/** The history of one lease according to the log. */
interface LeaseSummary {
  readonly granted: boolean;
  readonly ended: boolean;
  /** The number of applied renewals. An expiry must be conditional on this count. */
  readonly renewals: number;
}

/** Facts derived from the log alone. */
export interface LogSummary {
  /** The highest token granted, or 0. */
  readonly lastToken: number;
  /** The current grant's token according to the events, or 0 if vacant. */
  readonly holder: number;
  /** The highest token of an accepted guarded write. */
  readonly writtenToken: number;
  readonly leases: readonly LeaseSummary[];
  /** The requests whose retries must get the cached reply, as sorted "session sequence" strings. */
  readonly answered: readonly string[];
}

/** The state machine's query results after one entry. */
export interface MachineView {
  readonly revision: number;
  /** Each client's lease, or undefined if it does not exist. */
  readonly leases: readonly (LeaseRecord | undefined)[];
  readonly election: ElectionRecord | undefined;
  /** Whether the state machine needs entries that only advance cluster time. */
  readonly needsTime: boolean;
}

/** A state machine state, with the first log that produced it. */
export interface MachineNode {
  readonly id: number;
  readonly log: readonly LogEntry[];
  /** The cluster time of the last entry, in steps. */
  readonly atStep: number;
  /** What the log implies, for comparison with `view`. */
  readonly past: LogSummary;
  readonly view: MachineView;
  readonly violation: Violation | undefined;
}

/** An interned reply. Replies that differ only in revisions or grant times share one object. */
export interface Reply {
  readonly id: number;
  readonly result: CommandResult;
}

/** The result of applying one entry: the new state machine state, and the reply. */
export interface Applied {
  readonly node: MachineNode;
  readonly reply: Reply;
  /** The client and token of the grant that this entry made, if any. */
  readonly granted: { readonly client: number; readonly token: number } | undefined;
}

/** One applied entry, with the state machine's state before and after it. */
interface Step {
  readonly past: LogSummary;
  readonly before: MachineView;
  readonly after: MachineView;
  /** Undefined if the entry only advances time. */
  readonly command: LoggedCommand | undefined;
  readonly result: CommandResult;
  readonly changes: Changes | undefined;
  /** The cluster time before and after the entry. */
  readonly beforeMs: number;
  readonly afterMs: number;
}

interface CheckResult {
  readonly past: LogSummary;
  readonly violation: Violation | undefined;
}

/** Checks one step against L1 to L3, L6 to L9, C5, C9 and C10. */
export function checkStep(step: Step): CheckResult {
  const watched = watch(step);
  const written = guardedWrite(step);
  const leases = step.past.leases.map((past, client) => leasePast(step, past, client));
  const { lastToken, holder } = watched;
  const answered = answeredAfter(step);
  const past = { lastToken, holder, writtenToken: written.token, leases, answered };
  const violation =
    watched.violation ??
    written.violation ??
    firstOf(leases.keys(), (client) => leaseViolation(step, client)) ??
    promotionViolation(step);
  return { past, violation };
}

/** L1, L2, L9: the change events alone show every grant, in order, and the current leader. */
function watch({ past, before, after, changes }: Step): {
  readonly lastToken: number;
  readonly holder: number;
  readonly violation: Violation | undefined;
} {
  let { lastToken, holder } = past;
  let violation: Violation | undefined;
  const expected = before.revision + (changes === undefined ? 0 : 1);
  if (after.revision !== expected) {
    violation = broken('L9', `revision ${after.revision} follows ${before.revision}`);
  }
  for (const event of changes?.events ?? []) {
    if (event.type === 'granted') {
      const token = Number(event.leader.token);
      if (token <= lastToken) violation ??= broken('L1', `token ${token} after ${lastToken}`);
      if (holder !== 0) violation ??= broken('L2', `${token} is granted while ${holder} is held`);
      if (token !== lastToken + 1) {
        violation ??= broken('L9', `token ${token} follows ${lastToken}`);
      }
      lastToken = Math.max(lastToken, token);
      holder = token;
    } else if (event.type === 'ended') {
      const token = Number(event.token);
      if (token !== holder) violation ??= broken('L9', `grant ${token} ended, not ${holder}`);
      holder = 0;
    }
  }
  const shown = Number(after.election?.leader?.token ?? 0);
  if (shown !== holder) {
    violation ??= broken('L9', `the leader has token ${shown}, but the events show ${holder}`);
  }
  return { lastToken, holder, violation };
}

/** L3: an accepted write has the current grant's token, so accepted tokens never decrease. */
function guardedWrite({ past, before, command, result }: Step): {
  readonly token: number;
  readonly violation: Violation | undefined;
} {
  const token = acceptedToken(command, result);
  if (token === undefined) return { token: past.writtenToken, violation: undefined };
  const leader = before.election?.leader;
  let violation: Violation | undefined;
  if (token < past.writtenToken) {
    violation = broken('L3', `a write of ${token} was accepted after one of ${past.writtenToken}`);
  } else if (leader === undefined || leader.ending || Number(leader.token) !== token) {
    violation = broken('L3', `a write of ${token} was accepted while it was not current`);
  }
  return { token: Math.max(token, past.writtenToken), violation };
}

function acceptedToken(
  command: LoggedCommand | undefined,
  result: CommandResult,
): number | undefined {
  if (command?.stamp === undefined || result.type === 'refused') return undefined;
  const asked = command.command;
  if (asked.type === 'fence-advance') return Number(asked.token);
  if (asked.type !== 'put') return undefined;
  const guard = asked.guards[0];
  return guard === undefined ? undefined : Number(guard.token);
}

/**
 * Returns the requests whose replies are cached after this step. Renewals are never answered from
 * the reply cache.
 */
function answeredAfter({ past, command }: Step): readonly string[] {
  if (command?.stamp === undefined || command.command.type === 'lease-renew') return past.answered;
  const { session, sequence } = command.stamp;
  const name = `${session} ${sequence}`;
  if (past.answered.includes(name)) return past.answered;
  return [...past.answered, name].sort((a, b) => (a < b ? -1 : 1));
}

function leasePast(step: Step, past: LeaseSummary, client: number): LeaseSummary {
  const lives = step.after.leases[client] !== undefined;
  // A release also ends a lease that its delayed `acquire` has yet to create.
  const asked = step.command?.command;
  const isReleased = asked?.type === 'release' && asked.lease === leaseOf(client);
  return {
    granted: past.granted || lives,
    ended: past.ended || isReleased || (past.granted && !lives),
    renewals: past.renewals + (renewalOf(step, client)?.applied === true ? 1 : 0),
  };
}

function leaseViolation(step: Step, client: number): Violation | undefined {
  const past = step.past.leases[client];
  const before = step.before.leases[client];
  const after = step.after.leases[client];
  const name = leaseOf(client);
  if (past?.ended === true && after !== undefined)
    return broken('L8', `${name} exists again after it ended`);
  const renewal = renewalOf(step, client);
  if (renewal !== undefined && after === undefined) {
    return broken('L8', `a renewal succeeded although ${name} has ended`);
  }
  if (renewal === undefined && before !== undefined && isDenied(step, client)) {
    return broken('C10', `${name} exists, but its renewal returned not-found`);
  }
  if (before !== undefined && after === undefined) return endViolation(step, client, before);
  if (before === undefined || after === undefined) return undefined;
  const endsAtMs = step.afterMs + after.remainingMs;
  if (endsAtMs < step.beforeMs + before.remainingMs) {
    return broken('L7', `${name} was shortened to ${endsAtMs} ms`);
  }
  if (endsAtMs > step.beforeMs + before.remainingMs && !isNewAttempt(step, before)) {
    return broken('C9', `${name} was extended, but not by a new attempt`);
  }
  if (renewal?.applied === true && after.remainingMs !== after.ttlMs) {
    return broken('L7', `a renewal of ${name} was applied, but ${after.remainingMs} ms are left`);
  }
  return undefined;
}

/** L6, L7: checks the end of a lease. Only its owner may end it early while it holds a grant. */
function endViolation(
  { past, beforeMs, afterMs, command }: Step,
  client: number,
  lease: LeaseRecord,
): Violation | undefined {
  const endsAtMs = beforeMs + lease.remainingMs;
  const early = broken('L7', `${lease.lease} ended at ${afterMs} ms, not at ${endsAtMs}`);
  if (command?.stamp !== undefined) {
    const own = command.stamp.session === sessionOf(client);
    return own || lease.grants.length === 0 || endsAtMs <= afterMs ? undefined : early;
  }
  if (command?.command.type === 'expire-leases') {
    const { renewals } = past.leases[client] ?? { renewals: 0 };
    const decided = command.command.leases.find(({ lease: id }) => id === lease.lease);
    if (decided?.renewals !== renewals) {
      const sentence = `${lease.lease}, renewed ${renewals} times, was ended by a stale expiry`;
      return broken('L6', sentence);
    }
  }
  // Any other lease must be past its deadline. That includes a revoked lease, which ends together
  // with its last grant.
  return endsAtMs <= afterMs ? undefined : early;
}

/** C5: the entry that frees a slot promotes a candidate, but never one with an expired lease. */
function promotionViolation({ after, changes }: Step): Violation | undefined {
  const { election } = after;
  if (election === undefined) return undefined;
  const isAlive = (id: string): boolean =>
    after.leases.some((lease) => lease?.lease === id && lease.remainingMs > 0);
  for (const event of changes?.events ?? []) {
    if (event.type !== 'granted' || isAlive(event.leader.lease)) continue;
    return broken('C5', `${event.leader.candidate} was granted on an expired lease`);
  }
  if (election.leader !== undefined) return undefined;
  const waits = election.queue.find(({ lease }) => isAlive(lease));
  if (waits === undefined) return undefined;
  return broken('C5', `${waits.candidate} is queued although there is no leader`);
}

function renewalOf({ result }: Step, client: number): { readonly applied: boolean } | undefined {
  if (result.type !== 'lease-renew') return undefined;
  const renewal = result.renewals.find(({ lease }) => lease === leaseOf(client));
  return renewal?.outcome === 'renewed' ? renewal : undefined;
}

function isNewAttempt({ command }: Step, lease: LeaseRecord): boolean {
  if (command?.command.type !== 'lease-renew') return false;
  return command.command.renewals.some(
    ({ lease: id, attempt }) => id === lease.lease && attempt > lease.attempt,
  );
}

function isDenied({ result }: Step, client: number): boolean {
  if (result.type !== 'lease-renew') return false;
  return result.renewals.some(({ lease }) => lease === leaseOf(client));
}

/** Returns the L4 violation for two clients that both consider themselves leader. */
export function overlap(first: number, second: number, step: number): Violation {
  const names = `${clientName(first)} and ${clientName(second)}`;
  return broken(
    'L4',
    `${names} both consider themselves leader at step ${step} (${step * STEP_MS} ms)`,
  );
}

/** Creates a `Violation` from an invariant id and a description. */
export function broken(invariant: string, sentence: string): Violation {
  return { invariant, sentence };
}

function firstOf<T, R>(items: Iterable<T>, ask: (item: T) => R | undefined): R | undefined {
  for (const item of items) {
    const answer = ask(item);
    if (answer !== undefined) return answer;
  }
  return undefined;
}
