import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hasContent, StorageError } from '@raftd/storage';
import { forceNewCluster } from './force-new-cluster.js';
import { type Markers, readMarker, removeMarker, writeMarker } from './markers.js';
import type { StartupContext } from './peer-watch.js';
import { parseFenceAbove } from '../settings/repair.js';
import type { RaftdSettings } from '../settings/settings.js';
import { UsageError } from '../settings/usage-error.js';

/**
 * How long a request is valid. A forgotten request must not split a healthy cluster later, when all
 * its nodes restart after a power failure.
 */
const VALID_FOR_MS = 10 * 60_000;
/** How far the clock may be set back between the request and the start. */
const CLOCK_STEP_MS = 60_000;

/**
 * Asks the node in `directory`, which may be running, to start a new cluster at its next start.
 * Returns the time at which the request expires, in Unix ms.
 */
export function requestNewCluster(directory: string, fenceAbove: bigint | undefined): number {
  if (!hasContent(directory)) {
    throw new UsageError('NO_DATA', `${directory} holds no data; check --data-dir`);
  }
  const untilMs = Date.now() + VALID_FOR_MS;
  writeMarker(directory, 'force', { untilMs, fenceAbove: fenceAbove?.toString() });
  return untilMs;
}

/**
 * Carries out a request from `requestNewCluster`, and removes it. If it is refused, the node starts
 * with its data unchanged. If the start fails before that is decided, the request stays.
 */
export async function forceIfRequested(
  settings: RaftdSettings,
  startup: StartupContext,
): Promise<void> {
  const { dataDirectory } = settings;
  if (!existsSync(join(dataDirectory, 'force.json'))) return;
  let request: Markers['force'] | undefined;
  try {
    request = readMarker(dataDirectory, 'force');
  } catch (error) {
    if (error instanceof StorageError) removeMarker(dataDirectory, 'force');
    throw error;
  }
  if (request === undefined) return;
  await carryOut(request, settings, startup);
  removeMarker(dataDirectory, 'force');
}

async function carryOut(
  request: Markers['force'],
  settings: RaftdSettings,
  startup: StartupContext,
): Promise<void> {
  const refuse = (reason: string): void =>
    startup.log.error(
      { event: 'force_refused', reason },
      'did not start the new cluster that raftctl force-new-cluster requested',
    );
  const leftMs = request.untilMs - Date.now();
  if (leftMs < 0 || leftMs > VALID_FOR_MS + CLOCK_STEP_MS) {
    const until = new Date(request.untilMs).toISOString();
    const fact =
      leftMs < 0 ? `expired at ${until}` : `was made in the future, to last until ${until}`;
    return refuse(`the request ${fact}: check the clock, and run raftctl force-new-cluster again`);
  }
  try {
    await forceNewCluster(settings, startup, { fenceAbove: parseFenceAbove(request.fenceAbove) });
  } catch (error) {
    // A file that this user cannot read says nothing about the request, so fail the start.
    if (!(error instanceof UsageError) || error.code === 'INVALID_VALUE') throw error;
    refuse(error.message);
  }
}
