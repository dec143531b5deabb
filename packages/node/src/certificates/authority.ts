// @peculiar/x509 needs this polyfill to be loaded first.
import 'reflect-metadata';

import { createPrivateKey, KeyObject, randomBytes, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import * as x509 from '@peculiar/x509';
import {
  BACKDATED_MS,
  CA_NAME,
  loadCertificates,
  NODE_UNIT,
  serialNumberAt,
} from '@raftd/transport';

/** A certificate and its private key, in PEM format. */
export interface KeyPair {
  readonly crt: string;
  readonly key: string;
}

/** The node or user for which a certificate is issued. */
export interface Subject {
  readonly name: string;
  /** The DNS names and IP addresses of a node. Undefined for a client certificate. */
  readonly hosts?: readonly string[];
}

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const DAY_MS = 24 * 3_600_000;
const CA_DAYS = 3_650;

/** RFC 5280 reserves this date for certificates that do not expire. */
const NEVER = new Date('9999-12-31T23:59:59Z');

/** What a CA is made for. That of a secret is valid whatever a clock says. */
type AuthorityUse = 'files' | 'first-secret' | 'next-secret';

export async function createAuthority(use: AuthorityUse): Promise<KeyPair> {
  const keys = await newKeys();
  // `caAgeMs` reads this date. Without it, a secret never lets empty nodes form a cluster.
  const made = use === 'first-secret' ? ` of ${new Date(Date.now()).toISOString()}` : '';
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    // The name has a random suffix, because two CAs are trusted during a rotation and their names
    // must differ.
    name: [{ CN: [`${CA_NAME} ${randomBytes(4).toString('hex')}${made}`] }],
    ...validity(use === 'files' ? CA_DAYS : Infinity),
    keys,
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return pairOf(certificate, keys);
}

/** A certificate authority with its private key, which issues node and client certificates. */
export class Authority {
  readonly #certificate: x509.X509Certificate;
  readonly #key: webcrypto.CryptoKey;

  private constructor(certificate: x509.X509Certificate, key: webcrypto.CryptoKey) {
    this.#certificate = certificate;
    this.#key = key;
  }

  /**
   * Loads a CA with an EC or RSA key. If `crt` holds several certificates, uses the one that
   * matches the key.
   */
  static async from({ crt, key }: KeyPair): Promise<Authority> {
    const parsed = createPrivateKey({ key, passphrase: '' });
    const own = loadCertificates({ ca: crt }).authorities.find((ca) => ca.checkPrivateKey(parsed));
    if (own === undefined) throw new Error('the key does not match the certificate');
    if (Date.parse(own.validTo) < Date.now()) throw new Error(`the CA expired on ${own.validTo}`);
    const jwk = parsed.export({ format: 'jwk' });
    const kind = jwk.kty === 'RSA' ? { name: 'RSASSA-PKCS1-v1_5' } : { namedCurve: jwk.crv ?? '' };
    const signer = await webcrypto.subtle.importKey('jwk', jwk, { ...ALGORITHM, ...kind }, false, [
      'sign',
    ]);
    return new Authority(new x509.X509Certificate(own.toString()), signer);
  }

  /** With `Infinity` days, it is valid whatever a clock says. */
  async issue({ name, hosts }: Subject, days: number): Promise<KeyPair> {
    const keys = await newKeys();
    const { serverAuth, clientAuth } = x509.ExtendedKeyUsage;
    const names = hosts?.map((value) => ({ type: isIP(value) ? 'ip' : 'dns', value }) as const);
    const issuerId = this.#certificate.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId;
    const nowMs = Date.now();
    const certificate = await x509.X509CertificateGenerator.create({
      serialNumber: serialNumberAt(nowMs),
      subject: [...(hosts ? [{ OU: [NODE_UNIT] }] : []), { CN: [name] }],
      issuer: this.#certificate.subjectName,
      ...validity(days, nowMs),
      publicKey: keys.publicKey,
      signingKey: this.#key,
      signingAlgorithm: { ...ALGORITHM, name: this.#key.algorithm.name },
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension(hosts ? [serverAuth, clientAuth] : [clientAuth]),
        ...(issuerId ? [new x509.AuthorityKeyIdentifierExtension(issuerId)] : []),
        ...(names ? [new x509.SubjectAlternativeNameExtension(names)] : []),
      ],
    });
    return pairOf(certificate, keys);
  }
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
}

function validity(days: number, now = Date.now()): { notBefore: Date; notAfter: Date } {
  if (days === Infinity) return { notBefore: new Date(0), notAfter: NEVER };
  return { notBefore: new Date(now - BACKDATED_MS), notAfter: new Date(now + days * DAY_MS) };
}

function pairOf(certificate: x509.X509Certificate, keys: webcrypto.CryptoKeyPair): KeyPair {
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' });
  return { crt: `${certificate.toString('pem')}\n`, key: key.toString() };
}
