import type { Socket } from 'node:net';
import type { PeerCertificate, TLSSocket } from 'node:tls';
import { errorBody, type ErrorBody, type Remote } from '@raftd/protocol';
import { issuedMsOf } from './issue-time.js';
import { certificateProblem } from './problems.js';

/** The organizational unit that marks a node certificate. */
export const NODE_UNIT = 'raftd-node';

const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';

/** The certificate's common name (CN), or undefined if it has none or several. */
export function commonName({ subject }: Partial<PeerCertificate>): string | undefined {
  const name: unknown = subject?.CN;
  return typeof name === 'string' && name !== '' ? name : undefined;
}

/**
 * Whether the extended key usage includes `serverAuth`. A certificate without that extension counts
 * if it has a DNS name or an IP address as a subject alternative name.
 */
export function isServerCertificate(certificate: PeerCertificate): boolean {
  const namesHost = /(^|, )(DNS|IP Address):/.test(certificate.subjectaltname ?? '');
  return certificate.ext_key_usage?.includes(SERVER_AUTH) ?? namesHost;
}

/**
 * Decides whether a verified certificate belongs to a node or a user. A node's certificate must
 * allow the extended key usage `serverAuth`. Many tools add that to client certificates too, so it
 * must also have either the organizational unit `raftd-node` or a member's id as its common name.
 */
export function remoteOf(
  address: string,
  certificate: PeerCertificate | undefined,
  isMember: (id: string) => boolean,
): Remote {
  const name = certificate && commonName(certificate);
  if (certificate === undefined || name === undefined) return { address };
  const isMarked = [certificate.subject.OU].flat().includes(NODE_UNIT);
  const isNode = isServerCertificate(certificate) && (isMarked || isMember(name));
  if (isNode) return { address, node: name };
  return { address, user: name, issuedMs: issuedMsOf(certificate) };
}

export function isEncrypted(socket: Socket): socket is TLSSocket {
  return 'encrypted' in socket;
}

const presented = new WeakMap<TLSSocket, PeerCertificate | undefined>();

/**
 * The certificate that the other side presented, valid or not. Call it after the handshake. The
 * result is cached, because a node's port does not allow a second handshake.
 */
export function peerCertificate(socket: TLSSocket): PeerCertificate | undefined {
  if (!presented.has(socket)) {
    const fields = socket.getPeerCertificate() as PeerCertificate | null;
    presented.set(socket, fields?.raw === undefined ? undefined : fields);
  }
  return presented.get(socket);
}

/** The other side's certificate, if it presented one that the CA has signed. */
export function verifiedCertificate(socket: Socket): PeerCertificate | undefined {
  return isEncrypted(socket) && socket.authorized ? peerCertificate(socket) : undefined;
}

/** The error for a certificate that was presented but is not valid. */
export function certificateRefusal(socket: Socket): ErrorBody | undefined {
  if (!isEncrypted(socket) || socket.authorized) return undefined;
  const certificate = peerCertificate(socket);
  if (certificate === undefined) return undefined;
  const reason = String(socket.authorizationError);
  const name = (commonName(certificate) ?? '').slice(0, 64);
  const message = `the node rejected the certificate of "${name}": ${certificateProblem(reason)}`;
  return errorBody('TLS_FAILED', message, { reason, name });
}
