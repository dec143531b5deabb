import { Coordinator, FEATURE_LEVEL } from '@raftd/coordinator';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { commandCodec, snapshotCodec } from '../src/index.js';
import { CLIENT_COMMAND } from '../src/wire/tags.js';
import { clientCommand } from './arbitraries.js';

const commands = fc.sample(clientCommand, { seed: 1, numRuns: 500 });
/** Only the etcd API sends these. `etcd.test.ts` of the coordinator tests them with bound keys. */
const OF_GATEWAY = ['lease-release', 'etcd-enable', 'etcd-txn', 'etcd-compact', 'etcd-advance'];

/** The strings that are valid as keys, in which each character is one byte. */
function stringsIn(value) {
  if (typeof value === 'string') return /^[^\u0100-\uffff]+$/.test(value) ? [value] : [];
  return typeof value === 'object' ? Object.values(value).flatMap(stringsIn) : [];
}

/** Returns a function that applies a command to a new state machine, and returns its events. */
function newMachine() {
  const machine = new Coordinator({ codec: commandCodec, snapshotCodec });
  const apply = (payload) => machine.apply(machine.appliedIndex + 1, 0, payload);
  apply(machine.due(0, Date.UTC(2027, 0))[0]);
  apply(machine.raiseFeatureLevel(FEATURE_LEVEL));
  return (command) => {
    const sequence = machine.appliedIndex;
    const stamp = { session: 's', openedAtMs: 0, sequence, mark: sequence };
    return apply(commandCodec.encode({ stamp, command })).changes?.events ?? [];
  };
}

/** Runs the command without a token, and returns whether it changed a key. */
function changesKeys({ type, ...fields }, { exists, isBound }) {
  const run = newMachine();
  // Any string of the command may be a key, whatever the name of its field.
  for (const key of exists ? stringsIn(fields) : [])
    run({ type: 'put', key, value: Buffer.from('1'), guards: [] });
  for (const key of isBound ? stringsIn(fields) : [])
    run({ type: 'election-bind', election: 'owner', prefix: key[0], bound: true });
  const events = run({ type, ...fields, ...('guards' in fields && { guards: [] }) });
  return events.some((event) => event.type === 'put' || event.type === 'delete');
}

test('arbitraries.ts generates every command', () => {
  const types = new Set([...commands.map(({ type }) => type), ...OF_GATEWAY]);
  expect([...types].sort()).toEqual(Object.keys(CLIENT_COMMAND).sort());
});

test.for([false, true])('no command changes a bound key without a token (exists: %s)', (exists) => {
  const writers = commands.filter((command) => changesKeys(command, { exists, isBound: false }));
  expect(writers.map(({ type }) => type)).toEqual(expect.arrayContaining(['put', 'txn']));
  expect(writers.filter((command) => changesKeys(command, { exists, isBound: true }))).toEqual([]);
});
