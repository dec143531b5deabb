import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import {
  chooseBase,
  isWorthSaving,
  MARGIN,
  meet,
  nextStart,
  withStarts,
} from '../src/cluster/recovery-rules.js';
import { exchange, standingRoute } from '../src/cluster/standing-exchange.js';

const PEERS = ['n1', 'n2'].map((id) => ({ id, address: `${id}:1` }));
const THIRD = { id: 'n3', address: 'n3:1' };
const reached = (cluster, token, more = {}) => ({ cluster, token, revision: 0, atMs: 0, ...more });

function standing(at, cluster, token, more = {}) {
  const known = { peers: PEERS, clusters: [reached(cluster, token)] };
  return {
    ...PEERS[at],
    name: 'raftd',
    listed: PEERS,
    ...known,
    cluster,
    hasLeader: true,
    ...more,
  };
}

test.each([
  ['has clearly higher tokens', 11 * MARGIN, {}, ['replaced', undefined]],
  ['has nearly the same tokens', 11 * MARGIN - 1, {}, ['tied', 'tied']],
  ['has issued no token yet', 0, { clusters: [] }, [undefined, 'late']],
  ['has another name', 11 * MARGIN, { name: 'staging' }, [undefined, undefined]],
  ['only reuses an address', 11 * MARGIN, { listed: [], peers: [] }, [undefined, undefined]],
  ['is in a misplaced directory', 11 * MARGIN, { peers: [] }, [undefined, 'misplaced']],
])('when a cluster meets one that %s', (_, token, more, stops) => {
  const [one, other] = [standing(0, 'a', 10 * MARGIN), standing(1, 'b', token, more)];
  expect([meet(one, other).stop?.type, meet(other, one).stop?.type]).toEqual(stops);
});

test.each([
  ['has a leader', { peers: [PEERS[0]] }, false],
  ['knows its other peers', { peers: [PEERS[0], THIRD], listed: [...PEERS, THIRD] }, true],
])(
  'a cluster that %s is not stopped by an unrelated directory on a node to add',
  (_, more, hasLeader) => {
    const one = standing(0, 'a', MARGIN, more);
    const other = standing(1, 'b', 10 * MARGIN, { peers: [PEERS[1]], hasLeader });
    expect([meet(one, other).stop?.type, meet(other, one).stop?.type]).toEqual([
      undefined,
      'misplaced',
    ]);
  },
);

/** `node` after it has had a leader in one start for each letter of `ids`. */
function started(node, ids) {
  const start = (one, id) => ({ ...one, starts: withStarts(one, [nextStart(one, id, 0)]) });
  return [...ids].reduce(start, node);
}

test.each([
  ['has the start that its peer saw', 'ab', {}, undefined],
  ['crashed before it announced a start', 'abc', {}, undefined],
  ['has had too many starts to tell', `ab${'c'.repeat(100)}`, {}, undefined],
  ['has rejoined', 'x', { incarnation: 'new' }, undefined],
  ['lacks the last start', 'a', {}, 'rolled-back'],
  ['was copied before it recorded any start', '', {}, 'rolled-back'],
  ['has started several times from an older copy', 'axyz', {}, 'rolled-back'],
])('a member that %s', (_, ids, more, stop) => {
  const [witness, node] = [0, 1].map((at) => standing(at, 'a', 1, { incarnation: `i${at}` }));
  witness.starts = meet(witness, started(node, 'ab')).starts;
  const now = started({ ...node, ...more }, ids);
  expect([meet(now, witness).stop?.type, meet(witness, now).stop]).toEqual([stop, undefined]);
  if (stop) expect(meet(witness, now).starts).toEqual(witness.starts);
});

test('a node keeps its own starts, however many directories it hears of', () => {
  const node = started(standing(0, 'a', 1, { incarnation: 'own' }), 'a');
  const others = Array.from({ length: 100 }, (_, at) =>
    nextStart({ cluster: 'a', id: 'n2', incarnation: `i${at}` }, 'x', at),
  );
  expect(withStarts(node, others)).toContainEqual(node.starts[0]);
});

test('a recovery starts above a revision that is ahead of the tokens', () => {
  const clusters = [reached('a', 1, { revision: 1e15 })];
  const inputs = { clusters, lastToken: 1, above: undefined, nowMs: 5, baseAt: (ms) => ms };
  expect(chooseBase(inputs).base).toBeGreaterThan(1e15);
});

test('a record is saved before it falls behind by the margin', () => {
  const known = (token) => ({ peers: PEERS, clusters: [reached('a', token)] });
  expect([1, MARGIN / 2].map((token) => isWorthSaving(known(0), known(token)))).toEqual([
    false,
    true,
  ]);
});

test('the route answers nodes, and refuses web pages and bad bodies', async () => {
  const [own, theirs] = [standing(0, 'a', 1), standing(1, 'b', 2)];
  const heard = [];
  const route = standingRoute(
    () => true,
    (one) => [own, () => heard.push(one)],
  );
  const server = createServer((request, response) => route(request, response)).listen(
    0,
    '127.0.0.1',
  );
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = `127.0.0.1:${server.address().port}`;
  const post = async (body, headers = {}) =>
    (await fetch(`http://${address}/peer/standing`, { method: 'POST', body, headers })).status;
  expect(await post(JSON.stringify(theirs), { origin: 'http://example.test' })).toBe(403);
  for (const body of ['', '{', 'null', JSON.stringify({ ...theirs, pendingBase: -1 })])
    expect(await post(body)).toBe(400);
  const impossible = [{ clusters: [reached('b', 2 ** 53 - MARGIN)] }, { pendingBase: 2 ** 53 - 1 }];
  for (const change of impossible)
    expect(await post(JSON.stringify({ ...theirs, ...change }))).toBe(400);
  await expect.poll(() => exchange({ id: 'n1', address }, theirs, undefined)).toEqual(own);
  await expect.poll(() => heard[0]).toEqual(theirs);

  // An answer is checked too. A cluster may start just below the limit of `--fence-above`.
  own.clusters = [reached('a', 2 ** 53 - 2 ** 40 + 1e9)];
  await expect.poll(() => exchange({ id: 'n1', address }, theirs, undefined)).toEqual(own);
  own.clusters = [reached('a', 2 ** 53 - 1)];
  expect(await exchange({ id: 'n1', address }, theirs, undefined)).toBeUndefined();
});
