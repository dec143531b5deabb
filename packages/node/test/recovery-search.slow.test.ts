import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import { ALL, Model, rules, type State } from './recovery-model.js';

/** `npm run soak -- recovery-search` goes deeper. */
const STEPS = Number(process.env['RAFTD_RECOVERY_STEPS'] ?? 3);
const ROLLBACK_STEPS = Math.max(STEPS, 4);

const SUBSETS = [ALL, [1, 2], [0, 2], [0, 1], [2], [1], [0]];

const OPERATIONS: [string, (model: Model) => void][] = [
  ['back up', (model) => model.backUp()],
  ...ALL.map((at): (typeof OPERATIONS)[0] => [`remove n${at + 1}`, (model) => model.remove(at)]),
  ...SUBSETS.flatMap((nodes): typeof OPERATIONS => {
    const names = nodes.map((at) => `n${at + 1}`).join('+');
    const each = (['stop', 'start', 'wipe', 'restore', 'force', 'rejoin', 'putBack'] as const).map(
      (step): (typeof OPERATIONS)[0] => [`${step} ${names}`, (model) => model[step](nodes)],
    );
    const clocks = (['right', 'ahead', 'behind'] as const).map((clock): (typeof OPERATIONS)[0] => [
      `clock ${clock} ${names}`,
      (model) => model.setClock(nodes, clock),
    ]);
    return [...each, ...clocks];
  }),
];

/** Rollbacks need more steps, of fewer kinds. */
const ROLLBACKS: typeof OPERATIONS = [
  ...OPERATIONS.filter(([name]) => /^(putBack .*|(start|rejoin) n\d|back up)$/.test(name)),
  ...SUBSETS.filter((nodes) => nodes.length > 1).map((nodes): (typeof OPERATIONS)[0] => [
    `run only ${nodes.map((at) => `n${at + 1}`).join('+')}`,
    (model) => {
      model.stop(ALL);
      model.start(nodes);
    },
  ]),
];

/**
 * Follows docs/operations/backups.md, or docs/operations/recovery.md for a survivor, and the advice
 * of each refusal.
 */
function assertRecovers(using: typeof rules, state: State, survivor?: number): void {
  const model = new Model(using, state);
  // Each directory can cause one refusal.
  for (let attempt = 0; attempt <= ALL.length; attempt += 1) {
    model.stop(ALL);
    const above = model.advised;
    if (survivor === undefined) {
      model.restore(ALL, above);
      if (model.advised === above) model.start(ALL);
    } else {
      model.force([survivor], above);
      for (const at of ALL) if (at !== survivor && model.advised === above) model.rejoin([at]);
    }
    const { directories, running } = model.state;
    const [cluster] = model.serving();
    if (ALL.every((at) => running[at] && directories[at].cluster === (cluster ?? ''))) return;
  }
  throw new Error(
    `the ${survivor === undefined ? 'restore' : 'forced recovery'} leaves no cluster`,
  );
}

function assertIgnoresOtherClusters(using: typeof rules, state: State): void {
  for (const at of ALL) {
    const model = new Model(using, state);
    model.assertUnharmed(at, 'unrelated directory');
    if (model.remove(at)) model.assertUnharmed(at, 'reuse');
  }
}

const cached = new WeakMap<object, string>();

function textOf(value: object): string {
  if (!cached.has(value)) {
    const { known, cluster, incarnation, pendingBase, joins, witnessed } = value;
    const records = known.clusters.map((one) => `${one.cluster} ${one.token} ${one.atMs}`);
    const peers = known.peers.map((one) => `${one.id} ${one.memberOf} ${one.isRemoved}`).sort();
    cached.set(
      value,
      [peers, records, cluster, incarnation, pendingBase, !joins, witnessed].join(';'),
    );
  }
  return cached.get(value);
}

/** Numbers the starts and grants in the order of their appearance, so that equal states match. */
function historyOf({ directories, backup, hasPutBack }: State): string {
  const ids: string[] = [];
  const rank = (id: string) => (ids.includes(id) ? ids.indexOf(id) : ids.push(id) - 1);
  const texts = [...directories, ...backup.directories].map(({ known, grants = [], isUnfit }) => {
    const starts = known.starts?.map((one) => `${one.incarnation}:${one.recent.map(rank)}`);
    return `${grants.map(String).map(rank)} ${starts} ${isUnfit}`;
  });
  const order = ids.map((id) => ids.filter((other) => Number(other) < Number(id)).length);
  return `${texts.join(';')} ${order} ${hasPutBack}`;
}

/** Visits every state that `steps` operations reach. Throws with the steps to a broken rule. */
function search(using: typeof rules, steps: number, operations = OPERATIONS): number {
  const [seen, recovered] = [new Set<string>(), new Set<string>()];
  const isNew = (set: Set<string>, text: string) =>
    set.size < set.add(hash('md5', text, 'binary')).size;
  let level = [{ state: new Model(using).state, path: '' }];
  for (let step = 1; step <= steps; step += 1) {
    const next: typeof level = [];
    for (const { state: from, path } of level) {
      for (const [name, operate] of operations) {
        try {
          const model = new Model(using, from);
          operate(model);
          const { state } = model;
          const { directories, clocks, backup, running } = state;
          const clusters = Object.values(state.clusters).map(
            ({ base, voters, lineage }) => `${base} ${voters} ${lineage}`,
          );
          const stored = `${directories.map(textOf)} ${clusters}`;
          const copies = backup.directories.map(textOf);
          const rest = `${clocks} ${running} ${backup.token} ${copies} ${historyOf(state)}`;
          if (!isNew(seen, `${stored} ${rest}`)) continue;
          if (step < steps) next.push({ state, path: `${path}${name}, ` });
          if (operations === OPERATIONS) assertIgnoresOtherClusters(using, state);
          // A recovery begins by stopping all nodes, and does not use the old copies.
          if (isNew(recovered, `${stored} ${clocks} ${backup.token}`)) assertRecovers(using, state);
          for (const at of ALL.filter((one) => directories[one].cluster !== undefined)) {
            if (isNew(recovered, `${stored} ${at} ${clocks[at]}`)) assertRecovers(using, state, at);
          }
        } catch (cause) {
          throw new Error(`${cause.message} after: ${path}${name}`, { cause });
        }
      }
    }
    level = next;
  }
  return seen.size;
}

test(`no ${STEPS} operator steps leave two clusters, a lower token or no way back`, {
  timeout: 4 * 3_600_000,
}, () => {
  const states = search(rules, STEPS);
  console.info(`${states} states in ${STEPS} steps`);
  expect(states).toBeGreaterThan(5_000);
});

test(`no ${ROLLBACK_STEPS} steps with older copies of directories repeat a token`, {
  timeout: 3_600_000,
}, () => {
  const states = search(rules, ROLLBACK_STEPS, ROLLBACKS);
  console.info(`${states} states in ${ROLLBACK_STEPS} steps`);
  expect(states).toBeGreaterThan(1_000);
});

test.each([
  ['rolled-back', 'putBack n2+n3, run only n2+n3, start n1'],
  ['copy', 'putBack n1+n2+n3, run only n1+n2, putBack n2, run only n2+n3, run only n1+n3'],
])('if no node is found to be %s, the model issues a token again', (type, path) => {
  const follow = (using: typeof rules) => {
    const model = new Model(using);
    for (const step of path.split(', ')) new Map(ROLLBACKS).get(step)(model);
    return model;
  };
  const assessPeer: typeof rules.assessPeer = (self, other, contact) => {
    const assessment = rules.assessPeer(self, other, contact);
    const isIgnored = assessment.stop?.type === type || assessment.conflict === type;
    return isIgnored ? { ...assessment, stop: undefined, conflict: undefined } : assessment;
  };
  expect(() => follow({ ...rules, assessPeer })).toThrow('a token was issued again');
  assertRecovers(rules, follow(rules).state, 0);
});

test('a node that joins a recovered cluster remembers the peers that are not back yet', () => {
  const recover = (using: typeof rules) => {
    const model = new Model(using);
    const path = ['force n1+n2+n3', 'clock behind n1+n2+n3', 'wipe n2', 'rejoin n2+n3'];
    for (const step of path) new Map(OPERATIONS).get(step)(model);
    assertRecovers(using, model.state, 0);
  };
  const afterJoin = (peers, _, { cluster, members }) => rules.withMembers(peers, cluster, members);
  expect(() => recover({ ...rules, afterJoin })).toThrow('a token went down');
  recover(rules);
});

test.each<[string, string, Partial<typeof rules>]>([
  [
    'no node stops for another cluster',
    'two clusters serve',
    {
      assessPeer: (...all) =>
        all[1].cluster === 'other' || all[0].cluster === 'other'
          ? rules.assessPeer(...all)
          : all[0],
    },
  ],
  [
    'only the clock sets the base',
    'a token went down',
    { chooseBase: (inputs) => rules.chooseBase({ ...inputs, clusters: [] }) },
  ],
  [
    '--fence-above is ignored',
    'leaves no cluster',
    { chooseBase: (inputs) => rules.chooseBase({ ...inputs, above: undefined }) },
  ],
  [
    'a removal is not recorded',
    'reuse at n1 stops the wrong node',
    {
      asRemoved: (peer) => peer,
      withMembers: (peers, cluster, members) =>
        rules.withFormerPeers(rules.asMembers(cluster, members), peers),
    },
  ],
  [
    'every start records its --peers',
    'unrelated directory at n1 stops the wrong node',
    {
      assessPeer: (self, other, contact) => {
        const [one, two] = [self, other].map((node) => {
          return { ...node, peers: rules.afterRecovery(node.peers, node.listed) };
        });
        return rules.assessPeer(one, two, contact);
      },
    },
  ],
])('if %s, the search finds that %s', (_, problem, change) => {
  expect(() => search({ ...rules, ...change }, 3)).toThrow(problem);
});
