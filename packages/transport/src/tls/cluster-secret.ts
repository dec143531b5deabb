// The file from `raftctl cert secret` has the administrator's certificate and key, and then the
// CA's. In that order, it is also a valid certificate file, key file and CA file of a TLS client.
// Further CAs may follow, as in another secret. They are only trusted.

import { createPrivateKey, type X509Certificate } from 'node:crypto';
import { statSync } from 'node:fs';
import { platform } from 'node:os';
import { CertificateError, loadCertificates, privateKeysIn, readPems } from './certificates.js';

const NOT_A_SECRET = 'is not a file from "raftctl cert secret"';

export interface ClusterSecret {
  /** The certificate and key of the CA that issues certificates. */
  readonly issuer: { readonly crt: string; readonly key: string };
  /** The certificates of all CAs. */
  readonly trusted: string;
  /** The ids of all CAs, starting with the issuer's. Each stands for its secret. */
  readonly ids: readonly string[];
}

/** Returns the text of a secret, given as a path or as that text. @throws {CertificateError} */
export function readClusterSecret(source: string): string {
  // As a key, the source stays out of error messages.
  return readPems({ key: source }).key ?? '';
}

/** @throws {CertificateError} */
export function parseClusterSecret(text: string): ClusterSecret {
  const [, key] = privateKeysIn(text);
  if (key === undefined) throw new CertificateError('key', NOT_A_SECRET);
  const cas = loadCertificates({ ca: text, cert: text, key: text }).chain.filter(({ ca }) => ca);
  const [issuer] = cas;
  if (issuer === undefined || !hasKey(issuer, key)) throw new CertificateError('key', NOT_A_SECRET);
  return { issuer: { crt: issuer.toString(), key }, trusted: cas.join(''), ids: cas.map(caIdOf) };
}

/** The start of a CA's SHA-256 fingerprint. */
export function caIdOf({ fingerprint256 }: X509Certificate): string {
  return fingerprint256.replaceAll(':', '').slice(0, 8).toLowerCase();
}

/** Whether the source is a file that every user of this machine may read. */
export function isReadableByAll(source: string): boolean {
  try {
    // Windows has no such mode.
    return platform() !== 'win32' && (statSync(source).mode & 0o004) !== 0;
  } catch {
    return false;
  }
}

function hasKey(certificate: X509Certificate, key: string): boolean {
  try {
    return certificate.checkPrivateKey(createPrivateKey({ key, passphrase: '' }));
  } catch {
    return false;
  }
}
