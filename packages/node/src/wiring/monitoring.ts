import { isIPv6 } from 'node:net';
import { hostname } from 'node:os';
import type { Monitor } from '@raftd/monitor';
import type { Logger, Server } from '@raftd/server';
import type { LogStore } from '@raftd/storage';
import {
  certificateValidity,
  type Gateway,
  hostOf,
  type HttpRoute,
  type Listener,
  verboseReadiness,
  warningTimeMs,
} from '@raftd/transport';
import type { ScheduledBackups } from '../backups/scheduled-backups.js';
import type { NodeCertificates } from '../certificates/node-certificates.js';
import type { PeerWatch } from '../cluster/peer-watch.js';
import type { RaftdSettings } from '../settings/settings.js';
import { formatSize } from '../settings/size.js';
import { levelWarnings, offeredLevel, PREVIOUS_RELEASE_LEVEL } from './feature-level.js';

/** The parts of a running node that the readiness and monitoring routes read. */
export interface MonitoredNode {
  readonly settings: RaftdSettings;
  readonly server: Server;
  readonly gateway: Gateway;
  /** Returns why the node is not ready, or undefined if it is ready. */
  readonly notReady: () => string | undefined;
  /** Returns the number of client connections and their limit. */
  readonly clients: Listener['clients'];
  readonly log: Logger;
  readonly certificates?: NodeCertificates | undefined;
  readonly backups?: ScheduledBackups | undefined;
  readonly watch: PeerWatch;
  readonly store: LogStore;
  readonly warnings?: readonly string[];
}

/** Starts `monitor` if it is given. Returns the HTTP routes for readiness and monitoring. */
export function startMonitoring(monitor: Monitor | undefined, node: MonitoredNode): HttpRoute[] {
  const { settings, server, gateway, log, certificates } = node;
  const readiness = verboseReadiness(() => {
    const { clusterId, leader } = server.status();
    return {
      cluster: clusterId === '' ? 'the cluster has not formed yet' : undefined,
      leader: leader === undefined ? 'the node knows no leader' : undefined,
      serving: node.notReady(),
    };
  });
  if (monitor === undefined) return [readiness];
  const { host, port } = settings.listen;
  const sources = {
    server,
    process,
    clusterName: settings.clusterName,
    certificateExpiryMs: () => certificates && certificateValidity(certificates.current)?.expiryMs,
    certificateWarningMs: () => {
      const validity = certificates && certificateValidity(certificates.current);
      return validity && warningTimeMs(validity);
    },
    certificateProblem: () => certificates?.problem,
    secret: () => certificates?.secret,
    backups: node.backups,
    clients: node.clients,
    listen: `${isIPv6(host) ? `[${host}]` : host}:${port}`,
    historyProblem: () => node.store.history?.problem,
    settingWarnings: () => [
      ...(node.warnings ?? []),
      ...quotaWarnings(settings, server),
      ...levelWarnings(settings, monitor.machine.featureLevel),
    ],
    conflicts: () => node.watch.conflicts.list(),
    featureLevels: { offered: offeredLevel(settings), previousRelease: PREVIOUS_RELEASE_LEVEL },
    tlsMode: settings.tls === undefined ? 'off' : settings.tls.optional ? 'optional' : 'required',
  } as const;
  const isKnownHost = knownHosts(settings, server);
  return [readiness, monitor.start(sources, { gateway, log, isKnownHost })];
}

function quotaWarnings({ stateQuotaBytes = 0 }: RaftdSettings, server: Server): string[] {
  const { quotaBytes = stateQuotaBytes } = server.status();
  if (quotaBytes >= stateQuotaBytes) return [];
  return [`--state-quota has no effect: another voter has only ${formatSize(quotaBytes)}`];
}

/** Returns a function that checks the Host header of unencrypted HTTP requests. */
function knownHosts(settings: RaftdSettings, server: Server): (host: string) => boolean {
  const { httpHosts = [], advertise, listen, peers } = settings;
  const fixed = [...httpHosts, hostname(), advertise, listen.host];
  return (host) => {
    const members = [...peers, ...server.status().members].map(({ address }) => address);
    return [...fixed, ...members]
      .map(hostOf)
      .some((known) => (known.startsWith('*') ? host.endsWith(known.slice(1)) : host === known));
  };
}
