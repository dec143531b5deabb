import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { type Kind, unpack } from '../src/fixtures/archive.js';
import { Site } from '../src/recovery/site.js';
import type { Release } from '../src/releases.js';

/** Extracts a fixture into a directory that lasts until the end of the test. */
export async function openFixture(release: Release, kind: Kind) {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-fixture-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  chmodSync(directory, 0o755);
  return { directory, facts: await unpack(release, kind, directory) };
}

/** Stopped nodes of this checkout, on the data directories and the backup of a fixture. */
export async function openSite(release: Release, kind: Kind, nodes = 3) {
  const { directory, facts } = await openFixture(release, kind);
  const site = await Site.from(directory, nodes);
  onTestFinished(() => site[Symbol.asyncDispose]());
  // Clients learn the stored addresses too, and must not reach whatever listens there.
  await import('../src/recovery/network-hook.js');
  for (const [name, value] of Object.entries(site.environment)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  return { site, facts };
}
