import type { CampaignOptions } from '../../src/elections/campaign.js';
import type { Client } from '../../src/api/client.js';
import type { Leadership } from '../../src/elections/leadership.js';
import { valueOf, watchOutcome } from './outcome.js';
import type { World } from './world.js';

export const TTL = 10_000;

/** Wins a vacant election. */
export async function lead(
  world: World,
  client: Client,
  options: Partial<CampaignOptions> = {},
): Promise<Leadership> {
  const campaigning = client.election('e').campaign({ candidate: 'a', ttlMs: TTL, ...options });
  const outcome = watchOutcome(campaigning);
  await world.advance(10);
  return valueOf(outcome);
}
