import { prefixEnd, utf8ByteString } from '@raftd/protocol';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { History } from '../src/history/history.js';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { matchesTarget } from '../src/watches/watch-index.js';
import { Watches } from '../src/watches/watches.js';

let [watches, owner, revision] = [undefined, undefined, 0];

function start() {
  const received = new Map();
  const revisions = (id) => received.get(id) ?? [];
  const sendEvents = (id, changes) =>
    received.set(id, [...revisions(id), ...changes.map((it) => it.revision)]);
  watches = new Watches(DEFAULT_SERVER_LIMITS, { monotonicMs: () => 0 });
  owner = { watches: new Map(), sendEvents, bufferedBytes: () => 0, revisions };
  revision = 0;
}

const range = (...ends) => ({
  type: 'range',
  start: utf8ByteString(ends[0]),
  end: utf8ByteString(ends[1]),
});
const prefix = (text) => ({ ...range(text, ''), end: prefixEnd(utf8ByteString(text)) });
const RECORD = { value: new Uint8Array(1), version: 1, createRevision: 1, modRevision: 1 };
const put = (key) => ({ type: 'put', record: { key, ...RECORD } });
const queued = (election, campaignId) => ({ type: 'queued', election, campaignId, candidate: 'c' });
const publish = (...events) => watches.publish({ revision: (revision += 1), events });
const watch = (watchId, target, fromRevision) =>
  watches.subscribe(owner, { watchId, target, fromRevision });

function flushAll() {
  while (watches.flush());
}

describe('many watches that start in the past', () => {
  /** Starts `count` watches of different keys, and returns how many revisions they have read. */
  function readsOf(count: number, fromOf: (id: number) => number, isTogether: boolean): number {
    start();
    let reads = 0;
    const { from } = History.prototype;
    using _ = vi.spyOn(History.prototype, 'from').mockImplementation(function* (first) {
      for (const changes of from.call(this, first)) yield ((reads += 1), changes);
    });
    for (let id = 0; id < count; id += 1) publish(put(`other/${id}`), queued(`e${id}`, 'c'));
    for (let id = 0; id < count; id += 1) {
      watch(id, prefix(`job/${id}/`), fromOf(id));
      if (!isTogether) flushAll();
    }
    flushAll();
    return reads;
  }

  test.for([
    ['at one revision', () => 1, true],
    ['one after another', () => 1, false],
    ['ever later', (id) => id + 1, false],
    ['ever earlier', (id) => 2_000 - id, false],
  ])('read each revision only a few times, if they start %s', ([, fromOf, isTogether]) => {
    expect(readsOf(2_000, fromOf, isTogether)).toBeLessThan(20 * 2_000);
  });

  test('get exactly their events', async () => {
    const name = fc.string({ unit: fc.constantFrom('a', 'b', 'ÿ'), minLength: 1, maxLength: 4 });
    const event = fc.oneof(
      name.map((it) => put(utf8ByteString(it))),
      fc.tuple(name, name).map(([election, id]) => queued(election, id)),
    );
    const target = fc.oneof(
      name.map(prefix),
      fc.tuple(name, name).map(([one, other]) => ({ ...prefix(one), others: [prefix(other)] })),
      fc.tuple(name, name).map(([start, end]) => range(start, `${start}${end}\0`)),
      name.map((it) => ({ type: 'elections', prefix: it })),
      name.map((election) => ({ type: 'election', election })),
      fc.record({ type: fc.constant('campaign'), election: name, campaignId: name }),
    );
    const step = fc.record({
      events: fc.array(event, { minLength: 1, maxLength: 3 }),
      target,
      back: fc.nat(),
      flushes: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 60, maxLength: 120 }), (steps) => {
        start();
        for (const [id, { events, target, back, flushes }] of steps.entries()) {
          publish(...events);
          watch(id, target, 1 + (back % revision));
          if (flushes) watches.flush();
        }
        flushAll();
        for (const [id, { target, back }] of steps.entries()) {
          const expected = steps.flatMap(({ events }, at) =>
            at >= back % (id + 1) && events.some((it) => matchesTarget(it, target)) ? at + 1 : [],
          );
          expect(owner.revisions(id)).toEqual(expected);
        }
      }),
      { numRuns: 30 },
    );
  });
});
