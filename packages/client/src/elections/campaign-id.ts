import { type CampaignId, workerIdOf } from '@raftd/protocol';
import type { ClientPorts } from '../base/ports.js';

let processId: string | undefined;

/** A random id. Those of one process start with the same worker id. */
export function newCampaignId(ports: Pick<ClientPorts, 'process' | 'randomId'>): CampaignId {
  const id = ports.randomId();
  // Keep the whole id if the ports are custom, as in a simulation: a part of it may not be unique.
  if (ports.process !== globalThis) return id as CampaignId;
  processId ??= workerIdOf(id);
  return `${processId}${id.slice(processId.length)}` as CampaignId;
}
