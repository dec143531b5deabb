import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import {
  CertificateError,
  commonName,
  type HandshakeFailure,
  isServerCertificate,
  type LoadedCertificates,
  trialHandshake,
} from '@raftd/transport';

const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';

/** What OpenSSL's verification errors mean for a node's certificate. */
const CAUSES: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: 'is signed by a CA that has expired',
  CERT_NOT_YET_VALID: 'is signed by a CA that is not valid yet',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'is self-signed, not signed by a CA in --tls-ca',
  SELF_SIGNED_CERT_IN_CHAIN: 'is not signed by a CA in --tls-ca',
  CERT_SIGNATURE_FAILURE:
    'is not signed by a CA in --tls-ca: a CA there has the same name, but another key',
  INVALID_CA: 'is signed by a certificate that is not a CA (basicConstraints, keyCertSign)',
  INVALID_PURPOSE:
    'may not be used for both server and client authentication; check the key usages of the ' +
    'certificate and of its CAs, and that these have CA:TRUE',
  PATH_LENGTH_EXCEEDED: 'has more intermediate CAs than one of its CAs allows (pathlen)',
  UNSPECIFIED:
    'breaks a rule of its chain, such as a name constraint, a critical extension or a minimum ' +
    'key size; `openssl verify` names the rule',
};

/**
 * Proves that two nodes with files like these can connect, with a TLS handshake in memory.
 *
 * @throws {CertificateError} with the cause, if they cannot.
 */
export async function proveCertificates(loaded: LoadedCertificates, id: string): Promise<void> {
  const [own] = loaded.chain;
  if (own === undefined) return;
  const failure = await trialHandshake(loaded, loaded, id);
  const problem = validityProblem(own) ?? identityProblem(own, id);
  if (problem !== undefined) throw new CertificateError('cert', problem);
  if (failure !== undefined) throw explain(failure, own, loaded);
}

/** Whether a node with one set of files and a node with the other accept each other. */
export async function areCompatible(
  one: LoadedCertificates,
  other: LoadedCertificates,
  id: string,
): Promise<boolean> {
  return (
    ((await trialHandshake(one, other, id)) ?? (await trialHandshake(other, one, id))) === undefined
  );
}

/** Whether a client that dials `host` accepts the name in the node's certificate. */
export function namesHost({ chain: [own] }: LoadedCertificates, host: string): boolean {
  if (own === undefined) return false;
  if (isIP(host) !== 0) return own.checkIP(host) !== undefined;
  return checkServerIdentity(host, own.toLegacyObject()) === undefined;
}

function validityProblem({ validFrom, validTo }: X509Certificate): string | undefined {
  if (Date.parse(validTo) < Date.now()) return `expired on ${validTo}`;
  return Date.parse(validFrom) > Date.now() ? `is not valid before ${validFrom}` : undefined;
}

function identityProblem(own: X509Certificate, id: string): string | undefined {
  const fields = own.toLegacyObject();
  const name = commonName(fields);
  if (name !== id) return `has the common name "${name ?? ''}", but must name this node, ${id}`;
  if (isServerCertificate(fields) && fields.ext_key_usage?.includes(CLIENT_AUTH) !== false)
    return undefined;
  return 'is not a node certificate: it needs the extended key usages serverAuth and clientAuth';
}

function explain(
  { code }: HandshakeFailure,
  own: X509Certificate,
  { chain, authorities }: LoadedCertificates,
): CertificateError {
  if (!code.startsWith('UNABLE_TO_')) {
    const cause = CAUSES[code] ?? 'fails a TLS handshake with itself; check its key type and usage';
    return new CertificateError('cert', `${cause} (${code})`);
  }
  // Follow the signatures upwards, to name the CA that is missing.
  const unused = new Set([...authorities, ...chain.slice(1)]);
  let top = own;
  for (let issuer = issuerOf(top, unused); issuer; issuer = issuerOf(top, unused)) {
    unused.delete(issuer);
    top = issuer;
  }
  const missing = `"${(top.issuer ?? '').replaceAll('\n', ', ')}"`;
  if (top !== own && top.subject === top.issuer)
    return new CertificateError('cert', `${CAUSES['INVALID_CA']} (${code})`);
  if (authorities.some((ca) => ca.raw.equals(top.raw))) {
    const problem = `has no root CA, only an intermediate; add its issuer, ${missing}`;
    return new CertificateError('ca', problem);
  }
  const advice = `add its issuer, ${missing}, there or, if an intermediate, after the certificate`;
  return new CertificateError('cert', `is not signed by a CA in --tls-ca; ${advice}`);
}

function issuerOf(
  certificate: X509Certificate,
  candidates: ReadonlySet<X509Certificate>,
): X509Certificate | undefined {
  return [...candidates].find((ca) => certificate.verify(ca.publicKey));
}
