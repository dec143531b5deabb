import {
  type ClusterIdentity,
  type Configuration,
  DEFAULT_LIMITS,
  DEFAULT_OPTIONS,
  type LoadedState,
  type LogStart,
  Raft,
  type RaftOptions,
} from '@raftd/raft';
import type { ServerLimits, ServerOptions } from '../options.js';
import type { Ports } from '../ports.js';

/** The default `Ports.createRaft`, for a server whose Raft instance is not monitored. */
export const newRaft: Ports['createRaft'] = (options, loaded, nowMs) =>
  new Raft(options, loaded, nowMs);

/** Creates the Raft instance from the stored state. */
export function createRaft(options: ServerOptions, ports: Ports, identity: ClusterIdentity): Raft {
  const raftOptions: RaftOptions = {
    ...DEFAULT_OPTIONS,
    id: options.id,
    incarnation: options.incarnation,
    heartbeatMs: options.heartbeatMs,
    electionTimeoutMs: options.electionTimeoutMs,
    leaseReads: options.reads === 'lease',
    random: ports.random,
    limits: { ...DEFAULT_LIMITS, logTailBytesMax: tailBytes(options.limits) },
  };
  const { start } = options.loaded;
  const loaded: LoadedState = {
    ...options.loaded,
    start: start && withAddresses(start, options),
    configuration: foundingConfiguration(options, identity),
  };
  const nowMs = ports.clock.monotonicMs();
  return ports.createRaft(raftOptions, loaded, nowMs);
}

/**
 * The bytes of log kept before the snapshot index, so that a follower that lags by less does not
 * need a snapshot. It is 16 MiB by default.
 */
function tailBytes({ snapshotLogBytesMin }: ServerLimits): number {
  return Math.ceil(snapshotLogBytesMin / 4);
}

/** The cluster's initial members. Nodes that join later also start from this configuration. */
function foundingConfiguration(
  options: ServerOptions,
  { members }: ClusterIdentity,
): Configuration {
  const founders = members.map(({ id, incarnation }) => {
    return { id, incarnation, address: '', role: 'voter', replaces: undefined } as const;
  });
  return atListedAddresses({ members: founders }, options);
}

/** Addresses come from `--peers` until a configuration entry exists. */
function withAddresses(start: LogStart, options: ServerOptions): LogStart {
  const { snapshot } = start;
  if (snapshot.configurationIndex > 0) return start;
  const configuration = atListedAddresses(snapshot.configuration, options);
  return { ...start, snapshot: { ...snapshot, configuration } };
}

function atListedAddresses(
  { members }: Configuration,
  { members: listed }: ServerOptions,
): Configuration {
  return {
    members: members.map((member) => {
      const address = listed.find(({ id }) => id === member.id)?.address ?? member.address;
      return { ...member, address };
    }),
  };
}
