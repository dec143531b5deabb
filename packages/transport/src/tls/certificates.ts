import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext, type SecureContext } from 'node:tls';

/** PEM data, or the path of a PEM file. */
export type PemSource = string | Uint8Array;

type Field = 'ca' | 'cert' | 'key';

export type TlsSources = { readonly [F in Field]?: PemSource | undefined };
export type Pems = { readonly [F in Field]?: string };

export interface LoadedCertificates {
  readonly pems: Pems;
  readonly context: SecureContext;
  /** This side's certificate, followed by any intermediate CAs. */
  readonly chain: readonly X509Certificate[];
  readonly authorities: readonly X509Certificate[];
}

/** An invalid CA, certificate or key. The caller prefixes the message with the option's name. */
export class CertificateError extends Error {
  override readonly name: string = 'CertificateError';
  readonly field: Field;

  constructor(field: Field, message: string) {
    super(message);
    this.field = field;
  }
}

/** @throws {CertificateError} */
export function readPems({ ca, cert, key }: TlsSources): Pems {
  return {
    ...(ca !== undefined && { ca: readPem('ca', ca) }),
    ...(cert !== undefined && { cert: readPem('cert', cert) }),
    ...(key !== undefined && { key: readPem('key', key) }),
  };
}

export function isSamePems(one: Pems, other: Pems): boolean {
  return one.ca === other.ca && one.cert === other.cert && one.key === other.key;
}

/** @throws {CertificateError} if a file is malformed, or the key is not that of the certificate. */
export function loadCertificates(pems: Pems): LoadedCertificates {
  const { ca, cert, key } = pems;
  const authorities = ca === undefined ? [] : parseCertificates('ca', ca);
  const chain = cert === undefined ? [] : parseCertificates('cert', cert);
  const [own] = chain;
  if (own !== undefined) {
    if (key === undefined) throw new CertificateError('key', 'is required with a certificate');
    const parsed = attempt('key', 'is not an unencrypted private key in PEM format', () =>
      createPrivateKey({ key, passphrase: '' }),
    );
    if (!own.checkPrivateKey(parsed))
      throw new CertificateError('key', 'does not match the certificate');
  } else if (key !== undefined) throw new CertificateError('cert', 'is required with a key');
  const context = attempt('cert', 'cannot be used', () => createSecureContext(pems));
  return { pems, context, chain, authorities };
}

function readPem(field: Field, source: PemSource): string {
  // Use `TextDecoder`, because it drops a leading byte order mark.
  if (source instanceof Uint8Array) return new TextDecoder().decode(source);
  if (typeof source !== 'string') throw new CertificateError(field, 'must be PEM data or a path');
  if (source.includes('-----BEGIN ')) return source;
  // If `key` has no dot, it may be the private key itself and not a file name, so keep it out of
  // the error.
  const from = field === 'key' && !source.includes('.') ? '' : ` from ${source}`;
  return readPem(
    field,
    attempt(field, `cannot be read${from}`, () => readFileSync(source)),
  );
}

function parseCertificates(field: Field, pem: string): readonly X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]*(-----END CERTIFICATE-----)?/g);
  if (blocks === null) throw new CertificateError(field, 'contains no certificate in PEM format');
  return attempt(field, 'contains a damaged certificate', () =>
    blocks.map((block) => new X509Certificate(block)),
  );
}

function attempt<T>(field: Field, problem: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new CertificateError(field, `${problem} (${(error as NodeJS.ErrnoException).code})`);
  }
}
