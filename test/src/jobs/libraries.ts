import type * as ClientModule from '@raftd/client';
import * as current from '@raftd/client';
import type * as InternalModule from '@raftd/client/internal';
import * as currentInternal from '@raftd/client/internal';

import { buildRelease, LAST_RELEASE } from '../releases.js';

export type Library = typeof ClientModule & typeof InternalModule;

export const CURRENT: Library = { ...currentInternal, ...current };

/** The client of the last release. */
export async function releasedLibrary(
  context: Parameters<typeof buildRelease>[0],
): Promise<Library> {
  const release = await buildRelease(context, LAST_RELEASE);
  return {
    ...(await release.load<typeof InternalModule>('@raftd/client/internal')),
    ...(await release.load<typeof ClientModule>('@raftd/client')),
  };
}

interface Connected {
  readonly client: ClientModule.Client;
  /** The test cluster's client, whose ports `client` uses. */
  readonly process: ClientModule.Client;
  /** Call this after the cluster's date has jumped. */
  onJump(): void;
}

/** Connects a client of either library to a cluster in virtual time. */
export async function connectAs(
  { connectWith, onNodeClocksJumped }: Library,
  cluster: { connect(): Promise<ClientModule.Client> },
): Promise<Connected> {
  const process = await cluster.connect();
  const { ports } = currentInternal.coreOf(process);
  const client = await connectWith(ports, ['n1:7400'], { keepAlive: 'main' });
  return { client, process, onJump: () => onNodeClocksJumped(ports.clock) };
}
