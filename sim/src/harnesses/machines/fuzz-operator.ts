import type {
  ByteString,
  CampaignId,
  ClientCommand,
  FencingToken,
  LeaseId,
} from '@raftd/coordinator';
import type { Rng } from '../../kernel/random.js';

/** The identifiers to use in a generated command. Each may be current, outdated or nonexistent. */
export interface Named {
  readonly election: string;
  readonly token: FencingToken;
  readonly lease: LeaseId;
  readonly campaignId: CampaignId;
  readonly key: ByteString;
}

const REASONS = ['', 'because', 'x'.repeat(60)] as const;

/** Generates a random command that evicts, transfers, pauses, configures or reclaims. */
export function fuzzOperatorCommand(rng: Rng, named: Named): ClientCommand {
  const { election, token, lease, campaignId, key } = named;
  const reason = rng.pick(REASONS);
  const now = rng.percent(30);
  const to = rng.pick([campaignId, 'x', 'nobody']);
  const expectToken = rng.percent(50) ? token : undefined;
  const permits = rng.percent(30) ? undefined : rng.pick([0, 1, 2, -1]);
  const lockDelayMs = rng.percent(30) ? undefined : rng.pick([0, 50, 1e12]);
  return rng.pick<ClientCommand>([
    { type: 'election-evict', election, expectToken: token, now, reason },
    { type: 'election-transfer', election, to, expectToken, now, reason },
    { type: 'election-pause', election, reason },
    { type: 'election-resume', election, reason },
    { type: 'election-resume', election, reason },
    { type: 'election-configure', election, permits, lockDelayMs },
    { type: 'election-bind', election, prefix: key, bound: rng.percent(40) },
    { type: 'reclaim', election, token, lease, campaignId },
    { type: 'reclaim', election, token, lease, campaignId },
  ]);
}
