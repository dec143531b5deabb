import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContext } from 'node:tls';
import { readAtMost } from '../read-at-most.js';

/** Several times the size of a system's bundle of public CAs. */
export const PEM_BYTES_MAX: number = 2 * 1024 * 1024;

/** A certificate, with any of the labels that OpenSSL accepts, and its first or last line. */
const CERTIFICATE = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]*-----END \1-----/g;
const BOUNDARY = /-----(BEGIN|END) (TRUSTED |X509 )?CERTIFICATE-----/g;
const PRIVATE_KEY = /-----BEGIN ((?:[A-Z0-9]+ )?PRIVATE KEY)-----[^-]*-----END \1-----/g;

/** PEM data, or the path of a PEM file. */
export type PemSource = string | Uint8Array;

type Field = 'ca' | 'cert' | 'key';

/** The CA, certificate and private key, each as PEM data or a path. */
export type TlsSources = { readonly [F in Field]?: PemSource | undefined };
/** The CA, certificate and private key as PEM text. */
export type Pems = { readonly [F in Field]?: string };

export interface LoadedCertificates {
  /** The files as they were read. */
  readonly pems: Pems;
  /** Exactly the certificates and the key that were checked. Give only these to OpenSSL. */
  readonly normalized: Pems;
  readonly context: SecureContext;
  /** This side's certificate, followed by any intermediate CAs. */
  readonly chain: readonly X509Certificate[];
  /** The trusted CAs, from `ca`. */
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
  const ca = pems.ca === undefined ? undefined : parseCertificates('ca', pems.ca);
  const cert = pems.cert === undefined ? undefined : parseCertificates('cert', pems.cert);
  const key = pems.key === undefined ? undefined : privateKeyIn(pems.key);
  const chain = cert?.certificates ?? [];
  const [own] = chain;
  if (own !== undefined) {
    if (key === undefined) throw new CertificateError('key', 'is required with a certificate');
    const parsed = attempt(
      'key',
      `is not an unencrypted private key in PEM format${hintFor(key)}`,
      () => createPrivateKey({ key, passphrase: '' }),
    );
    const matches = (one: X509Certificate): boolean =>
      attempt('cert', 'has an unusable public key', () => one.checkPrivateKey(parsed));
    if (!matches(own)) {
      throw chain.some(matches)
        ? new CertificateError('cert', 'must start with the certificate of the key, before any CA')
        : new CertificateError('key', 'does not match the certificate');
    }
  } else if (key !== undefined) throw new CertificateError('cert', 'is required with a key');
  const normalized = {
    ...(ca && { ca: ca.text }),
    ...(cert && { cert: cert.text }),
    ...(key !== undefined && { key }),
  };
  const context = attempt('cert', 'cannot be used', () => createSecureContext(normalized));
  return { pems, normalized, context, chain, authorities: ca?.certificates ?? [] };
}

/** The first private key in the text. Bun and Deno read none that has other text around it. */
export function privateKeyIn(pem: string): string {
  return privateKeysIn(pem)[0] ?? pem;
}

export function privateKeysIn(pem: string): readonly string[] {
  return (pem.match(PRIVATE_KEY) ?? []).map((block) => `${block}\n`);
}

function readPem(field: Field, source: PemSource): string {
  const hasLength = source instanceof Uint8Array || typeof source === 'string';
  if (hasLength && source.length > PEM_BYTES_MAX) throw tooLarge(field);
  // Use `TextDecoder`, because it drops a leading byte order mark.
  if (source instanceof Uint8Array) return new TextDecoder().decode(source);
  if (typeof source !== 'string') throw new CertificateError(field, 'must be PEM data or a path');
  // A variable that must be one line, as in `docker --env-file`, has `\n` for each line break.
  if (source.includes('-----BEGIN ')) return source.replace(/(\\r)?\\n/g, '\n');
  // If `key` has no dot, it may be the private key itself and not a file name, so keep it out of
  // the error.
  const from = field === 'key' && !source.includes('.') ? '' : ` from ${source}`;
  const bytes = attempt(field, `cannot be read${from}`, () => readAtMost(source, PEM_BYTES_MAX));
  if (bytes === undefined) throw tooLarge(field);
  return readPem(field, bytes);
}

function tooLarge(field: Field): CertificateError {
  return new CertificateError(field, `must be at most ${PEM_BYTES_MAX} bytes`);
}

function parseCertificates(
  field: Field,
  pem: string,
): { readonly text: string; readonly certificates: readonly X509Certificate[] } {
  // OpenSSL stops without an error at a block that it cannot read, so check each one alone.
  const blocks = (pem.match(CERTIFICATE) ?? []).map((block) => `${block}\n`);
  if ((pem.match(BOUNDARY) ?? []).length !== 2 * blocks.length)
    throw new CertificateError(field, 'contains a damaged certificate (incomplete, or not Base64)');
  if (blocks.length === 0)
    throw new CertificateError(field, `contains no certificate in PEM format${hintFor(pem)}`);
  const certificates = blocks.map((block) =>
    attempt(
      field,
      `contains a damaged certificate${hintFor(block)}`,
      () => new X509Certificate(block),
    ),
  );
  return { text: blocks.join(''), certificates };
}

/** The likely reason why OpenSSL cannot read the text, with its remedy. Empty if none is known. */
function hintFor(pem: string): string {
  if (pem.includes('\0')) return '; save it as UTF-8 text, not as UTF-16 or DER';
  const isMisplaced = /[^\n\uFEFF]-----(BEGIN|END) |-----\r?\n\r?\n/.test(pem);
  return isMisplaced ? '; it is indented or joined, or has blank lines: restore its lines' : '';
}

/** Runs `action`, and turns any exception into a `CertificateError` that states `problem`. */
function attempt<T>(field: Field, problem: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new CertificateError(field, `${problem} (${(error as NodeJS.ErrnoException).code})`);
  }
}
