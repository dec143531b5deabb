import { byteString, type ChangeEvent, commandCodec } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import { needsDeduplication, wasRejected } from '../../../checkers/history/canonical-log.js';
import { becameLeader } from '../../../checkers/invariants/invariant.js';
import { isQuorumOf } from '../../../kernel/quorums.js';
import type { StormProbe } from '../cluster.js';
import type {
  Answer,
  Call,
  LeadershipWon,
  MachineApplied,
  OperationInvoked,
  OperationReturned,
  StormEvent,
  StormObserver,
} from '../events.js';
import type { FaultKind, StormCommand } from '../plan.js';
import type { Sometimes, SometimesTally } from './sometimes.js';

/** Counts client events, lease events and injected faults. */
export class ClientSometimes implements StormObserver {
  readonly #cluster: StormProbe;
  readonly #tally: SometimesTally;
  /** The names of the clients that are frozen. */
  readonly #frozen = new Set<string>();
  /** The winner of each token that has not been reported as ended. */
  readonly #won = new Map<bigint, LeadershipWon>();
  /** The highest index that any node has applied, so that each entry is counted once. */
  #appliedIndex = 0;
  /** The latest token granted in each election. It is removed when a grant there ends. */
  readonly #current = new Map<string, bigint>();
  /** The tokens of shared grants. */
  readonly #shared = new Set<bigint>();
  /**
   * The tokens of grants that an operator asked to end without waiting for the holder (`--now`).
   */
  readonly #forced = new Set<bigint>();
  /** The executed requests, by session and sequence. */
  readonly #executedRequests = new Set<string>();
  /** Leases that are in their grace period. */
  readonly #leasesInGrace = new Set<string>();
  /** The values of all puts that were applied. */
  readonly #values = new Set<string>();
  /** The value of each put that has not returned yet, by operation id. */
  readonly #pending = new Map<number, string>();
  /** The values of the puts that failed with an unknown outcome. */
  readonly #indeterminateValues: string[] = [];
  /** The plan command that is running, if any. */
  #command: StormCommand | undefined;

  constructor(cluster: StormProbe, tally: SometimesTally) {
    this.#cluster = cluster;
    this.#tally = tally;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'machine-applied':
        this.#onApplied(event);
        return;
      case 'operation-invoked':
        this.#onInvoked(event);
        return;
      case 'operation-returned':
        this.#onReturned(event);
        return;
      case 'leadership-won':
        this.#onWon(event);
        return;
      case 'leadership-ended':
        this.#won.delete(event.token);
        return;
      case 'resource-write':
        if (!event.accepted) this.#tally.count('stale token refused by the resource');
        return;
      case 'stepped':
        if (becameLeader(event) && this.#current.size > 0) {
          this.#tally.count('leader change within a TTL');
        }
        return;
      default:
        this.#onFailureEvent(event);
    }
  }

  #onFailureEvent(event: StormEvent): void {
    switch (event.type) {
      case 'client-frozen':
        this.#frozen.add(event.client);
        return;
      case 'client-thawed':
      case 'client-killed':
        this.#frozen.delete(event.client);
        return;
      case 'watch-closed':
        if (event.code === 'COMPACTED') this.#tally.count('watch fails with COMPACTED');
        return;
      case 'node-refused':
        this.#tally.count('corrupt record detected at startup');
        return;
      case 'node-ended':
        this.#onNodeEnded(event.code, event.message);
        return;
      case 'tail-cut':
        this.#tally.count('torn write truncated at startup');
        return;
      case 'fault-injected':
        this.#onFault(event.kind);
        return;
      case 'commanded':
        this.#command = event.command;
        return;
      default:
    }
  }

  /** Counts whether the writes with unknown outcomes took effect. */
  finish(): void {
    for (const value of this.#indeterminateValues) {
      const there = this.#values.has(value);
      this.#tally.count(
        there ? 'unknown outcome, write applied' : 'unknown outcome, write not applied',
      );
    }
  }

  #onNodeEnded(code: string, message: string): void {
    if (code === 'WRONG_IDENTITY') this.#tally.count('wiped node refused by its peers');
    if (code !== 'STORAGE_FAILED') return;
    const isFull = message.includes('ENOSPC');
    this.#tally.count(isFull ? 'node exits on a full disk' : 'node exits after a failed write');
  }

  /**
   * Counts the situations that an injected fault causes. A command whose target does not exist
   * injects no fault.
   */
  #onFault(kind: FaultKind): void {
    const command = this.#command;
    if (kind === 'clock-jump' && command !== undefined && 'byMs' in command) {
      this.#tally.count(command.byMs > 0 ? 'clock jumps forward' : 'clock jumps back');
    }
    if (kind === 'one-way-cut' && isLeaderCutOneWay(this.#cluster)) {
      this.#tally.count('leader isolated by a one-way partition');
    }
  }

  #onInvoked({ operation, call }: OperationInvoked): void {
    if (call.type === 'put') this.#pending.set(operation, call.value);
  }

  #onReturned({ operation, outcome }: OperationReturned): void {
    const value = this.#pending.get(operation);
    this.#pending.delete(operation);
    if (outcome.type !== 'failed') return;
    if (outcome.code === 'FENCED') this.#tally.count('guarded write fenced');
    if (outcome.code === 'QUOTA_EXCEEDED') this.#tally.count('write refused by the state quota');
    if (outcome.code === 'UNAVAILABLE' && !isMajorityInTouch(this.#cluster)) {
      this.#tally.count('request fails without a quorum');
    }
    if (outcome.class === 'indeterminate' && value !== undefined)
      this.#indeterminateValues.push(value);
  }

  #onWon(won: LeadershipWon): void {
    for (const other of this.#won.values()) {
      if (other.election !== won.election || this.#frozen.has(other.client)) continue;
      if (this.#shared.has(won.token)) continue;
      if (!other.isHeld() || !won.isHeld()) continue;
      const isMeant = this.#forced.has(other.token);
      this.#tally.count(
        isMeant
          ? 'two holders overlap after an operator used --now'
          : 'two clients both consider themselves leader',
      );
    }
    this.#won.set(won.token, won);
  }

  #onApplied(event: MachineApplied): void {
    const { index, payload, result, changes } = event;
    if (index <= this.#appliedIndex) return;
    this.#appliedIndex = index;
    for (const event of changes?.events ?? []) this.#onChange(event);
    if (result.type === 'lease-renew') {
      const isLate = result.renewals.some(({ outcome }) => outcome === 'not-found');
      if (isLate) this.#tally.count('renewal arrives after the lease ended');
      const saved = result.renewals.filter((one) => one.outcome === 'renewed' && one.applied);
      for (const { lease } of saved) {
        if (this.#leasesInGrace.delete(lease))
          this.#tally.count('lease renewed within its grace period');
      }
    }
    if (payload.length > 0) this.#onRequest(event);
  }

  #onChange(event: ChangeEvent): void {
    switch (event.type) {
      case 'put':
        this.#values.add(byteString(event.record.value));
        return;
      case 'granted':
        this.#current.set(event.leader.election, event.leader.token);
        if (event.leader.shared) this.#shared.add(event.leader.token);
        return;
      case 'ending':
        this.#tally.count('grant revoked by another client');
        return;
      case 'ended': {
        this.#current.delete(event.election);
        const won = this.#won.get(event.token);
        const isFrozen = won !== undefined && this.#frozen.has(won.client);
        if (isFrozen && event.reason === 'lease-expired') {
          this.#tally.count('lease expires while its holder is frozen');
        }
        return;
      }
      default:
    }
  }

  #onRequest({ payload, result }: MachineApplied): void {
    const logged = commandCodec.decode(payload);
    const { stamp, command } = logged;
    if (command.type === 'shorten-leases') {
      this.#tally.count('lease grace period starts after a disconnect');
      for (const { lease } of command.leases) this.#leasesInGrace.add(lease);
    }
    if ('now' in command && command.now && command.expectToken !== undefined) {
      this.#forced.add(command.expectToken);
    }
    if (stamp === undefined || !needsDeduplication(logged) || wasRejected(result)) return;
    const name = `${stamp.session}/${stamp.sequence}`;
    if (this.#executedRequests.has(name)) this.#tally.count('retry answered from the reply cache');
    this.#executedRequests.add(name);
  }
}

/**
 * Maps a command type to the coverage counter that is incremented when such a command grants a
 * leadership or lock.
 */
const GRANTING: Readonly<Partial<Record<string, Sometimes>>> = {
  'election-resume': 'grant follows a pause',
  'end-lock-delays': 'grant follows a lock delay',
  'election-transfer': 'leadership transferred to a named candidate',
  reclaim: 'leadership reclaimed by its previous holder',
};

/** Counts shared-lock events and operator commands. */
export class ElectionSometimes implements StormObserver {
  readonly wants = ['machine-applied', 'operation-invoked', 'operation-returned'] as const;
  readonly #tally: SometimesTally;
  /** The tokens of the current shared grants, by election. */
  readonly #sharing = new Map<string, Set<bigint>>();
  #appliedIndex = 0;
  /** The token under which each checkpoint was written, by the checkpoint's `step`. */
  readonly #steps = new Map<number, bigint>();
  /** The tokens of pending checkpoint reads, by operation. */
  readonly #resuming = new Map<number, bigint>();

  constructor(tally: SometimesTally) {
    this.#tally = tally;
  }

  observe(event: StormEvent): void {
    if (event.type === 'operation-invoked') this.#onInvoked(event.operation, event.call);
    else if (event.type === 'operation-returned') {
      const { operation, outcome } = event;
      if (outcome.type === 'answered') this.#onAnswered(operation, outcome.answer);
    } else if (event.type === 'machine-applied' && event.index > this.#appliedIndex) {
      this.#appliedIndex = event.index;
      this.#onApplied(event);
    }
  }

  #onInvoked(operation: number, call: Call): void {
    if (call.type === 'checkpoint') this.#steps.set(call.value.step, call.guarded.token);
    else if (call.type === 'resume') this.#resuming.set(operation, call.by.token);
  }

  #onAnswered(operation: number, answer: Answer): void {
    if (answer.type !== 'progress' || answer.last === undefined) return;
    const isOwn = this.#steps.get(answer.last.step) === this.#resuming.get(operation);
    if (!isOwn) this.#tally.count('new leader resumes from a checkpoint');
  }

  #onApplied({ changes, payload }: MachineApplied): void {
    let isGranting = false;
    for (const event of changes?.events ?? NO_EVENTS) {
      if (event.type === 'ended') this.#sharing.get(event.election)?.delete(event.token);
      if (event.type !== 'granted') continue;
      isGranting = true;
      const { election, token, shared } = event.leader;
      if (!shared) continue;
      const sharing = this.#sharing.get(election) ?? new Set();
      this.#sharing.set(election, sharing.add(token));
      if (sharing.size > 1) this.#tally.count('several clients share a lock');
    }
    if (!isGranting || payload.length === 0) return;
    const name = GRANTING[commandCodec.decode(payload).command.type];
    if (name !== undefined) this.#tally.count(name);
  }
}

const NO_EVENTS = [] as const;

/** Whether some node can exchange messages with a majority. */
function isMajorityInTouch(cluster: StormProbe): boolean {
  const awake = cluster.nodes.filter(({ id }) => cluster.isAwake(id));
  return awake.some(({ id }) => {
    const inTouch = awake.filter((other) => other.id === id || isInTouch(cluster, id, other.id));
    const ids = inTouch.map((other) => other.id);
    return isQuorumOf(cluster.configuration, (member) => ids.includes(member));
  });
}

/** Whether a node considers itself leader while all its links are cut in one direction only. */
function isLeaderCutOneWay(cluster: StormProbe): boolean {
  return cluster.nodes.some(({ id, view }) => {
    if (view?.role !== 'leader') return false;
    const others = cluster.nodes.filter((other) => other.id !== id);
    const isMute = others.every((other) => cluster.isCut(id, other.id));
    return isMute !== others.every((other) => cluster.isCut(other.id, id));
  });
}

function isInTouch(cluster: StormProbe, one: NodeId, other: NodeId): boolean {
  return !cluster.isCut(one, other) && !cluster.isCut(other, one);
}
