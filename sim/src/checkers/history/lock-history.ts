import type { CanonicalEntry, ClientCall, Outcome } from './checker.js';
import type { LockInput, LockOperation, LockOutput } from '../linearizability/fenced-lock.js';
import type {
  GuardSeen,
  LeadershipWon,
  SeenElection,
  StormEvent,
} from '../../harnesses/storm/events.js';
import type { HistoryContext } from './canonical-log.js';
import type { GrantState } from './election-table.js';

/** A win that a client reported, with the earliest time at which it may have campaigned. */
interface Won {
  readonly won: LeadershipWon;
  readonly callMs: number;
  readonly wonAtMs: number;
}

/** Campaigns that were answered at the same time, with the earliest call time. */
interface Answered {
  readonly callMs: number;
  readonly atMs: number;
}

interface Times {
  readonly callMs: number;
  readonly returnMs: number;
}

interface Acquired {
  readonly election: string;
  readonly token: bigint;
  readonly holder: string;
}

/** A grant, and the time at which it was released or asked to end. */
interface Moment {
  readonly grant: GrantState;
  readonly atMs: number;
}

/** The owner name in the model for a client that does not hold the grant. */
const STRANGER = 'stranger';

/**
 * The election history, modeled as fenced locks. Clients report their wins, the holders that they
 * observe, and their accepted or rejected writes. The ends of grants, and grants that no client
 * reported, come from the log. Each is placed at the time when a node first applied its entry: by
 * then every earlier operation has been called, and no later one has returned. Abandoned campaigns
 * are omitted, because they may never have reached a leader.
 */
export class LockHistory {
  readonly #context: HistoryContext;
  /** The call time of each pending campaign, by client and operation. */
  readonly #campaigns = new Map<string, Map<number, number>>();
  /** Each client's most recently answered campaigns. Their wins are reported right afterwards. */
  readonly #answered = new Map<string, Answered>();
  readonly #won: Won[] = [];
  /** The guarded writes and leader queries so far. `operations()` adds acquires and releases. */
  readonly #operations: LockOperation[] = [];
  /** Grants that another session asked to end, and grants that their holders released. */
  readonly #endRequested: Moment[] = [];
  readonly #released: Moment[] = [];

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  /** Records a client's win, or a write that the protected resource rejected. */
  follow(event: StormEvent): void {
    if (event.type === 'leadership-won') this.#onWon(event);
    else if (event.type === 'resource-write' && !event.accepted) {
      this.#addWrite(event.client, momentOf(this.#context.probe.trueMs), event, false);
    }
  }

  /**
   * Records the grants that an entry released or asked to end. Call it after the election table has
   * processed the entry.
   */
  followEntry({ events, appliedAtMs: atMs }: CanonicalEntry): void {
    const { elections } = this.#context.log;
    for (const event of events) {
      if (event.type === 'ending') {
        const grant = elections.grantOf(event.leader.token);
        if (grant !== undefined) this.#endRequested.push({ grant, atMs });
      } else if (event.type === 'ended') {
        const grant = elections.grantOf(event.token);
        if (grant !== undefined && isOwnWord(grant)) this.#released.push({ grant, atMs });
      }
    }
  }

  /** Returns the history for the linearizability checker, without elections with shared grants. */
  operations(): readonly LockOperation[] {
    const history = [...this.#operations];
    const told = new Set(this.#won.map(({ won }) => won.token));
    for (const { won, callMs, wonAtMs: returnMs } of this.#won) {
      this.#addAcquire(history, won.client, { callMs, returnMs }, won);
    }
    for (const grant of this.#context.log.elections.grants()) {
      const { election, token, campaignId: holder, grantedAtMs: atMs } = grant;
      if (told.has(token)) continue;
      this.#addAcquire(history, holder, momentOf(atMs), { election, token, holder });
    }
    for (const { grant, atMs } of this.#endRequested) addRelease(history, grant, atMs, 'ending');
    for (const { grant, atMs } of this.#released) addRelease(history, grant, atMs, 'released');
    const shared = this.#sharedElections();
    return history.filter(({ input }) => !shared.has(input.lock));
  }

  /**
   * Returns the elections that had shared grants. The model allows only one holder, so only the
   * checker for L2 covers them.
   */
  #sharedElections(): ReadonlySet<string> {
    const names = new Set<string>();
    for (const { election, shared } of this.#context.log.elections.grants()) {
      if (shared) names.add(election);
    }
    return names;
  }

  #addAcquire(history: LockOperation[], process: string, times: Times, got: Acquired): void {
    const { election: lock, token, holder: owner } = got;
    const grant = this.#context.log.elections.grantOf(token);
    const isExpired = grant?.ended !== undefined && !isOwnWord(grant);
    const nowMs = this.#context.probe.trueMs;
    const heldUntilMs = isExpired ? (grant.ended?.endedAtMs ?? nowMs) : nowMs + 1;
    const output = { type: 'acquire', token: Number(token) } as const;
    add(history, process, times, { type: 'acquire', lock, owner, heldUntilMs }, output);
  }

  onCalled({ client, operation, call, callMs }: ClientCall): void {
    if (call.type !== 'other' || !CAMPAIGNS.has(call.name)) return;
    const under = this.#campaigns.get(client) ?? new Map<number, number>();
    this.#campaigns.set(client, under.set(operation, callMs));
  }

  #onWon(won: LeadershipWon): void {
    const wonAtMs = this.#context.probe.trueMs;
    const under = this.#campaigns.get(won.client);
    const answered = this.#answered.get(won.client);
    const answeredMs = answered?.atMs === wonAtMs ? answered.callMs : wonAtMs;
    // The event does not identify the campaign, so use the earliest call time.
    const callMs = Math.min(answeredMs, ...(under?.values() ?? []));
    this.#won.push({ won, callMs, wonAtMs });
  }

  onReturned({ client, operation, call, callMs }: ClientCall, outcome: Outcome): void {
    if (this.#campaigns.get(client)?.delete(operation) === true) this.#noteAnswered(client, callMs);
    const times = { callMs, returnMs: this.#context.probe.trueMs };
    if ('guarded' in call && call.guarded !== undefined) {
      // A refused `fence-advance` does not prove that the grant has ended, because the resource may
      // belong to another election.
      const isRefused =
        call.type !== 'fence-advance' && outcome.type === 'failed' && outcome.code === 'FENCED';
      // If a write under several locks is refused, it is unknown which lock has ended. C3 checks
      // that one has.
      const { set = [call.guarded] } = call.guarded;
      if (outcome.type === 'answered')
        for (const it of set) this.#addWrite(client, times, it, true);
      else if (isRefused && set.length === 1) this.#addWrite(client, times, call.guarded, false);
    } else if (call.type === 'look' && !call.stale && outcome.type === 'answered') {
      if (outcome.answer.type !== 'elections') return;
      for (const shown of outcome.answer.elections) this.#addLeaderRead(client, times, shown);
    }
  }

  /**
   * Records the earliest call time of the campaigns that were answered at this moment. A reconnect
   * may answer several campaigns before any win is reported.
   */
  #noteAnswered(client: string, calledMs: number): void {
    const atMs = this.#context.probe.trueMs;
    const others = this.#answered.get(client);
    const callMs = others?.atMs === atMs ? Math.min(others.callMs, calledMs) : calledMs;
    this.#answered.set(client, { callMs, atMs });
  }

  #addWrite(client: string, times: Times, guarded: GuardSeen, accepted: boolean): void {
    const { election: lock, token } = guarded;
    const owner = this.#context.log.elections.grantOf(token)?.campaignId ?? STRANGER;
    const input = { type: 'write', lock, owner, token: Number(token) } as const;
    add(this.#operations, client, times, input, { type: 'write', accepted });
  }

  #addLeaderRead(client: string, times: Times, { election: lock, leader }: SeenElection): void {
    const holder =
      leader === undefined ? undefined : { owner: leader.holder, token: Number(leader.token) };
    add(this.#operations, client, times, { type: 'holder', lock }, { type: 'holder', holder });
  }
}

/** The names of the calls that may result in a grant. */
const CAMPAIGNS: ReadonlySet<string> = new Set(['campaign', 'run', 'acquire']);

/**
 * Whether the holder released the grant: the grant has ended, no other session asked it to end, and
 * its lease did not expire.
 */
function isOwnWord({ isEnding, ended }: GrantState): boolean {
  return ended !== undefined && !isEnding && ended.reason !== 'lease-expired';
}

function momentOf(atMs: number): Times {
  return { callMs: atMs, returnMs: atMs };
}

function addRelease(
  history: LockOperation[],
  { election: lock, token, campaignId }: GrantState,
  atMs: number,
  outcome: 'ending' | 'released',
): void {
  const owner = outcome === 'released' ? campaignId : STRANGER;
  const input = { type: 'release', lock, owner, token: Number(token) } as const;
  add(history, owner, momentOf(atMs), input, { type: 'release', outcome });
}

function add(
  history: LockOperation[],
  process: string,
  times: Times,
  input: LockInput,
  output: LockOutput,
): void {
  history.push({ id: history.length, process, ...times, input, output });
}
