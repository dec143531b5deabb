import type { Mutant } from '../bug.js';

const CANDIDACY = 'packages/client/src/elections/candidacy.ts';
const DEADLINE = 'packages/client/src/leases/deadline.ts';
const GRACE = 'packages/client/src/leases/grace.ts';
const GRANT = 'packages/client/src/elections/grant.ts';
const HELD_LEASE = 'packages/client/src/leases/held-lease.ts';
const KV = 'packages/client/src/keys/kv.ts';
const OBSERVE = 'packages/client/src/elections/observe.ts';
const OUTCOME = 'packages/client/src/calls/outcome.ts';
const REQUESTS = 'packages/client/src/calls/requests.ts';
const SESSION = 'packages/client/src/calls/session.ts';
const STATE_STREAM = 'packages/client/src/watches/state-stream.ts';
const WATCH_STREAM = 'packages/client/src/watches/watch-stream.ts';

/** Bugs in the client library: deadlines, retries, sessions and watches. */
export const CLIENT_BUGS: readonly Mutant[] = [
  {
    id: 'N04',
    title: 'counts a lease from the receipt of its acknowledgement',
    class: 'b',
    edits: [
      {
        file: HELD_LEASE,
        anchor: 'result.applied && this.#deadline.acknowledge(sentAt)',
        replacement: 'result.applied && this.#deadline.acknowledge(this.#now())',
      },
    ],
    caughtBy: ['L4'],
    by: ['explore:lease'],
    faults: ['freeze-client', 'client-cut', 'delay'],
  },
  {
    id: 'N05',
    title: 'subtracts neither the drift of clocks nor a margin nor time to stop',
    class: 'b',
    edits: [
      {
        file: DEADLINE,
        anchor: 'return (ttlMs * (1 - CLOCK_RATE_BOUND)) / (1 + CLOCK_RATE_BOUND) - marginMs;',
        replacement: 'return ttlMs + 0 * marginMs;',
      },
      {
        file: DEADLINE,
        anchor: 'return this.remainingMs(now) - stopBudgetMs(this.#ttlMs);',
        replacement: 'return this.remainingMs(now);',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    faults: ['clock-rate', 'client-cut', 'client-death'],
    needs: 'clock-rate',
  },
  {
    id: 'N12',
    title: 'checks leadership by timers without reading the clocks',
    seenIn: 'jepsen-io/etcd',
    class: 'a',
    edits: [
      {
        file: GRANT,
        anchor: '    this.assertAlive();\n    const { remainingMs } = this.lease;',
        replacement: `    if (this.#end !== 'none') throw this.#loss ?? this.#lossError('expired');
    if (minRemainingMs === 0) return;
    const { remainingMs } = this.lease;`,
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    faults: ['freeze-client'],
    needs: 'freeze-client',
    only: 'L4',
  },
  {
    id: 'P60',
    title: 'treats a grant notification as a lease renewal',
    class: 'b',
    edits: [
      {
        file: CANDIDACY,
        anchor: '    if (!this.#lease.check()) return;\n    this.#over = true;',
        replacement: `    if (!this.#lease.check()) return;
    const { id, ttlMs, attempt } = this.#lease;
    const news = { applied: true, attempt: 0, lastAttempt: attempt, ending: false, grants: [] };
    const result = { outcome: 'renewed', lease: id, ttlMs, ...news } as const;
    this.#lease.renewed(result, this.#core.ports.time.now());
    this.#over = true;`,
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    directed: { storm: 'grant-between-renewals' },
  },
  {
    id: 'P61',
    title: 'keeps a leadership alive that the cluster has ended',
    class: 'b',
    edits: [
      {
        file: GRANT,
        anchor: `if (isGone || mine?.ending === true) this.lose('revoked');`,
        replacement: 'void isGone;',
      },
      {
        file: GRANT,
        anchor: `if (event.type === 'ending' && event`,
        replacement: `if (['ended', 'ending'].includes(event.type)) return;
    if (event.type === 'ending' && event`,
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
  },
  {
    id: 'P63',
    title: 'retries a command under a new sequence',
    class: 'a',
    edits: [
      {
        file: REQUESTS,
        anchor: "this.#waiting.drain('again', (call) => this.#send(call, leader));",
        replacement: `this.#waiting.drain('again', (call) =>
        call.body.type === 'command' && call.body.lane === 'data'
          ? this.#sendStamped(call, leader)
          : this.#send(call, leader),
      );`,
      },
    ],
    caughtBy: ['I14', 'linearizability'],
    by: ['storm'],
  },
  {
    id: 'P64',
    title: 'reports a timed-out command as rejected',
    class: 'a',
    edits: [
      {
        file: OUTCOME,
        anchor: `if (call.changes && call.uncertainAttempts > 0) {`,
        replacement: `if (call.changes && call.uncertainAttempts > 1_000) {`,
      },
    ],
    caughtBy: ['linearizability', 'I14'],
    by: ['storm'],
  },
  {
    id: 'P65',
    title: 'forgets that an earlier attempt had an unknown outcome',
    class: 'a',
    edits: [
      {
        file: REQUESTS,
        anchor: 'if (!inDoubt) call.uncertainAttempts -= 1;',
        replacement: 'call.uncertainAttempts -= inDoubt ? 1 : 1;',
      },
    ],
    caughtBy: ['linearizability', 'I14'],
    by: ['storm'],
  },
  {
    id: 'P67',
    title: 'resumes a watch after the revision that it should resume from',
    class: 'a',
    edits: [
      {
        file: WATCH_STREAM,
        anchor: 'this.#from = ((revision as number) + 1) as Revision;',
        replacement: 'this.#from = ((revision as number) + 2) as Revision;',
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
    only: 'L9',
  },
  {
    id: 'P68',
    title: 'resumes a watch with the revision it has delivered already',
    class: 'a',
    edits: [
      {
        file: WATCH_STREAM,
        anchor: 'this.#from = ((revision as number) + 1) as Revision;',
        replacement: 'this.#from = revision;',
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
  },
  {
    id: 'P69',
    title: 'observes an election from one revision too late after its snapshot',
    class: 'b',
    edits: [
      {
        file: STATE_STREAM,
        anchor: 'this.#follow(((listed.revision as number) + 1) as Revision);',
        replacement: 'this.#follow(((listed.revision as number) + 2) as Revision);',
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
  },
  {
    id: 'P70',
    title: 'notifies an observer of grants but not of vacancies',
    class: 'b',
    edits: [
      {
        file: OBSERVE,
        anchor: 'if (leader?.holder === campaignId) leaders.set(election, undefined);',
        replacement: 'if (leader === null) leaders.set(election, undefined);',
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
  },
  {
    id: 'P71',
    title: 'measures its lease by the wall clock alone',
    class: 'b',
    edits: [
      {
        file: 'packages/client/src/timekeeper.ts',
        anchor: 'const monotonicMs = this.#clock.monotonicMs();\n    const offsetMs',
        replacement: 'const monotonicMs = this.#clock.wallMs();\n    const offsetMs',
      },
      {
        file: 'packages/client/src/timekeeper.ts',
        anchor: 'const monotonicMs = clock.monotonicMs();',
        replacement: 'const monotonicMs = clock.wallMs();',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    faults: ['clock-jump'],
    needs: 'clock-jump',
  },
  {
    id: 'P66',
    title: 'marks requests as answered that still wait for their answer',
    class: 'a',
    edits: [
      {
        file: SESSION,
        anchor:
          'return { session: this.id, openedAtMs: this.openedAtMs, sequence, mark: this.#mark };',
        replacement:
          'return { session: this.id, openedAtMs: this.openedAtMs, sequence, mark: sequence };',
      },
    ],
    caughtBy: ['C20'],
    by: ['storm'],
    faults: ['client-cut'],
  },
  {
    id: 'P76',
    title: 'puts a key without the lease that was asked for',
    class: 'a',
    edits: [
      {
        file: KV,
        anchor: '    lease: toLeaseId(options.lease),',
        replacement: '    lease: undefined,',
      },
    ],
    caughtBy: ['I14'],
    by: ['storm'],
    only: 'I14',
  },
  {
    id: 'P77',
    title: 'never opens a watch again whose connection has failed',
    class: 'a',
    edits: [
      {
        file: WATCH_STREAM,
        anchor: '    if (ELSEWHERE.has(error.code) && this.#connection?.ready)',
        replacement: `    if (this.#connection?.ready !== true) return;
    if (ELSEWHERE.has(error.code))`,
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
  },
  {
    id: 'P78',
    title: 'resumes a watch with no events yet from the current revision',
    class: 'b',
    edits: [
      {
        file: WATCH_STREAM,
        anchor: '      this.#from ??= body.revision;\n',
        replacement: '',
      },
    ],
    caughtBy: ['L9'],
    by: ['storm'],
    faults: ['client-cut'],
  },
  {
    id: 'P79',
    title: 'reports a lost lease too late for work to stop',
    class: 'a',
    edits: [
      {
        file: DEADLINE,
        anchor: 'return this.remainingMs(now) - stopBudgetMs(this.#ttlMs);',
        replacement: 'return this.remainingMs(now);',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    faults: ['client-cut'],
  },
  {
    id: 'P94',
    title: 'ignores the grace period when its connection closes',
    class: 'b',
    edits: [
      {
        file: HELD_LEASE,
        anchor: 'const byGraceMs = this.grace?.untilStopMs(now) ?? Number.POSITIVE_INFINITY;',
        replacement: 'const byGraceMs = Number.POSITIVE_INFINITY;',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    faults: ['client-cut'],
  },
  {
    id: 'P95',
    title: 'times a grace period from its latest renewal, which may not have been applied',
    class: 'b',
    edits: [
      {
        file: GRACE,
        anchor: 'for (const { sending } of this.#sendings) {',
        replacement: 'for (const { sending } of this.#sendings.slice(-1)) {',
      },
    ],
    caughtBy: ['L4'],
    by: ['storm'],
    faults: ['client-cut', 'delay'],
  },
];
