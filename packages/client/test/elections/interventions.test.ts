import type { ClientCommand, CommandResult, ElectionHistory, ReplyBody } from '@raftd/protocol';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, type Outcome, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;
/** The commands that the fake cluster has received. */
let asked: ClientCommand[];
let result: CommandResult;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1] });
  asked = [];
  result = { type: 'intervention', revision: 9 as never, waitMs: 700, overlapMs: 0 };
  cluster.node(1).script = (request, usual): ReplyBody | undefined => {
    if (request.type !== 'command') return usual();
    asked.push(request.logged.command as ClientCommand);
    return { type: 'command', result };
  };
});

describe('an operator', () => {
  it("evicts the expected grant and gets the successor's wait time", async () => {
    const options = { expectToken: 7n, reason: 'stuck' };
    const ended = watchOutcome(client.election('e').evict(options));
    await world.advance(10);
    expect(valueOf(ended)).toEqual({ waitMs: 700, overlapMs: 0 });
    const command = { type: 'election-evict', election: 'e', now: false, ...options };
    expect(asked).toEqual([command]);
  });

  it('transfers to a named candidate, from any leader if no token is given', async () => {
    const moved = watchOutcome(client.election('e').transfer({ to: 'b', now: true }));
    await world.advance(10);
    valueOf(moved);
    const how = { expectToken: undefined, now: true, reason: '' };
    expect(asked).toEqual([{ type: 'election-transfer', election: 'e', to: 'b', ...how }]);
  });

  it('can pause and resume without a reason', async () => {
    const paused = watchOutcome(client.election('e').pause());
    const resumed = watchOutcome(client.election('e').resume({ reason: 'over' }));
    await world.advance(10);
    expect([valueOf(paused), valueOf(resumed)]).toEqual([{ waitMs: 700, overlapMs: 0 }, undefined]);
    expect(asked).toEqual([
      { type: 'election-pause', election: 'e', reason: '' },
      { type: 'election-resume', election: 'e', reason: 'over' },
    ]);
  });

  it('gets the current token if the expected one is stale', async () => {
    const refusal = { code: 'FENCED', election: 'e', current: 8n as never } as const;
    result = { type: 'refused', refusal };
    const ended = watchOutcome(client.election('e').evict({ expectToken: 7n }));
    await world.advance(10);
    expect(errorOf(ended)).toMatchObject({ code: 'FENCED', details: { current: '8' } });
  });

  it('gets argument errors before anything is sent', async () => {
    const election = client.election('e');
    const refused: readonly (readonly [string, { readonly now: Outcome<unknown> }])[] = [
      ['expectToken', watchOutcome(election.evict({ expectToken: 0n }))],
      ['to', watchOutcome(election.transfer({ to: '' }))],
      ['reason', watchOutcome(election.pause({ reason: 'x'.repeat(1025) }))],
      ['reason', watchOutcome(election.resume({ reason: '\ud800' }))],
    ];
    await world.settle();
    for (const [field, outcome] of refused) {
      expect(errorOf(outcome)).toMatchObject({ class: 'invalid', details: { field } });
    }
    expect(cluster.received).toHaveLength(0);
  });

  it('reads the history as the cluster stores it', async () => {
    const history: ElectionHistory = {
      election: 'e',
      handOvers: [],
      more: false,
      pause: { reason: 'incident', sinceMs: 1, sinceWallMs: 2 },
      refusedWrites: 3,
    };
    cluster.node(1).script = (request): ReplyBody => {
      const query = { type: 'election-history', election: 'e', limit: 5 };
      expect(request).toMatchObject({ type: 'query', consistency: 'linearizable', query });
      const answer = { type: 'election-history', revision: 1 as never, history } as const;
      return { type: 'query', result: answer };
    };
    const shown = watchOutcome(client.election('e').history({ limit: 5 }));
    await world.advance(10);
    expect(valueOf(shown)).toEqual(history);
  });
});
