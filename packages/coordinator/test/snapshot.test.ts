import { describe, expect, test } from 'vitest';
import { Coordinator, type SnapshotPart, type SnapshotRecord } from '../src/index.js';
import { jsonCodec } from './json-codec.js';
import { partsOf, restoreParts, textOf } from './model/snapshots.js';
import { bytes, key, lease, TestLog } from './support.js';

/**
 * Returns a state with an election holder, queued candidates, a holder that is being removed, a
 * fencing token stored for a resource, and cached replies.
 */
function filled(): TestLog {
  const log = new TestLog();
  for (const id of ['b', 'a', 'c']) log.grantLease(id, 60_000);
  for (const on of ['a', 'b', 'c']) log.campaign('billing', `${on}-billing`, on);
  log.campaign('audit', 'b-audit', 'b');
  log.withdraw('audit', 'b-audit', 'b', 'stranger');
  log.withdraw('audit', 'never-there', 'c');
  log.advance('db', 'billing', log.tokenOf('billing'));
  for (const name of ['k1', 'k2', 'k3']) log.put(name, 'v', { lease: 'a' });
  log.put('plain', 'v');
  const { session, openedAtMs } = log.nextStamp('impatient');
  for (const sequence of [1, 2]) {
    log.stamped({ session, openedAtMs, sequence, mark: 1 }, { type: 'session-touch' });
  }
  return log;
}

/** Makes `log` skip its second replica and its checks after each entry, for speed. */
function unchecked(log: TestLog): TestLog {
  log.apply = (payload) =>
    log.coordinator.apply(log.coordinator.appliedIndex + 1, log.nowMs, payload).result;
  return log;
}

function another(log: TestLog): Coordinator {
  return new Coordinator({ codec: log.codec, snapshotCodec: jsonCodec });
}

test('a restored machine is equal and produces the same snapshot bytes', () => {
  const log = filled();
  const machine = another(log);
  restoreParts(machine, partsOf(log.coordinator));
  machine.checkInvariants();
  expect(machine.stateHash()).toBe(log.coordinator.stateHash());
  expect(textOf(partsOf(machine))).toBe(textOf(partsOf(log.coordinator)));
  expect(machine.sizeBytes).toBe(log.coordinator.sizeBytes);
  expect(machine.appliedIndex).toBe(log.coordinator.appliedIndex);
});

test('a machine restored right after a delete does not reuse a revision (K-030)', () => {
  const log = filled();
  log.run({ type: 'delete', key: key('plain'), guards: [] });
  const machine = another(log);
  restoreParts(machine, partsOf(log.coordinator));
  const { revision } = log.coordinator;
  expect(machine.revision).toBe(revision);
  log.put('next');
  expect(log.get('next')?.modRevision).toBe(revision + 1);
});

test('an uninitialized machine is restored as uninitialized', () => {
  const log = new TestLog({ initialize: false });
  log.time();
  const machine = another(log);
  restoreParts(machine, partsOf(log.coordinator));
  expect(machine.appliedIndex).toBe(1);
  expect(machine.initialized).toBe(false);
});

test('a restore expires range cursors', () => {
  const log = filled();
  const range = { type: 'range', start: key(''), end: undefined, limit: 1 } as const;
  const page = log.query(range);
  if (page.type !== 'range' || page.cursor === undefined) throw new Error('no cursor');
  const next = { type: 'range-next', cursor: page.cursor } as const;
  log.put('plain', 'w');
  expect(log.query(next)).toMatchObject({ type: 'range' });
  restoreParts(log.coordinator, partsOf(log.coordinator));
  expect(log.query(next)).toEqual({ type: 'cursor-expired' });
});

describe('a slow reader', () => {
  /** Returns a log whose snapshot needs several parts for each kind of record. */
  function crowded(): TestLog {
    const log = unchecked(new TestLog());
    for (let at = 0; at < 2500; at += 1) {
      const by = `session-${at}`;
      log.grantLease(`l${at}`, 60_000, by);
      log.campaign(`e${at % 1200}`, `c${at}`, `l${at}`, by);
      log.put(`k${at}`, 'v', { lease: `l${at}`, by });
    }
    return log;
  }

  /** Updates, removes and adds records of every kind. */
  function disturb(log: TestLog, round: number): void {
    for (let at = round; at < 2500; at += 50) {
      const by = `session-${at}`;
      log.pass(1);
      if (at % 3 === 0) log.revoke(`l${at}`, by);
      else log.renew(`l${at}`, round + 1, by);
      log.put(`k${at}`, `${round}`, { by });
      log.grantLease(`new-${round}-${at}`, 60_000, `late-${round}-${at}`);
      if (at % 7 === 0) log.run({ type: 'session-close' }, by);
    }
  }

  test('gets the original state, even if entries are applied between parts', () => {
    const log = crowded();
    const expected = partsOf(log.coordinator);
    expect(expected.length).toBeGreaterThan(10);
    const snapshot = log.coordinator.snapshot();
    const index = log.coordinator.appliedIndex;
    const parts: Uint8Array[] = [];
    for (let part = snapshot.next(); part !== undefined; part = snapshot.next()) {
      parts.push(part);
      disturb(log, parts.length);
    }
    expect(textOf(parts)).toBe(textOf(expected));
    expect(snapshot.index).toBe(index);
    log.coordinator.checkInvariants();
    expect(textOf(partsOf(log.coordinator))).not.toBe(textOf(expected));
  });

  test('is independent of other readers and their release', () => {
    const log = crowded();
    const early = log.coordinator.snapshot();
    const earlyParts = partsOf(log.coordinator);
    disturb(log, 1);
    const late = log.coordinator.snapshot();
    const lateParts = partsOf(log.coordinator);
    const dropped = log.coordinator.snapshot();
    disturb(log, 2);
    expect(dropped.next()).toBeDefined();
    dropped.release();
    expect(dropped.next()).toBeUndefined();
    disturb(log, 3);
    for (const [at, part] of lateParts.entries()) {
      expect(textOf([late.next() ?? bytes('')])).toBe(textOf([part]));
      disturb(log, at + 4);
    }
    expect(late.next()).toBeUndefined();
    for (const part of earlyParts) expect(textOf([early.next() ?? bytes('')])).toBe(textOf([part]));
    expect(early.next()).toBeUndefined();
    log.coordinator.checkInvariants();
  });
});

test('a part has at most 64 KiB unless a single record is larger', () => {
  const log = new TestLog();
  const value = new Uint8Array(20_000);
  const put = (name: string, of: Uint8Array) =>
    log.run({ type: 'put', key: key(name), value: of, lease: undefined, guards: [] });
  for (let at = 0; at < 8; at += 1) put(`k${at}`, value);
  put('k3-large', new Uint8Array(200_000));
  const keys = partsOf(log.coordinator).map((part) => {
    const decoded = jsonCodec.decode(part);
    if (!decoded.ok || decoded.value.type === 'head') return [];
    return decoded.value.records.flatMap((each) => (each.type === 'key' ? [each.key.key] : []));
  });
  expect(keys.filter((names) => names.length > 0)).toEqual([
    ['k0', 'k1', 'k2'],
    ['k3'],
    ['k3-large'],
    ['k4', 'k5', 'k6'],
    ['k7'],
  ]);
});

describe('invalid snapshots are rejected:', () => {
  const log = unchecked(filled());
  for (let at = 0; at < 2000; at += 1) log.put(`many-${at}`);
  const parts = partsOf(log.coordinator);
  log.put('later');
  const later = partsOf(log.coordinator);
  const head = parts[0] as Uint8Array;

  /** Expects the restore to fail with `fault` and to leave the existing state unchanged. */
  function expectRefused(damaged: readonly Uint8Array[], fault: RegExp): void {
    const own = new TestLog();
    own.put('own');
    const before = own.coordinator.stateHash();
    expect(() => restoreParts(own.coordinator, damaged)).toThrow(fault);
    expect(own.coordinator.stateHash()).toBe(before);
    own.put('own');
  }

  test.each([
    ['nothing', [], /no snapshot/],
    ['no head', parts.slice(1), /got part 1 .* expected part 0/],
    ['the head alone', [head], /1 session records are missing|session records are missing/],
    ['a missing part', parts.toSpliced(1, 1), /part 2 .* expected part 1/],
    ['a missing last part', parts.slice(0, -1), /\d+ key records are missing/],
    ['a repeated part', parts.toSpliced(2, 0, parts[1] as Uint8Array), /part 1 .* expected part 2/],
    ['two swapped', [head, ...parts.slice(1).reverse()], /expected part 1/],
    ['the head twice', [head, head], /second snapshot header/],
    [
      'a part of another snapshot',
      parts.toSpliced(1, 1, later[1] as Uint8Array),
      /expected part 1/,
    ],
    ['bytes of something else', [bytes('?')], /part 0 cannot be read: is no JSON/],
  ])('%s', (_what, damaged, fault) => {
    expectRefused(damaged, fault);
  });

  type Change = (record: SnapshotRecord) => readonly SnapshotRecord[];

  /** Returns the parts with `change` applied to each record. */
  function changed(change: Change): Uint8Array[] {
    return parts.map((part) => {
      const decoded = jsonCodec.decode(part);
      if (!decoded.ok || decoded.value.type === 'head') return part;
      return jsonCodec.encode({ ...decoded.value, records: decoded.value.records.flatMap(change) });
    });
  }

  const only =
    (type: SnapshotRecord['type'], change: Change): Change =>
    (record) =>
      record.type === type ? change(record) : [record];
  const twice: Change = (record) => [record, record];
  const gone: Change = () => [];

  test.each<[string, Change, RegExp]>([
    ['a session twice', only('session', twice), /records are missing before session|duplicate/],
    ['a reply too many', only('reply', twice), /no preceding session/],
    [
      'a reply in place of another',
      only('reply', (record) => [{ ...record, sequence: 1 } as SnapshotRecord]),
      /duplicate reply 1/,
    ],
    ['a reply lost', only('reply', gone), /records are missing before/],
    ['a lease twice', only('lease', twice), /records are missing before lease/],
    ['a lease lost', only('lease', gone), /no preceding lease/],
    ['a campaign id twice', only('campaign-id', twice), /duplicate/],
    ['an election lost', only('election', gone), /no preceding election/],
    ['a candidate twice', only('candidate', twice), /duplicate/],
    ['a candidate lost', only('candidate', gone), /records are missing before/],
    ['a fence twice', only('fence', twice), /duplicate fence db/],
    ['a fence lost', only('fence', gone), /1 fence records are missing/],
    ['a key twice', only('key', twice), /duplicate key k1/],
    [
      'keys before fences',
      only('fence', (fence) => [
        { type: 'key', key: { ...plainRecord, key: key('early') } },
        fence,
      ]),
      /fence db is out of order: it follows a key/,
    ],
    [
      'a key with an unknown lease',
      only('key', (record) =>
        record.type === 'key' ? [{ ...record, key: { ...record.key, lease: lease('x') } }] : [],
      ),
      /the lease of key k1 is missing/,
    ],
    [
      'a fence above all tokens',
      only('fence', (record) =>
        record.type === 'fence'
          ? [{ ...record, fence: { ...record.fence, token: 9_000n as never } }]
          : [],
      ),
      /higher than the last token/,
    ],
    [
      'a leader above all tokens',
      only('election', (record) =>
        record.type === 'election' && record.leader !== undefined
          ? [{ ...record, leader: { ...record.leader, token: 9_000n as never } }]
          : [record],
      ),
      /holder of billing is higher/,
    ],
    [
      'a leader without a lease',
      only('election', (record) =>
        record.type === 'election' && record.leader !== undefined
          ? [{ ...record, leader: { ...record.leader, lease: lease('x') } }]
          : [record],
      ),
      /has no lease/,
    ],
    [
      'an election with inconsistent vacancy',
      only('election', (record) =>
        record.type === 'election' ? [{ ...record, vacantSinceMs: 1 }] : [],
      ),
      /must have a vacancy time/,
    ],
    [
      'an ending grant without an end time',
      only('election', (record) =>
        record.type === 'election' ? [{ ...record, ending: undefined }] : [],
      ),
      /audit must have a removal time/,
    ],
    [
      'a campaign that is missing from its election',
      only('campaign-id', (record) =>
        record.type === 'campaign-id' ? [{ ...record, election: 'elsewhere' }] : [],
      ),
      /has no lease/,
    ],
  ])('%s', (_what, change, fault) => {
    expectRefused(changed(change), fault);
  });

  function withHead(change: (head: SnapshotPart) => SnapshotPart): Uint8Array[] {
    const decoded = jsonCodec.decode(head);
    if (!decoded.ok) throw new Error(decoded.error.message);
    return [jsonCodec.encode(change(decoded.value)), ...parts.slice(1)];
  }

  test('a feature level that this node does not support, which the error names', () => {
    const damaged = withHead((part) =>
      part.type === 'head' ? { ...part, featureLevel: 99 } : part,
    );
    expectRefused(damaged, /level 99, but this node supports up to \d+: upgrade this node/);
  });

  test('sessions without settings', () => {
    const damaged = withHead((part) =>
      part.type === 'head' ? { ...part, settings: undefined } : part,
    );
    expectRefused(damaged, /no settings/);
  });

  test('an unreadable part, which can then be sent again', () => {
    const machine = another(log);
    const restore = machine.beginRestore();
    for (const part of parts) {
      expect(() => restore.add(bytes('?'))).toThrow(/cannot be read/);
      restore.add(part);
    }
    restore.finish();
    expect(textOf(partsOf(machine))).toBe(textOf(parts));
    expect(() => restore.finish()).toThrow(/no snapshot/);
  });
});

const plainRecord = {
  value: bytes('v'),
  createRevision: 1 as never,
  modRevision: 1 as never,
  version: 1,
  lease: undefined,
};
