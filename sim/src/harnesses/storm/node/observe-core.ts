import type { ConfirmedRead, LogIndex, NodeId, Raft, Snapshot } from '@raftd/raft';
import type { ChainHash } from '../../../kernel/committed-log.js';
import type { CoreWatch } from '../../../kernel/core-watch.js';
import type { ReadKind, ReadOutcome, WorldEvent } from '../../../kernel/events.js';

export interface CoreDependencies {
  readonly node: NodeId;
  /** The highest commit index that any node has reached. A new read must include it. */
  highestCommit(): LogIndex;
  observe(event: WorldEvent): void;
  /** Returns a hash that identifies the state machine's current state. */
  machineState(): ChainHash;
}

/**
 * Wraps a core's methods to report the state around each input, and the index that each read must
 * cover.
 */
export function observeCore(core: Raft, watch: CoreWatch, around: CoreDependencies): void {
  observeInputs(core, watch, around);
  observeOrders(core, watch, around);
  observeSnapshots(core, watch, around);
  observeReads(core, watch, around);
  watch.stepped({ type: 'boot' }, undefined);
}

function observeInputs(core: Raft, watch: CoreWatch, { node, observe }: CoreDependencies): void {
  const step = core.step.bind(core);
  const tick = core.tick.bind(core);
  const peerDown = core.peerDown.bind(core);
  const propose = core.propose.bind(core);
  const persisted = core.persisted.bind(core);

  core.step = (message, nowMs) => {
    const before = watch.before();
    step(message, nowMs);
    watch.stepped({ type: 'message', message }, before);
  };
  core.tick = (nowMs) => {
    const before = watch.before();
    tick(nowMs);
    watch.stepped(TICK, before);
  };
  core.peerDown = (peer, nowMs) => {
    const before = watch.before();
    peerDown(peer, nowMs);
    watch.stepped({ type: 'peer-down' }, before);
  };
  core.propose = (payload, kind, clusterTimeMs, nowMs, options) => {
    const before = watch.before();
    const proposed = propose(payload, kind, clusterTimeMs, nowMs, options);
    const outcome = proposed.type === 'accepted' ? 'accepted' : proposed.code;
    observe({ type: 'proposed', node, outcome });
    watch.stepped(PROPOSE, before);
    return proposed;
  };
  core.persisted = (term, index, nowMs) => {
    const before = watch.before();
    persisted(term, index, nowMs);
    watch.stepped(PERSISTED, before);
  };
}

const TICK = { type: 'tick' } as const;
const PROPOSE = { type: 'propose' } as const;
const PERSISTED = { type: 'persisted' } as const;
const READ = { type: 'read' } as const;

/** Wraps membership changes, leadership transfers and step-downs. */
function observeOrders(core: Raft, watch: CoreWatch, { node, observe }: CoreDependencies): void {
  const changeConfiguration = core.changeConfiguration.bind(core);
  const transferLeadership = core.transferLeadership.bind(core);
  const stepDown = core.stepDown.bind(core);

  core.changeConfiguration = (target, nowMs) => {
    const before = watch.before();
    const answer = changeConfiguration(target, nowMs);
    const outcome = answer.type === 'accepted' ? 'accepted' : answer.code;
    observe({ type: 'requested', node, request: 'change', outcome });
    watch.stepped({ type: 'change' }, before);
    return answer;
  };
  core.transferLeadership = (to, nowMs) => {
    const before = watch.before();
    const answer = transferLeadership(to, nowMs);
    const outcome = answer.type === 'accepted' ? 'accepted' : answer.code;
    observe({ type: 'requested', node, request: 'transfer', outcome });
    watch.stepped({ type: 'transfer' }, before);
    return answer;
  };
  core.stepDown = (nowMs) => {
    const before = watch.before();
    stepDown(nowMs);
    watch.stepped({ type: 'step-down' }, before);
  };
}

function observeSnapshots(core: Raft, watch: CoreWatch, around: CoreDependencies): void {
  const { node, observe, machineState } = around;
  const compact = core.compact.bind(core);
  const installSnapshot = core.installSnapshot.bind(core);
  const applied = core.applied.bind(core);
  const ready = core.ready.bind(core);
  /** The snapshot that is being restored. */
  let restoring: Snapshot | undefined;

  core.compact = (snapshot) => {
    const before = watch.before();
    compact(snapshot);
    watch.stepped({ type: 'compact', snapshot }, before);
  };
  core.installSnapshot = (snapshot, nowMs) => {
    const before = watch.before();
    installSnapshot(snapshot, nowMs);
    watch.stepped({ type: 'install', snapshot }, before);
  };
  core.applied = (index) => {
    const snapshot = restoring;
    if (snapshot === undefined) {
      applied(index);
      return;
    }
    restoring = undefined;
    observe({ type: 'restored', node, snapshot, state: machineState() });
    const before = watch.before();
    applied(index);
    watch.stepped({ type: 'restored', snapshot }, before);
  };
  core.ready = () => {
    // Only a leader changes its configuration here.
    const before = watch.view.role === 'leader' ? watch.before() : undefined;
    const next = ready();
    if (before !== undefined) watch.readied(before);
    restoring = next?.restore ?? restoring;
    return next;
  };
}

function observeReads(core: Raft, watch: CoreWatch, around: CoreDependencies): void {
  const { node, observe } = around;
  const readIndex = core.readIndex.bind(core);
  const leaseReadIndex = core.leaseReadIndex.bind(core);
  const ready = core.ready.bind(core);
  /** For each read, the highest commit index when it was registered. */
  const floors = new Map<number, LogIndex>();
  let confirmed: ConfirmedRead[] = [];

  function answer(kind: ReadKind, floorIndex: LogIndex, outcome: ReadOutcome): void {
    observe({ type: 'read-answered', node, kind, floorIndex, outcome });
  }

  function served(readIndex: LogIndex): ReadOutcome {
    return { type: 'served', readIndex, appliedIndex: watch.view.appliedIndex };
  }

  function settle(readId: number, outcome: ReadOutcome): void {
    const floorIndex = floors.get(readId);
    if (floorIndex === undefined) throw new Error(`${node} settled an unknown read ${readId}`);
    floors.delete(readId);
    answer('quorum', floorIndex, outcome);
  }

  /** Reports the confirmed reads that the replica has served since the last `ready` call. */
  function serve(): void {
    const waiting: ConfirmedRead[] = [];
    for (const read of confirmed) {
      if (read.index > watch.view.appliedIndex) waiting.push(read);
      else settle(read.readId, served(read.index));
    }
    confirmed = waiting;
  }

  core.readIndex = (nowMs) => {
    const before = watch.before();
    const requested = readIndex(nowMs);
    if (requested.type === 'accepted') floors.set(requested.readId, around.highestCommit());
    watch.stepped(READ, before);
    if (requested.type === 'rejected') {
      answer('quorum', around.highestCommit(), { type: 'refused' });
    }
    return requested;
  };
  core.leaseReadIndex = (nowMs) => {
    const index = leaseReadIndex(nowMs);
    const isServed = index !== undefined && index <= watch.view.appliedIndex;
    answer('lease', around.highestCommit(), isServed ? served(index) : { type: 'refused' });
    return index;
  };
  core.ready = () => {
    if (confirmed.length > 0) serve();
    const next = ready();
    if (next === undefined) return undefined;
    for (const readId of next.abortedReads) settle(readId, { type: 'aborted' });
    for (const read of next.confirmedReads) confirmed.push(read);
    return next;
  };
}
