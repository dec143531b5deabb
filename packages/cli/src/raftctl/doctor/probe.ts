import * as http from 'node:http';
import * as https from 'node:https';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import type { ClusterStatus, ConnectOptions } from '@raftd/client';
import { authFrom, isInsecure, plainTextProblem } from '@raftd/client/internal';
import type { StatusDocument } from '@raftd/monitor';
import {
  type LoadedCertificates,
  loadCertificates,
  peerCertificate,
  readPems,
  TlsDialer,
} from '@raftd/transport';

import { type ConnectionOptions, tlsOf } from '../session/connect.js';
import type { Probe, ProbedNode } from './checks.js';

const PROBE_TIMEOUT_MS = 5_000;

export interface ProbeOptions {
  /** The certificates with which `dialer` connects. */
  readonly loaded?: LoadedCertificates | undefined;
  readonly dialer: TlsDialer | undefined;
  readonly auth: ConnectOptions['auth'];
  /** Whether `auth` may be sent beyond loopback without TLS. */
  readonly allowsPlainText: boolean;
  readonly timeoutMs: number;
  readonly query?: string;
}

export function probeOptionsOf(globals: ConnectionOptions): ProbeOptions {
  const tls = tlsOf(globals);
  const loaded = tls && loadCertificates(readPems(tls));
  return {
    loaded,
    dialer: loaded && new TlsDialer({ ...tls, context: () => loaded.context }),
    auth: authFrom(globals.settings.environment),
    allowsPlainText: tls?.optional === true || isInsecure(process.env),
    timeoutMs: Math.min(globals.timeoutMs, PROBE_TIMEOUT_MS),
  };
}

/**
 * Probes each node at its advertised address. If that fails for a running node, uses one of the
 * other `addresses` that leads to it, such as a port-forward.
 */
export async function probeNodes(
  { cluster, nodes }: ClusterStatus,
  addresses: readonly string[],
  options: ProbeOptions,
): Promise<readonly ProbedNode[]> {
  const others = addresses.filter((address) => !nodes.some((node) => node.address === address));
  let indirect: Promise<readonly Probe[]> | undefined;
  const examine = async (node: ProbedNode['node']): Promise<ProbedNode> => {
    const direct = await probe(node.address, options);
    if (direct.type !== 'failed') return { node, probe: direct };
    const hasWrongName = direct.code === 'ERR_TLS_CERT_ALTNAME_INVALID';
    if (!node.reachable) return { node, probe: direct, hasWrongName };
    indirect ??= Promise.all(others.map((address) => probe(address, options)));
    const found = (await indirect).find(
      (it) => it.type === 'status' && it.status.id === node.id && it.status.clusterId === cluster,
    );
    return { node, probe: found ?? direct, addressFailure: direct.reason, hasWrongName };
  };
  return Promise.all(nodes.map(examine));
}

/**
 * Requests `/status` directly over HTTP at `address`. The client library is not used, because it
 * falls back to relaying through another node, which would hide a wrong address.
 */
export async function probe(address: string, options: ProbeOptions): Promise<Probe> {
  const { dialer, auth, timeoutMs, query = '' } = options;
  const tls = dialer?.optionsFor(address, undefined);
  const problem = auth && !tls && !options.allowsPlainText ? plainTextProblem(address) : undefined;
  if (problem !== undefined) return { type: 'failed', reason: problem, code: '' };
  const signal = AbortSignal.timeout(timeoutMs);
  const login =
    auth && ('token' in auth ? `:${auth.token.trim()}` : `${auth.user}:${auth.password}`);
  const sentMs = Date.now();
  try {
    const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
      const url = `${tls ? 'https' : 'http'}://${address}/status${query}`;
      const request = { ...tls, auth: login, signal, agent: false };
      (tls ? https : http).get(url, request, resolve).on('error', reject);
    });
    const roundTripMs = Date.now() - sentMs;
    const own = tls && peerCertificate(response.socket as TLSSocket);
    const validity = own && {
      fromMs: Date.parse(own.valid_from),
      expiryMs: Date.parse(own.valid_to),
    };
    const body = await text(response);
    const status = response.statusCode === 200 ? (JSON.parse(body) as StatusDocument) : undefined;
    if (status?.wallMs === undefined) {
      const refusal = response.statusCode === 401 ? 'no-login' : 'refused';
      const type = [200, 404].includes(response.statusCode ?? 0) ? 'no-status' : refusal;
      return {
        type: body.includes('monitor permission') ? 'denied' : type,
        reason: `HTTP ${response.statusCode}: ${body.trim().slice(0, 120)}`,
      };
    }
    const offsetMs = status.wallMs - (sentMs + roundTripMs / 2);
    return { type: 'status', status, offsetMs, roundTripMs, validity };
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    if (code === 'EPROTO' && dialer?.isOptional)
      return probe(address, { ...options, dialer: undefined });
    return {
      type: 'failed',
      reason: signal.aborted ? `no answer in ${timeoutMs} ms` : message || code,
      code,
    };
  }
}
