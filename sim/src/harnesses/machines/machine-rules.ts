import type {
  Changes,
  CommandResult,
  Coordinator,
  LoggedCommand,
  NumericSetting,
  Settings,
} from '@raftd/coordinator';
import { isSameContent } from '../../checkers/history/same-content.js';
import { InvariantBroken } from '../../checkers/invariants/invariant.js';

/** An entry and its outcome on the first node that applied it. */
export interface MachineEntry {
  readonly index: number;
  readonly clusterTimeMs: number;
  /** Undefined if the entry only advances time. */
  readonly logged: LoggedCommand | undefined;
  readonly result: CommandResult;
  readonly changes: Changes | undefined;
}

/** A list limit that exceeds every count that the settings of these runs allow. */
const EVERYTHING = 10_000;

/** Invariants that hold for any command, checked once after each entry is applied. */
export class MachineRules {
  readonly #settings: Settings;
  /** The result of each executed request, by session and sequence number. */
  readonly #executedResults = new Map<string, CommandResult>();
  readonly #tokens = new Map<string, bigint>();
  #revision = 0;
  #highestToken = 0n;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** The latest token granted in an election, or 0 if there is none. */
  tokenOf(election: string): bigint {
    return this.#tokens.get(election) ?? 0n;
  }

  check(entry: MachineEntry, machine: Coordinator): void {
    this.#checkRevisions(entry);
    this.#checkAtMostOnce(entry);
    this.#checkTokensIncrease(entry);
    this.#checkEntrySize(entry);
    this.#checkStateSize(entry, machine);
  }

  /** C25: a refused command changes nothing, and each change gets its own revision. */
  #checkRevisions({ index, logged, result, changes }: MachineEntry): void {
    if (changes === undefined) return;
    if (result.type === 'refused') {
      throw new InvariantBroken('C25', `entry ${index} was refused but changed the state`);
    }
    const isImport = logged?.command.type === 'etcd-advance' && changes.revision > this.#revision;
    if (changes.revision !== this.#revision + 1 && !isImport) {
      const jump = `from revision ${this.#revision} to ${changes.revision}`;
      throw new InvariantBroken('C25', `entry ${index} moved ${jump}`);
    }
    this.#revision = changes.revision;
  }

  /** I14: no request takes effect twice, whichever sequence numbers a client sends. */
  #checkAtMostOnce({ index, logged, result, changes }: MachineEntry): void {
    if (logged?.stamp === undefined || result.type === 'refused') return;
    const { type } = logged.command;
    if (type === 'lease-renew' || type === 'session-close') return;
    const { session, sequence } = logged.stamp;
    const key = `${session} ${sequence}`;
    const earlier = this.#executedResults.get(key);
    this.#executedResults.set(key, result);
    if (earlier === undefined) return;
    if (changes === undefined && isSameContent(earlier, result)) return;
    const what = `entry ${index} ran request ${sequence} of session ${session} again`;
    throw new InvariantBroken('I14', what);
  }

  /** L1: tokens strictly increase across all elections. */
  #checkTokensIncrease({ index, changes }: MachineEntry): void {
    for (const event of changes?.events ?? []) {
      if (event.type !== 'granted') continue;
      const { token, election } = event.leader;
      if (token <= this.#highestToken) {
        const order = `${token} after ${this.#highestToken}`;
        throw new InvariantBroken('L1', `entry ${index} granted token ${order}`);
      }
      this.#highestToken = token;
      this.#tokens.set(election, token);
    }
  }

  /** S32: an entry changes at most `keysPerEntryMax` keys, apart from those of an ending lease. */
  #checkEntrySize({ index, changes }: MachineEntry): void {
    const touched = new Set<string>();
    for (const event of changes?.events ?? []) {
      if (event.type === 'put') touched.add(event.record.key);
      else if (event.type === 'delete' && event.reason === 'user') touched.add(event.key);
    }
    this.#expectAtMost(index, 'keysPerEntryMax', touched.size);
  }

  /** S32: all counts stay within their configured limits. */
  #checkStateSize({ index }: MachineEntry, machine: Coordinator): void {
    const listed = machine.query({ type: 'lease-list', limit: EVERYTHING });
    if (listed.type === 'lease-list') {
      this.#expectAtMost(index, 'leasesMax', listed.leases.length);
      for (const { keys } of listed.leases) this.#expectAtMost(index, 'keysPerLeaseMax', keys);
    }
    const found = machine.query({ type: 'election-list', prefix: '', limit: EVERYTHING });
    if (found.type !== 'election-list') return;
    this.#expectAtMost(index, 'electionsMax', found.elections.length);
    for (const { queue } of found.elections) {
      this.#expectAtMost(index, 'candidatesPerElectionMax', queue.length);
    }
  }

  #expectAtMost(index: number, limit: NumericSetting, count: number): void {
    if (count <= this.#settings[limit]) return;
    const rule = `${limit} is ${this.#settings[limit]}`;
    throw new InvariantBroken('S32', `after entry ${index} the count is ${count}, but ${rule}`);
  }
}
