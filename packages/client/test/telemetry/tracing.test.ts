import { channel, tracingChannel } from 'node:diagnostics_channel';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { TracedOperation } from '../../src/telemetry/tracing.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const NAMES = ['connect', 'command', 'lease', 'election'];

let world: World;
let cluster: FakeCluster;
let client: Client;
let seen: string[];
let unsubscribe: () => void;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  seen = [];
  const subscriptions = NAMES.map((name) => subscribe(name));
  unsubscribe = () => {
    for (const end of subscriptions) end();
  };
  client = await cluster.connect({ to: [1] });
});

afterEach(() => unsubscribe());

/** Records the start, end and error events of one channel. */
function subscribe(name: string): () => void {
  const note = (event: string) => (message: unknown) => {
    const { operation, serverAddress, serverPort } = message as TracedOperation;
    const at = serverAddress === undefined ? '' : ` at ${serverAddress}:${serverPort}`;
    seen.push(`${name} ${operation}${at}: ${event}`);
  };
  const subscribers = {
    start: note('start'),
    end: () => undefined,
    asyncStart: note('settled'),
    asyncEnd: () => undefined,
    error: note('error'),
  };
  const tracing = tracingChannel(`raftd:${name}`);
  tracing.subscribe(subscribers);
  return () => tracing.unsubscribe(subscribers);
}

it('traces connecting and each command with its target node', async () => {
  const put = watchOutcome(client.put('k', 'v'));
  await world.advance(10);
  valueOf(put);
  expect(seen).toEqual([
    'connect connect at node1:7401: start',
    'connect connect at node1:7401: settled',
    'command put at node1:7401: start',
    'command put at node1:7401: settled',
  ]);
});

it('traces an election from the campaign to the win and its end', async () => {
  const leadership = await lead(world, client);
  void leadership.resign();
  await world.advance(20);
  const elections = seen.filter((line) => line.startsWith('election'));
  expect(elections).toEqual([
    'election campaign: start',
    'election campaign: settled',
    'election resign: start',
    'election resign: settled',
  ]);
  expect(seen.filter((line) => line.startsWith('lease'))).toEqual([
    'lease grant: start',
    'lease grant: settled',
  ]);
});

it('traces errors and passes them to the caller unchanged', async () => {
  const refused = watchOutcome(client.revokeLease('none'));
  await world.advance(10);
  expect(errorOf(refused).code).toBe('LEASE_NOT_FOUND');
  expect(seen.slice(-2)).toEqual([
    'command lease-revoke at node1:7401: error',
    'command lease-revoke at node1:7401: settled',
  ]);
});

it('does nothing without subscribers', async () => {
  unsubscribe();
  seen = [];
  const put = watchOutcome(client.put('k', 'v'));
  await world.advance(10);
  valueOf(put);
  expect(seen).toEqual([]);
  expect(channel('tracing:raftd:command:start').hasSubscribers).toBe(false);
});
