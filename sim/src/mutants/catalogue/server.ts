import { mutant, type Mutant } from '../bug.js';

const APPLY = 'packages/server/src/replica/apply.ts';
const BUILDER = 'packages/coordinator/src/snapshot/state-builder.ts';
const CLUSTER_CLOCK = 'packages/server/src/replica/cluster-clock.ts';
const CLUSTER_NODE = 'packages/server/src/cluster-node.ts';
const FETCHER = 'packages/server/src/snapshots/snapshot-fetcher.ts';
const LEADERSHIP = 'packages/server/src/replica/leadership.ts';
const MAKER = 'packages/server/src/snapshots/snapshot-maker.ts';
const MEMBERS = 'packages/server/src/membership/members.ts';
const NODE = 'packages/server/src/cluster-node.ts';
const PROPOSALS = 'packages/server/src/requests/proposals.ts';
const REPLICA = 'packages/server/src/replica/replica.ts';
const REQUESTS = 'packages/server/src/requests/requests.ts';
const WALK = 'packages/coordinator/src/snapshot/snapshot-walk.ts';
const WATCHES = 'packages/server/src/watches/watches.ts';

/** Deliberate bugs in the server's replica loop, replies, entry timestamps and watches. */
export const SERVER_BUGS: readonly Mutant[] = [
  mutant('P40', 'a', 'sends messages before the write that they depend on completes', {
    file: REPLICA,
    anchor: '    this.#ports.storage.append(write, this.#onWritten);',
    replacement: `    this.#send(messagesAfterWrite);
    this.#ports.storage.append(write, this.#onWritten);`,
    caughtBy: ['S3', 'S7'],
  }),
  mutant('P41', 'a', 'tells the core that a write is durable before it is', {
    file: REPLICA,
    anchor: '    this.#ports.storage.append(write, this.#onWritten);',
    replacement: `    const nowMs = this.#ports.clock.monotonicMs();
    this.#raft.persisted(write.lastTerm, write.lastIndex, nowMs);
    this.#ports.storage.append(write, this.#onWritten);`,
    caughtBy: ['S3', 'S7', 'S15', 'S16', 'S33'],
    quickSeed: 10,
  }),
  mutant('P42', 'a', 'answers a confirmed read before its index is applied', {
    file: REPLICA,
    anchor: 'if (read.index <= this.#appliedIndex) this.#handlers.readConfirmed(read.readId);',
    replacement: 'if (read.index >= 0) this.#handlers.readConfirmed(read.readId);',
    caughtBy: ['I12', 'linearizability'],
    quickSeed: 8,
    faults: ['disk-stall'],
  }),
  mutant('N11', 'a', 'answers a put when it is proposed, before it is committed', {
    file: REQUESTS,
    anchor: '      leadership.onProposed(nowMs);',
    replacement: `      leadership.onProposed(nowMs);
      if (command.type === 'put' && command.guards.length === 0) {
        const shown = this.#parts.machine.query({ type: 'get', key: command.key });
        const version = (shown.type === 'get' ? (shown.record?.version ?? 0) : 0) + 1;
        const revision = (this.#parts.machine.revision + 1) as never;
        const result = { type: 'put', revision, version } as const;
        connection.reply(requestId, { type: 'command', result });
      }`,
    caughtBy: ['I12', 'I14', 'linearizability'],
  }),
  mutant('P43', 'a', 'reads at any node, which answers without asking a quorum', {
    file: REQUESTS,
    anchor: `if (request.consistency === 'stale') {`,
    replacement: `if (request.consistency === 'stale' || this.#parts.isUpToDate()) {`,
    moreEdits: [
      {
        file: 'packages/client/src/calls/send-and-retry.ts',
        anchor: 'const usual = call.stale ? this.#router.any() : this.#router.leader();',
        replacement:
          "const usual = call.body.type === 'query' ? this.#router.any() : this.#router.leader();",
      },
    ],
    caughtBy: ['I12', 'linearizability'],
    quickSeed: 6,
  }),
  mutant('P44', 'b', 'answers an overwritten proposal with the result of its replacement', {
    file: PROPOSALS,
    anchor: `pending.term === term ? { type: 'command', result }`,
    replacement: `pending.term <= term ? { type: 'command', result }`,
    moreEdits: [
      {
        file: CLUSTER_NODE,
        anchor: `    this.#proposals.abandonAll(OUTCOME_UNKNOWN);
    this.#administration.onLeadershipStopped();`,
        replacement: '    this.#administration.onLeadershipStopped();',
      },
    ],
    caughtBy: ['C20', 'I14', 'linearizability'],
  }),
  mutant('P45', 'b', 'reports undecided commands as rejected when it steps down', {
    file: CLUSTER_NODE,
    anchor: `    this.#proposals.abandonAll(OUTCOME_UNKNOWN);
    this.#administration.onLeadershipStopped();`,
    replacement: `    this.#proposals.abandonAll(notLeader(this.leaderHint()));
    this.#administration.onLeadershipStopped();`,
    caughtBy: ['linearizability', 'I14'],
  }),
  mutant('P46', 'a', "lets cluster time jump to the new leader's own clock", {
    file: LEADERSHIP,
    anchor: 'Math.max(replica.lastClusterTimeMs, this.#machine.clusterTimeMs)',
    replacement:
      'Math.max(replica.lastClusterTimeMs, this.#machine.clusterTimeMs, Math.floor(nowMs))',
    caughtBy: ['L7', 'L4'],
  }),
  mutant('P48', 'a', 'expires leases after an event loop stall, before reading their renewals', {
    file: CLUSTER_CLOCK,
    anchor: 'this.#timeMs += Math.min(elapsedMs, ELAPSED_MAX_MS);',
    replacement: 'this.#timeMs += 4 * elapsedMs;',
    caughtBy: ['L4', 'L7'],
  }),
  mutant('P50', 'b', 'resumes a watch one change too late', {
    file: WATCHES,
    anchor: 'if (isBehind) this.#replayFrom(watch, fromRevision);',
    replacement: 'if (isBehind) this.#replayFrom(watch, fromRevision + 1);',
    caughtBy: ['L9'],
  }),
  mutant('P52', 'a', 'drops what was published while a watch was catching up', {
    file: WATCHES,
    anchor: 'if (watch.position > this.#revision) {',
    replacement: 'if (watch.position >= this.#revision) {',
    moreEdits: [
      {
        file: WATCHES,
        anchor: 'if (changes.revision > this.#revision ||',
        replacement: 'if (changes.revision >= this.#revision ||',
      },
    ],
    caughtBy: ['L9'],
    quickSeed: 3,
  }),
  mutant('P53', 'a', 'keeps its watches though it is cut off from the cluster or left behind', {
    file: CLUSTER_NODE,
    anchor: 'if (this.#isLeftBehind(nowMs) && this.#watches.count > 0)',
    replacement: 'if (nowMs < 0)',
    caughtBy: ['L9'],
    quickSeed: 2,
    faults: [],
    world: { nodeCount: 3, clientCount: 8 },
  }),
  mutant('P54', 'b', 'answers election and lease queries without a quorum check', {
    file: REQUESTS,
    anchor: '      reads.add({ connection, requestId, query }, clock.monotonicMs());',
    replacement: `      if (/^(election|lease)-/.test(query.type)) {
        reads.addStale({ connection, requestId, query });
        return;
      }
      reads.add({ connection, requestId, query }, clock.monotonicMs());`,
    moreEdits: [
      {
        file: 'packages/raft/src/timers.ts',
        anchor: `if (role.type === 'leader' && isQuorumSilent(state, role, excusedMs))`,
        replacement: `if (role.type === 'leader' && state.nowMs < 0)`,
      },
    ],
    caughtBy: ['I12'],
    faults: ['partition'],
    world: { nodeCount: 5, clientCount: 8 },
  }),
  mutant('P81', 'a', 'treats a normal tick as a stall and discards most of its time', {
    file: CLUSTER_CLOCK,
    anchor: 'const ELAPSED_MAX_MS = 200;',
    replacement: 'const ELAPSED_MAX_MS = 20;',
    caughtBy: ['L7'],
  }),
  mutant('M29', 'a', 'lets a node whose disk was emptied back in under its old identity', {
    file: 'packages/raft/src/bootstrap.ts',
    anchor: 'if (known.incarnation !== self.incarnation) {',
    replacement: 'if (known.incarnation.length !== self.incarnation.length) {',
    caughtBy: ['S1', 'S2', 'S12', 'S14', 'S18'],
    faults: ['wipe'],
  }),
  mutant('N03', 'b', 'restarts cluster time with each leader', {
    seenIn: 'etcd-io/etcd#13491, etcd-io/etcd#17132',
    file: LEADERSHIP,
    anchor: 'Math.max(replica.lastClusterTimeMs, this.#machine.clusterTimeMs)',
    replacement:
      'Math.max(0, Math.min(replica.lastClusterTimeMs, this.#machine.clusterTimeMs) - 60_000)',
    caughtBy: ['L7', 'L11'],
  }),
];

const IN_FORCE = 'const { index, term } = this.#configuredAt;';

/** Snapshot and membership bugs in the server and coordinator. */
export const SERVER_MEMBER_BUGS: readonly Mutant[] = [
  mutant('N07', 'a', 'restarts fencing tokens after a restore', {
    file: BUILDER,
    anchor: '    return this.#state;\n  }\n\n  #begin(',
    replacement: '    this.#state.token = 1n as never;\n    return this.#state;\n  }\n\n  #begin(',
    // I17 can fail too: a leader whose token is above the token counter makes the next snapshot
    // unusable.
    caughtBy: ['L5', 'L1', 'I17'],
    quickSeed: 2,
    faults: ['crash'],
  }),
  mutant('P130', 'b', 'leaves sessions out of its snapshots, so that a late retry runs again', {
    file: WALK,
    anchor: 'sessions: view.sessions.size,',
    replacement: 'sessions: 0,',
    moreEdits: [
      {
        file: WALK,
        anchor: '    const more = sizeOf(record);\n',
        replacement: `    if (record.type === 'session' || record.type === 'reply') continue;
    const more = sizeOf(record);
`,
      },
    ],
    caughtBy: ['I14', 'L5'],
    faults: ['crash', 'client-cut'],
  }),
  mutant('P131', 'a', 'loses lease expiry times in a restore', {
    file: BUILDER,
    anchor: '    return this.#state;\n  }\n\n  #begin(',
    replacement: `    for (const lease of this.#state.leases.values()) {
      this.#state.deadlines.leases.set(lease, Number.MAX_SAFE_INTEGER);
    }
    return this.#state;
  }

  #begin(`,
    caughtBy: ['L11'],
    quickSeed: 12,
    faults: ['crash-all'],
  }),
  mutant('P132', 'a', 'does not verify a downloaded snapshot', {
    file: FETCHER,
    anchor: 'writer.checksum !== result.checksum || writer.parts',
    replacement: 'writer.parts',
    caughtBy: ['I17', 'L5'],
    quickSeed: 15,
    faults: ['altered-part', 'partition', 'rejoin'],
  }),
  mutant('P133', 'a', 'compacts its log before the snapshot is durable', {
    file: MAKER,
    anchor: '      pending.writer.finish(',
    replacement: '      this.#replica.compact(pending.snapshot);\n      pending.writer.finish(',
    caughtBy: ['S22'],
    quickSeed: 2,
  }),
  mutant('P135', 'b', 'tells a node that it was removed before that is committed', {
    file: MEMBERS,
    anchor: 'const { index, term } = this.#settledAt;',
    replacement: IN_FORCE,
    moreEdits: [
      {
        file: MEMBERS,
        anchor: 'return isIn(this.#latest, member) || isIn(this.#settled, member);',
        replacement: 'return isIn(this.#latest, member);',
      },
    ],
    caughtBy: ['I16'],
    faults: ['member-change', 'partition'],
  }),
  mutant('P136', 'a', 'continues watches across a restore without reporting the gap', {
    file: APPLY,
    anchor: 'this.#watches.restartAfter(this.#machine.revision, this.#machine.lastChanges);',
    replacement: '',
    caughtBy: ['L9'],
    quickSeed: 16,
    faults: ['crash', 'partition'],
  }),
  mutant('P137', 'b', 'reports undecided commands as rejected when it shuts down', {
    file: NODE,
    anchor: 'this.#proposals.abandonAll(OUTCOME_UNKNOWN);\n    this.#reads.stop(SHUTTING_DOWN);',
    replacement: 'this.#proposals.abandonAll(SHUTTING_DOWN);\n    this.#reads.stop(SHUTTING_DOWN);',
    caughtBy: ['I14'],
    directed: { storm: 'stop-during-write' },
  }),
];

/** Bugs in nodes that relay a client's connection to the leader. */
export const RELAY_BUGS: readonly Mutant[] = [
  mutant(
    'P200',
    'a',
    'answers status requests in a relay, so that a grace counts replies from a follower',
    {
      file: 'packages/server/src/server.ts',
      anchor: 'if (relay !== undefined) relay.forward(requests);',
      replacement: `const isPing = requests.every(({ type }) => type === 'status');
        if (relay !== undefined && !isPing) relay.forward(requests);`,
      caughtBy: ['L4'],
      quickSeed: 5,
      directed: { storm: 'isolated-relay' },
    },
  ),
];
