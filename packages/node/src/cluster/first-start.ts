// Nodes without data may have lost it. A new cluster would then repeat all work, under higher
// tokens, so they form one only if that is evidently meant.

import { findBackup } from '../backups/find-backup.js';
import { caAgeMs } from '../certificates/ca-age.js';
import type { NodeCertificates } from '../certificates/node-certificates.js';
import { parseHostPort } from '../settings/addresses.js';
import { leadsToLoopback } from '../settings/reach.js';
import type { RaftdSettings } from '../settings/settings.js';
import { UsageError } from '../settings/usage-error.js';

const NEW_CA_MS = 24 * 3_600_000;

export const FIRST_START_ADVICE: string =
  'If the data is lost, restore a backup with "raftctl snapshot restore FILE". For the first ' +
  'start of a new cluster, start every node once with --bootstrap';

/** What allows a node without data to form a cluster, or why it must not. */
export type FirstStart =
  { readonly allowedBy: 'bootstrap' | 'loopback' | 'new-ca' } | { readonly refusal: string };

export async function firstStartOf(
  settings: RaftdSettings,
  certificates: NodeCertificates | undefined,
): Promise<FirstStart> {
  if (settings.bootstrap === true) return { allowedBy: 'bootstrap' };
  if (settings.bootstrap === false) return { refusal: '--no-bootstrap forbids that' };
  const refusal = await backupRefusal(settings);
  if (refusal !== undefined) return { refusal };
  if (await isAllOnLoopback(settings)) return { allowedBy: 'loopback' };
  if (certificates === undefined)
    return { refusal: 'it has an address beyond loopback, and no new secret or CA' };
  const ageMs = caAgeMs(certificates.current, Date.now());
  if (Math.abs(ageMs) < NEW_CA_MS) return { allowedBy: 'new-ca' };
  // A clock that is far behind must not make an old secret look new.
  if (ageMs < 0) return { refusal: 'its secret is dated more than a day ahead (check the clocks)' };
  return { refusal: 'its secret or CA is more than a day old, or has replaced another' };
}

/** The error of a node that has no data, may form no cluster, and knows no other node. */
export function noDataError({ dataDirectory }: RaftdSettings, refusal: string): UsageError {
  const message =
    `${dataDirectory} holds no data, and this node forms no new cluster, because ${refusal}: ` +
    'mount the volume, or correct --data-dir. Otherwise stop the service first. ' +
    FIRST_START_ADVICE;
  return new UsageError('NO_DATA', message);
}

async function backupRefusal(settings: RaftdSettings): Promise<string | undefined> {
  try {
    const backup = await findBackup(settings, undefined);
    return backup && `it has saved backups before, such as ${backup.file}`;
  } catch (error) {
    return `it cannot look for its backups (correct --backup-dir: ${(error as Error).message})`;
  }
}

async function isAllOnLoopback({ listen, advertise, peers }: RaftdSettings): Promise<boolean> {
  const addresses = [advertise, ...peers.map(({ address }) => address)];
  for (const host of [listen.host, ...addresses.map((one) => parseHostPort(one)?.host ?? one)])
    if (!(await leadsToLoopback(host))) return false;
  return true;
}
