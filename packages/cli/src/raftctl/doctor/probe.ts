import * as http from 'node:http';
import * as https from 'node:https';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import type { ConnectOptions } from '@raftd/client';
import type { StatusDocument } from '@raftd/monitor';
import { peerCertificate, readCertificateSafely, type TlsDialer } from '@raftd/transport';

import type { Probe } from './checks.js';

export interface ProbeOptions {
  readonly dialer: TlsDialer | undefined;
  readonly auth: ConnectOptions['auth'];
  readonly timeoutMs: number;
}

/**
 * Requests `/status` directly over HTTP at `address`. The client library is not used, because it
 * falls back to relaying through another node, which would hide a wrong address.
 */
export async function probe(address: string, options: ProbeOptions): Promise<Probe> {
  const { dialer, auth, timeoutMs } = options;
  const tls = dialer?.optionsFor(address, undefined);
  const signal = AbortSignal.timeout(timeoutMs);
  const login =
    auth && ('token' in auth ? `:${auth.token.trim()}` : `${auth.user}:${auth.password}`);
  const sentMs = Date.now();
  try {
    const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
      const url = `${tls ? 'https' : 'http'}://${address}/status`;
      const request = { ...tls, auth: login, signal, agent: false };
      (tls ? https : http)
        .get(url, request, resolve)
        .on('socket', readCertificateSafely)
        .on('error', reject);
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
      const type = [200, 404].includes(response.statusCode ?? 0) ? 'no-status' : 'refused';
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
    };
  }
}
