// Node.js 24.16.0 ends with a segmentation fault when it converts a certificate to an object, if
// the key is on a curve without a NIST name. Read certificates only through this module.

import { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { type Certificate, type PeerCertificate, TLSSocket } from 'node:tls';
import { sessionCertificate } from './session-certificate.js';

/** The key types and curves that every version converts. */
const CONVERTIBLE: ReadonlySet<unknown> = new Set(['rsa', 'prime256v1', 'secp384r1', 'secp521r1']);

const lastRead = new WeakMap<TLSSocket, PeerCertificate>();

/** Like `toLegacyObject()`. For other keys than those above, it omits the key and `infoAccess`. */
export function certificateFields(certificate: X509Certificate): PeerCertificate {
  const key = certificate.publicKey;
  if (CONVERTIBLE.has(key.asymmetricKeyDetails?.namedCurve ?? key.asymmetricKeyType))
    return certificate.toLegacyObject();
  const { subjectAltName, keyUsage } = certificate;
  return {
    subject: parseName(certificate.subject),
    issuer: parseName(certificate.issuer),
    ...(subjectAltName !== undefined && { subjectaltname: subjectAltName }),
    ...(keyUsage !== undefined && { ext_key_usage: keyUsage }),
    valid_from: certificate.validFrom,
    valid_to: certificate.validTo,
    ca: certificate.ca,
    serialNumber: certificate.serialNumber,
    fingerprint: certificate.fingerprint,
    fingerprint256: certificate.fingerprint256,
    fingerprint512: certificate.fingerprint512,
    raw: certificate.raw,
  };
}

/**
 * Parses a name as `X509Certificate` prints it: attributes are separated by a newline or ` + `, and
 * values are escaped as in RFC 2253. A repeated attribute becomes an array.
 */
function parseName(printed: string | undefined): Certificate {
  const name = Object.create(null) as Record<string, string | string[]>;
  for (const attribute of printed?.split(/\n| \+ /) ?? []) {
    const type = attribute.slice(0, attribute.indexOf('='));
    const value = attribute
      .slice(type.length + 1)
      .replace(/\\([0-9A-F]{2}|.)/g, (_, escaped: string) =>
        escaped.length === 1 ? escaped : String.fromCharCode(Number.parseInt(escaped, 16)),
      );
    const before = name[type];
    if (Array.isArray(before)) before.push(value);
    else name[type] = before === undefined ? value : [before, value];
  }
  return name;
}

/**
 * The certificate that the other side presented, whether it is valid or not. It is taken from the
 * session, because `getPeerX509Certificate()` leaks the memory of the chain that a caller sends.
 */
export function peerCertificate(socket: TLSSocket): PeerCertificate | undefined {
  const raw = sessionCertificate(socket.getSession());
  if (raw === undefined) {
    // There is no certificate, or this runtime does not have OpenSSL's sessions.
    const fields = TLSSocket.prototype.getPeerCertificate.call(socket) as PeerCertificate | null;
    return fields?.raw === undefined ? undefined : fields;
  }
  // A renegotiation can change the certificate.
  if (!lastRead.get(socket)?.raw.equals(raw))
    lastRead.set(socket, certificateFields(new X509Certificate(raw)));
  return lastRead.get(socket);
}

/**
 * Call this on an outbound socket before its handshake ends. Node.js then converts the server's
 * whole chain for `checkServerIdentity`, with the method that this replaces.
 */
export function readCertificateSafely(socket: Socket): void {
  if (socket instanceof TLSSocket)
    Object.assign(socket, { getPeerCertificate: () => peerCertificate(socket) ?? {} });
}
