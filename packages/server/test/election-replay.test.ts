import type { Changes, Revision } from '@raftd/protocol';
import { expect, test } from 'vitest';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { Watches, type WatchOwner } from '../src/watches/watches.js';

test('only a watch of a changed election replays the window', () => {
  const watches = new Watches(
    { ...DEFAULT_SERVER_LIMITS, windowEventsMax: 3 },
    { monotonicMs: () => 0 },
  );
  for (const [at, election] of ['a', 'b', 'a', 'c'].entries()) {
    const events = [{ type: 'left', election, campaignId: 'x', candidate: 'x', reason: 'user' }];
    watches.publish({ revision: at + 1, events } as unknown as Changes);
  }
  const sent: number[][] = [];
  const owner: WatchOwner = {
    watches: new Map(),
    bufferedBytes: () => 0,
    sendEvents: (watchId, changes) => sent.push([watchId, ...changes.map((one) => one.revision)]),
    sendWatchEnded: () => undefined,
  };
  for (const [watchId, election] of ['a', 'b'].entries()) {
    const target = { type: 'election', election } as const;
    watches.subscribe(owner, { watchId, target, fromRevision: 3 as Revision });
  }
  expect(owner.watches.get(1)?.group).toBeDefined();
  watches.flush();
  expect(sent).toEqual([[0, 3]]);
});
