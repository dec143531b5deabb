// Runs examples/replicated-state on the built package, in virtual time.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import ts from 'typescript';
import { afterAll, expect, test } from 'vitest';

import { checkLinearizable } from '../../src/checkers/linearizability/check.js';
import type { Model, Operation } from '../../src/checkers/linearizability/model.js';
import { hashValue } from '../../src/checkers/linearizability/value.js';
import { RandomStream } from '../../src/kernel/random.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const project = mkdtempSync(join(tmpdir(), 'raftd-replica-'));
afterAll(() => rmSync(project, { recursive: true }));
mkdirSync(join(project, 'node_modules'));
symlinkSync(ROOT, join(project, 'node_modules/raftd'), 'junction');
const modules = ['replica', 'seats'].map((name) =>
  ts.transpile(readFileSync(join(ROOT, `examples/replicated-state/src/${name}.ts`), 'utf8'), {
    module: ts.ModuleKind.ES2022,
    target: ts.ScriptTarget.ES2022,
  }),
);
writeFileSync(join(project, 'all.mjs'), `${modules.join('')}export * from 'raftd/testing';`);
const { Replica, seats, SeatTaken, withTestCluster } = await import(join(project, 'all.mjs'));

interface Input {
  readonly id: number;
  readonly type: 'book' | 'cancel' | 'read';
  readonly seat: string;
  readonly customer: string;
}

const SEATS = ['1A', '1B', '1C'];

/**
 * Each result also names the seat's previous command, so that a booking cannot hide a lost or extra
 * one. The large first value lets several batches be stored between two saved states.
 */
const machine = {
  ...seats,
  initial: new Map([['crew', 'x'.repeat(500)]]),
  apply(state, command: Input): string {
    const before = seatIn(state, command.seat);
    state.set(`#${command.seat}`, command.id);
    return `${seats.apply(state, command)} after ${before}`;
  },
};

const seatIn = (state, seat: string): string =>
  `${state.get(seat) ?? ''}#${state.get(`#${seat}`) ?? ''}`;

/** The state of a seat is CUSTOMER#LAST_COMMAND, without a customer if it is free. */
const seatModel: Model<string, Input, string> = {
  name: 'seats',
  partition: (history) =>
    SEATS.map((name) => ({ name, operations: history.filter(({ input }) => input.seat === name) })),
  init: () => '#',
  step(state, { id, type, seat, customer }, output) {
    if (type === 'read') return output === state ? state : undefined;
    const [owner] = state.split('#');
    if (owner !== '' && owner !== customer) return output === 'taken' ? state : undefined;
    const expected = type === 'book' ? `${seat} is booked for ${customer}` : `${seat} is free`;
    if (output !== undefined && output !== `${expected} after ${state}`) return undefined;
    return `${type === 'book' ? customer : ''}#${id}`;
  },
  covers: (one, other) => one === other,
  hash: hashValue,
  describe: (input, output) => JSON.stringify([input, output]),
  describeState: (state) => state,
};

/** Records three processes with two callers each. Calls that definitely failed are left out. */
async function recordHistory(cluster, seed: number): Promise<Operation<Input, string>[]> {
  const random = new RandomStream(seed, 'seats');
  const history = new Map<number, Operation<Input, string>>();
  const frozen = new Set();
  let clock = 0;
  const call = async (process: string, replica, asked: Omit<Input, 'id'>) => {
    const id = clock++;
    const input = { ...asked, id };
    const open = { id, process, input, callMs: id, returnMs: undefined, output: undefined };
    history.set(id, open);
    const output = await (input.type === 'read'
      ? replica.read().then((state) => seatIn(state, input.seat))
      : replica.submit(input)
    ).catch((error) => {
      if (error instanceof SeatTaken) return 'taken';
      expect(error.name, error.stack).toMatch(/^(Raftd|Lea\w+Lost)Error$/);
      if (error.class !== 'indeterminate') history.delete(id);
      return undefined;
    });
    if (output !== undefined) history.set(id, { ...open, returnMs: clock++, output });
    return output;
  };
  const start = async (node: string) => {
    const client = await cluster.connect({ callTimeoutMs: 1_500 });
    const host = { node, client, replica: new Replica(client, 'seats', machine), isWriting: false };
    const txn = client.txn.bind(client);
    client.txn = async (asked) => {
      host.isWriting = true;
      // The delay lets a fault begin just before the write. A frozen process sends it afterwards.
      await cluster.advance(5);
      if (frozen.has(client)) await cluster.until(() => !frozen.has(client));
      return txn(asked).finally(() => (host.isWriting = false));
    };
    const work = async (): Promise<void> => {
      while (true) {
        const type = random.pick(['book', 'cancel', 'read'] as const);
        const customer = random.pick(['ada', 'bob']);
        await call(node, host.replica, { type, seat: random.pick(SEATS), customer });
        await cluster.advance(random.pick([0, 10, 400]));
      }
    };
    void Promise.all([work(), work()]);
    return host;
  };
  const hosts = await Promise.all(cluster.nodes.map(start));
  const faults = ['crash', 'partition', 'freeze', 'lose replies', 'crash all'];
  for (const fault of [...faults, ...faults]) {
    const host = random.pick(hosts);
    await cluster.until(() => host.isWriting);
    await cluster.advance(random.pick([0, 0, 6]));
    const crashed = { crash: [host], 'crash all': [...hosts] }[fault] ?? [];
    for (const { node, client } of crashed) for (const party of [client, node]) cluster.stop(party);
    if (fault === 'partition') cluster.partition([host.client, await cluster.leader()]);
    if (fault === 'freeze') {
      frozen.add(host.client);
      cluster.freeze(host.client);
    }
    if (fault === 'lose replies') cluster.loseReplies(host.client, 1);
    await cluster.advance(4_000);
    cluster.heal();
    if (frozen.delete(host.client)) cluster.thaw(host.client);
    if (fault === 'lose replies') cluster.loseReplies(host.client, 0);
    for (const { node } of crashed) cluster.start(node);
    for (const old of crashed) hosts[hosts.indexOf(old)] = await start(old.node);
    await cluster.advance(1_000);
  }
  for (const { node, replica } of hosts)
    for (const seat of SEATS)
      expect(await call(node, replica, { type: 'read', seat, customer: '' })).toBeDefined();
  return [...history.values()];
}

test.for([1, 2, 3])('bookings are linearizable under faults, seed %i', async (seed) => {
  const options = { seed, limitMs: 600_000 };
  const history = await withTestCluster(options, (cluster) => recordHistory(cluster, seed));
  expect(checkLinearizable(seatModel, history).type).toBe('linearizable');
  expect(history.filter(({ output }) => output?.includes('booked')).length).toBeGreaterThan(30);
});

const list = {
  initial: [],
  apply(state, command) {
    if (command === 'clear') state.length = 0;
    else state.push(command === 'map' ? new Map() : command);
    if (command === 'throw') throw new Error('refused');
    if (command === 'async') return Promise.reject(new Error('late'));
    return command === 'state' ? state : state.length;
  },
  save: (state) => state,
  restore: (saved) => saved,
};

/** Runs a test with three replicas of a list. `client` is that of `a`. */
const withLists = (body) => () =>
  withTestCluster({}, async (cluster) => {
    const clients = await Promise.all(cluster.nodes.map(() => cluster.connect()));
    const [a, b, c] = clients.map((client) => new Replica(client, 'list', list));
    await body({ cluster, client: clients[0], a, b, c });
  });

test(
  'a failed command leaves no change, and the rest of its batch succeeds',
  withLists(async ({ a, b }) => {
    const commands = [
      1,
      'throw',
      'async',
      'map',
      { at: new Date() },
      [NaN],
      undefined,
      { b: undefined },
    ];
    expect(await Promise.all(commands.map((it) => a.submit(it).catch(String)))).toEqual([
      1,
      'Error: refused',
      'TypeError: apply must be synchronous, but returned a promise',
      'TypeError: the saved state must be JSON data; found Map at "1"',
      'TypeError: the command must be JSON data; found Date at "at"',
      'TypeError: the command must be JSON data; found NaN at "0"',
      'TypeError: the command must be JSON data; found undefined',
      2,
    ]);
    for (const replica of [a, b]) expect(await replica.read()).toStrictEqual([1, {}]);
  }),
);

test(
  'commands, results and reads are copies',
  withLists(async ({ a }) => {
    const command = [1];
    const submitted = Promise.all([a.submit('state'), a.submit(command)]);
    command.pop();
    const [result] = await submitted;
    expect(result.splice(0)).toEqual(['state']);
    (await a.read()).pop();
    expect(await a.read()).toEqual(['state', [1]]);
  }),
);

test(
  'a state can have exactly 1 MiB, and a full state can shrink',
  withLists(async ({ a, b }) => {
    const full = 'é'.repeat((2 ** 20 - '[""]'.length) / 2);
    await expect(a.submit(`${full}x`)).rejects.toThrow('1048577 bytes; the limit is 1048576');
    await a.submit(full);
    await expect(b.submit(1)).rejects.toMatchObject({ code: 'LIMIT_EXCEEDED' });
    expect(await b.read()).toEqual([full]);
    await b.submit('clear');
    expect(await a.submit(1)).toBe(1);
  }),
);

test(
  'stored commands are bounded in number and size',
  withLists(async ({ client, a, b }) => {
    const stored = async () => (await client.rangeAll({ prefix: 'list/log/' })).records.length;
    await b.submit('x'.repeat(1_000));
    for (let count = 1; count < 100; count++) await a.submit(count);
    expect(await stored()).toBe(100);
    await a.submit(100);
    expect(await stored()).toBe(1);
    expect(await b.submit(101)).toBe(102);
    for (const state of await Promise.all([a.read(), a.read()])) expect(state).toHaveLength(102);
    await Promise.all([a.submit('x'.repeat(2 ** 21)), a.submit('clear')]);
    expect(await stored()).toBe(1);
  }),
);

test(
  'busy replicas take turns, also two on one client',
  withLists(async ({ client, a, b, c }) => {
    const results = await Promise.all(
      [a, b, c, new Replica(client, 'list', list)].map((replica) =>
        Promise.all(Array.from({ length: 500 }, () => replica.submit(0))),
      ),
    );
    expect(new Set(results.flat()).size).toBe(2_000);
    for (const own of results) expect(own[0]).toBeLessThanOrEqual(400);
  }),
);

test(
  'a replica that cannot replay a command says so',
  withLists(async ({ client, a }) => {
    for (const command of ['first', 2]) await a.submit(command);
    const other = new Replica(client, 'list', { ...list, apply: (it) => list.apply(it, 'throw') });
    await expect(other.read()).rejects.toThrow('cannot replay list/log/0000000000000002/commands');
    await expect(other.submit(3)).rejects.toThrow('cannot replay');
    expect(await a.submit(3)).toBe(3);
  }),
);

test(
  'a lost reply for the lock is a definite failure',
  withLists(async ({ cluster, client, a, b }) => {
    await a.submit(1);
    cluster.loseReplies(client, 1);
    await expect(a.submit(2)).rejects.toMatchObject({ class: 'rejected' });
    expect(await b.read()).toEqual([1]);
  }),
);

test.for(['close', 'shutdown'])('%s at any moment of a call gives a true outcome', (method) =>
  withLists(async ({ cluster, b }) => {
    const outcomes = [];
    while (outcomes.at(-1) !== 'applied') {
      const client = await cluster.connect();
      const submitted = new Replica(client, 'list', list).submit(outcomes.length);
      const outcome = submitted.then(
        () => 'applied',
        (error) => error.class,
      );
      await cluster.advance(outcomes.length);
      await client[method]();
      outcomes.push(await outcome);
      await b.submit('next');
    }
    const state = await b.read();
    expect(outcomes).toContain('rejected');
    for (const [at, outcome] of outcomes.entries())
      if (outcome !== 'indeterminate') expect(state.includes(at)).toBe(outcome === 'applied');
  })(),
);

test('a command is not refused on a state that was read before its call', () =>
  withTestCluster({ seed: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const [a, b] = [client, await cluster.connect()].map((it) => new Replica(it, 'seats', seats));
    const book = (customer) => a.submit({ type: 'book', seat: '1A', customer });
    await book('ada');
    const rangeAll = client.rangeAll.bind(client);
    let later;
    client.rangeAll = async (range) => {
      client.rangeAll = rangeAll;
      const read = await rangeAll(range);
      const lock = client.election('seats');
      await lock.evict({ expectToken: (await lock.show()).leader.token, now: true });
      await b.submit({ type: 'cancel', seat: '1A', customer: 'ada' });
      later = book('eve').catch((error) => error);
      return read;
    };
    await expect(book('bob')).rejects.toThrow(SeatTaken);
    expect(await later).toBe('1A is booked for eve');
  }));
