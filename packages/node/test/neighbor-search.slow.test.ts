import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import { NEIGHBORS, Neighborhood, PRODUCTION } from './neighbor-model.js';
import { rules } from './recovery-model.js';

/** `npm run soak -- recovery-search` goes deeper. */
const STEPS = Number(process.env['RAFTD_RECOVERY_STEPS'] ?? 3);

type Operation = [string, (model: Neighborhood) => void];

const OPERATIONS: Operation[] = [
  ...(['copy', 'drill', 'unrelated'] as const).flatMap((kind): Operation[] => [
    [`${kind} with its own names`, (model) => model.create(kind, false)],
    [`${kind} with the same names`, (model) => model.create(kind, true)],
  ]),
  ['force the neighbor', (model) => model.force()],
  ...[0, 1].flatMap((site) =>
    [0, 1, 2, undefined].map(
      (node): Operation => [`wrong name ${node} in site ${site}`, (it) => it.misroute(site, node)],
    ),
  ),
  ...[...PRODUCTION, ...NEIGHBORS].flatMap((at) =>
    (['stop', 'start'] as const).map((step): Operation => [`${step} ${at}`, (it) => it[step](at)]),
  ),
  ...PRODUCTION.flatMap((at) =>
    (['answerLate', 'rejoin', 'loseDisk'] as const).map(
      (step): Operation => [`${step} ${at}`, (model) => model[step](at)],
    ),
  ),
];

/** Visits every world that `steps` operations reach. Returns the first path to each harm. */
function search(using: typeof rules, steps: number, wanted = '') {
  const [seen, harms] = [new Set<string>(), new Map<string, string>()];
  let level = [{ world: new Neighborhood(using).world, path: '' }];
  for (let step = 1; step <= steps; step += 1) {
    level = level.flatMap(({ world, path }) =>
      OPERATIONS.flatMap(([name, operate]) => {
        if (harms.has(wanted)) return [];
        const model = new Neighborhood(using, world);
        try {
          operate(model);
        } catch ({ message }) {
          if (!harms.has(message)) harms.set(message, path + name);
          return [];
        }
        const isNew = seen.size < seen.add(hash('md5', JSON.stringify(model.world))).size;
        return isNew ? [{ world: model.world, path: `${path}${name}, ` }] : [];
      }),
    );
  }
  return { worlds: seen.size, harms: Object.fromEntries(harms) };
}

test(`no ${STEPS} steps outside a cluster stop it, or change its data or members`, {
  timeout: 3_600_000,
}, async () => {
  const { worlds, harms } = search(rules, STEPS);
  console.info(`${worlds} worlds in ${STEPS} steps`);
  expect(harms).toEqual({});
  expect(worlds).toBeGreaterThan(500);
});

test.each<[string, string, Partial<typeof rules>]>([
  [
    'every answer counts as linked',
    'a node stopped as replaced',
    {
      assessPeer: (self, other, contact) =>
        rules.assessPeer(self, other, { ...contact, isLinked: true }),
    },
  ],
  [
    'a late answer is compared with newer knowledge',
    'a member was refused',
    {
      assessPeer: (self, other, contact) =>
        rules.assessPeer(self, other, { ...contact, startsWhenAsked: self.starts }),
    },
  ],
  [
    'any leader will do',
    'a node gave up its data',
    { acceptableCandidates: (_, candidates) => candidates },
  ],
  ['calls are ignored', 'a second cluster was founded', { startRefusalAfterCall: () => undefined }],
  [
    'a copy dials its original, which takes any caller for a member that has moved',
    'a copy became a member',
    { hasMoved: () => false, mayHaveMoved: (self, other) => self.cluster === other.cluster },
  ],
])('if %s, the search finds that %s', (_, harm, change) => {
  expect(search({ ...rules, ...change }, 3, harm).harms).toHaveProperty([harm]);
});
