import type { NodeReport, ReachableNode } from '@raftd/client';
import type { StatusDocument } from '@raftd/monitor';
import { expiresSoon, formatSize, type Validity } from '@raftd/node/internal/values';

import { describeBackups } from './backups.js';

/** The result of requesting `/status` at a node's advertised address. */
export type Probe =
  | {
      readonly type: 'status';
      readonly status: StatusDocument;
      /** The node's clock minus this machine's, accurate to within half of `roundTripMs`. */
      readonly offsetMs: number;
      readonly roundTripMs: number;
      /** Of the certificate that the connection presented. */
      readonly validity?: Validity | undefined;
    }
  | { readonly type: 'no-status' | 'refused' | 'denied' | 'failed'; readonly reason: string };

export interface ProbedNode {
  readonly node: NodeReport;
  readonly probe: Probe;
  /** Why new connections from this node to others failed. Undefined if none was tried. */
  readonly peerFailures?: readonly string[] | undefined;
}

export interface Finding {
  readonly check: string;
  readonly node: string | null;
  readonly result: 'ok' | 'warning' | 'failed';
  readonly detail: string;
  readonly remedy: string | null;
}

const CLOCK_SKEW_MAX_MS = 1_000;
const LOOPBACK = /^(127\.[\d.]+|localhost|\[::1\]):/;
const FSYNC_WARN_MS = 100;
const DISK_SPARE_BYTES = 1024 ** 3;

const REMEDIES = {
  quorum: 'Start a majority of the nodes. If their data is lost, see docs/recovery.md.',
  reachable: 'Start the node, or check its log, certificate and firewall.',
  address:
    'Set --advertise to an address that clients can reach, or open the port. ' +
    'Ignore this if clients connect only through a proxy.',
  peers:
    'Restart no node until this is fixed. Check that --tls-ca of every node trusts the ' +
    'certificates of all nodes, and that they reach each other at their --peers addresses.',
  ready: 'Check that the node and the others reach each other at their --peers addresses.',
  status: 'Upgrade the node or start it with --monitoring on, to run the remaining checks.',
  http: 'The node refused the request for /status. Correct the cause shown, and run doctor again.',
  fsync: 'Move --data-dir to a faster disk, or to one that other programs do not use.',
  'event loop': 'Give the node more CPU, or raise --election-timeout.',
  clock: 'Run NTP on the node and on this machine. Schedules and certificates need correct time.',
  version: 'Finish the upgrade. New features stay off until all nodes support them.',
  quota: 'Delete keys, revoke leases, or raise --state-quota on every node.',
  disk: 'Free up disk space. Writes stop when any voter has no room for a snapshot.',
  backup: 'Give every node a --backup-dir that it can write, with free space. See docs/backups.md.',
  certificate: 'Issue a new certificate with raftctl cert and install it on the node.',
  'client certificate': 'Issue a new certificate with raftctl cert and pass it as --tls-cert.',
  tls: 'Anyone who reaches the port has full access. See docs/security.md.',
  authentication: 'Any client has full access. Run raftctl auth enable; see docs/security.md.',
};

type Check = readonly [
  check: keyof typeof REMEDIES,
  result: Finding['result'],
  detail: string,
  remedy?: string,
];

function grade(isWarning: boolean, isFailure = false): Finding['result'] {
  return isFailure ? 'failed' : isWarning ? 'warning' : 'ok';
}

export function diagnose(
  examined: readonly ProbedNode[],
  nowMs: number,
  clientValidity?: Validity,
): readonly Finding[] {
  const findings = (node: string | null, checks: readonly Check[]): Finding[] =>
    checks.map(([check, result, detail, remedy = REMEDIES[check]]) => {
      return { check, node, result, detail, remedy: result === 'ok' ? null : remedy };
    });
  const general = clusterChecks(examined.flatMap(({ node }) => (node.reachable ? [node] : [])));
  const savesNone = ({ probe }: ProbedNode): boolean =>
    probe.type === 'status' && probe.status.backup === null;
  if (examined.length > 0 && examined.every(savesNone)) {
    const isLocal = examined.every(({ node }) => LOOPBACK.test(node.address));
    general.push([
      'backup',
      grade(!isLocal),
      `no node saves backups${isLocal ? ', loopback addresses' : ''}`,
    ]);
  }
  if (clientValidity !== undefined)
    general.push(expiry('client certificate', clientValidity, nowMs));
  return [
    ...findings(null, general),
    ...examined.flatMap((it) =>
      findings(it.node.id ?? it.node.address, [...nodeChecks(it, nowMs), ...peerChecks(it)]),
    ),
  ];
}

function clusterChecks(nodes: readonly ReachableNode[]): Check[] {
  const leader = nodes.find(({ role }) => role === 'leader');
  const versions = nodes.map(({ id, version }) => `${id} ${version}`).join(', ');
  const checks: Check[] = [
    leader ? ['quorum', 'ok', `${leader.id} is the leader`] : withoutLeader(nodes),
    ['version', grade(new Set(nodes.map(({ version }) => version)).size > 1), versions],
  ];
  const { quotaUsedBytes, quotaBytes } = leader ?? nodes[0] ?? {};
  if (quotaUsedBytes === undefined || quotaBytes === undefined) return checks;
  const percent = Math.floor((100 * quotaUsedBytes) / quotaBytes);
  const detail = `${percent}% of ${formatSize(quotaBytes)} used`;
  return [...checks, ['quota', grade(percent >= 80, percent >= 95), detail]];
}

function withoutLeader(nodes: readonly ReachableNode[]): Check {
  const follower = nodes.find(({ leader }) => leader && !nodes.some(({ id }) => id === leader));
  if (follower === undefined) return ['quorum', 'failed', 'there is no leader'];
  const detail = `${follower.id} follows ${follower.leader}, which doctor cannot reach`;
  const remedy = 'The cluster may be working. Make the leader reachable, and run doctor again.';
  return ['quorum', 'failed', detail, remedy];
}

function nodeChecks({ node, probe }: ProbedNode, nowMs: number): readonly Check[] {
  const { address } = node;
  if (!node.reachable && node.error.code === 'WRONG_CLUSTER') {
    const remedy =
      'Two clusters can grant the same locks. If the address is right, decide which cluster to ' +
      'keep, and restart the nodes of the other with --rejoin.';
    return [['reachable', 'failed', node.error.message, remedy]];
  }
  if (!node.reachable) {
    const reason = probe.type === 'failed' ? probe.reason : node.error.message;
    return [['reachable', 'failed', `${address}: ${reason}`]];
  }
  if (probe.type !== 'status') {
    const check =
      probe.type === 'failed' ? 'address' : probe.type === 'no-status' ? 'status' : 'http';
    return [[check, 'warning', `${address}: ${probe.reason}`]];
  }
  const { status, offsetMs, roundTripMs } = probe;
  if (status.id !== node.id) return [['address', 'warning', `${address} reaches ${status.id}`]];
  const { fsync, eventLoopDelay: loop, electionTimeoutMs = Number.POSITIVE_INFINITY } = status;
  const { freeBytes = Number.POSITIVE_INFINITY, stateBytes = 0 } = status;
  const skew = `${Math.abs(Math.round(offsetMs))} ms ${offsetMs < 0 ? 'behind' : 'ahead of'}`;
  const isSkewed = Math.abs(offsetMs) - roundTripMs / 2 > CLOCK_SKEW_MAX_MS;
  const isLoopback = LOOPBACK.test(address);
  const protection = (check: Check[0], isOn: boolean, state: string): Check =>
    isOn || !isLoopback
      ? [check, grade(!isOn), state]
      : [check, 'ok', `${state}, loopback address`];
  const syncs = `median ${fsync.p50Ms} ms, p99 ${fsync.p99Ms} ms over ${fsync.samples} writes`;
  const free = `${formatSize(status.freeBytes) ?? 'unknown space'} free`;
  return [
    ['address', 'ok', `${address} answers in ${Math.ceil(roundTripMs)} ms`],
    ['ready', grade(false, !status.ready), status.reason || `${node.role}, lag ${node.lag}`],
    ['fsync', grade(fsync.p99Ms > FSYNC_WARN_MS, fsync.p50Ms > electionTimeoutMs), syncs],
    ['event loop', grade(loop.p99Ms > electionTimeoutMs / 2), `p99 delay ${loop.p99Ms} ms`],
    ['clock', grade(isSkewed), `${skew} this machine's clock`],
    ['disk', grade(freeBytes < stateBytes + DISK_SPARE_BYTES), free],
    protection('tls', status.tlsMode === 'required', status.tlsMode),
    protection('authentication', status.authEnabled, status.authEnabled ? 'on' : 'off'),
    ...backupChecks(status),
    ...certificateChecks(status, probe.validity, nowMs),
  ];
}

function backupChecks({ backup }: StatusDocument): Check[] {
  if (!backup) return [];
  const { isLate, detail } = describeBackups(backup);
  return [['backup', grade(isLate), detail]];
}

function peerChecks({ peerFailures }: ProbedNode): Check[] {
  if (peerFailures === undefined) return [];
  const detail = peerFailures.join('; ') || 'opens new connections to the other nodes';
  return [['peers', grade(false, peerFailures.length > 0), detail]];
}

function certificateChecks(
  { certificateExpiryMs, certificateProblem }: StatusDocument,
  presented: Validity | undefined,
  nowMs: number,
): Check[] {
  if (certificateProblem)
    return [
      [
        'certificate',
        'failed',
        `a restart would fail with the current certificate files: ${certificateProblem}`,
      ],
    ];
  if (certificateExpiryMs === null) return [];
  // The times differ if a CA expires first or a proxy answered. The lifetime is then unknown.
  const unknown = { fromMs: Number.NEGATIVE_INFINITY, expiryMs: certificateExpiryMs };
  const validity = presented?.expiryMs === certificateExpiryMs ? presented : unknown;
  return [expiry('certificate', validity, nowMs)];
}

function expiry(check: Check[0], validity: Validity, nowMs: number): Check {
  const isExpired = validity.expiryMs < nowMs;
  const date = new Date(validity.expiryMs).toISOString();
  const detail = `${isExpired ? 'expired' : 'expires'} ${date}`;
  return [check, grade(expiresSoon(validity, nowMs), isExpired), detail];
}
