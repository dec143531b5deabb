import type { PastLeader } from '../../src/index.js';
import { describe, expect, it } from 'vitest';

import { withTestCluster } from '@raftd/testing';
import { contradictions, findingsOf } from './lost-replies/claims.js';
import { storm } from './lost-replies/storm.js';

const FIRST_SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const SEED_COUNT = Number(process.env['RAFTD_SEEDS'] ?? 2);
const SEEDS = Array.from({ length: SEED_COUNT }, (_, at) => FIRST_SEED + at);
const LOSSES = 1_000;

describe('with 1,000 lost replies and node faults', () => {
  it.for(SEEDS)(
    'K-024, K-027, K-050, K-051, K-053: commands apply once and no campaign is orphaned, seed %i',
    async (seed) => {
      const { lost, faults } = await storm({ seed, losses: LOSSES });
      expect(lost).toBeGreaterThanOrEqual(LOSSES);
      expect(faults, `set RAFTD_SEED=${seed} to reproduce`).toEqual([]);
    },
  );

  it('the same seed gives the same client outcomes', async () => {
    const [one, other] = [
      await storm({ seed: 7, losses: 100 }),
      await storm({ seed: 7, losses: 100 }),
    ];
    expect(other).toEqual(one);
  });
});

describe('the comparison finds', () => {
  it('a client that resends an unanswered command as a new request', async () => {
    const { faults } = await storm({ seed: FIRST_SEED, losses: 300, resendsAsNew: true });
    expect(faults.filter((fault) => fault.endsWith('was applied 2 times'))).not.toEqual([]);
  });

  it('an orphaned campaign and a missing one', () =>
    withTestCluster({}, async (cluster) => {
      const client = await cluster.connect();
      const election = client.election('red');
      const { token } = await election.campaign({ candidate: 'known' });
      void election.campaign({ candidate: 'forgotten' });
      await cluster.advance(100);
      const findings = await findingsOf(client, ['red']);
      const known = { election: 'red', candidate: 'known', token };
      const lost = { election: 'red', candidate: 'lost', token: undefined };
      const claims = { writes: [], wins: [known], standing: [known, lost] };
      expect(contradictions(claims, findings)).toEqual([
        'orphaned campaign: forgotten waits in red',
        'missing campaign: lost waits in red',
      ]);
    }));

  it('a campaign that was granted twice', () => {
    const grant = { candidate: 'a', holder: 'campaign', token: 7n } as PastLeader;
    const grants = [grant, { ...grant, token: 9n as PastLeader['token'] }];
    const findings = { versions: new Map(), elections: [], grants };
    expect(contradictions({ writes: [], wins: [], standing: [] }, findings)).toEqual([
      '2 grants had tokens from 7 to 9',
      '1 campaigns had 2 grants',
    ]);
  });
});
