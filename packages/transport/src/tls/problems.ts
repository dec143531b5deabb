import { errorBody, type ErrorBody } from '@raftd/protocol';

/** The HTTP header in the response to an unencrypted request on a port that requires TLS. */
export const TLS_REQUIRED_HEADER = 'raftd-tls-required';

/** The advice for a certificate that no trusted CA has signed. */
export const CHECK_CA = 'check --tls-ca, or whether the secret was replaced';

const UNTRUSTED = `it is not signed by a trusted CA; ${CHECK_CA}`;

const ADD_NAME = 'A node with a secret gets further names from --http-hosts';

const PROBLEMS: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: 'it has expired, or its CA has',
  CERT_NOT_YET_VALID: 'it is not valid yet; check the clocks',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'it is self-signed; use one that the CA has signed',
  INVALID_PURPOSE: 'its extended key usage lacks the required serverAuth or clientAuth',
  SELF_SIGNED_CERT_IN_CHAIN: UNTRUSTED,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNTRUSTED,
  CERT_SIGNATURE_FAILURE: UNTRUSTED,
};

/** Explains an OpenSSL verification code. An unknown code is returned as it is. */
export function certificateProblem(code: string): string {
  return PROBLEMS[code] ?? code;
}

/** Whether an OpenSSL verification code says that no trusted CA has signed the certificate. */
export function isUntrusted(code: unknown): boolean {
  return PROBLEMS[String(code)] === UNTRUSTED;
}

/** Whether the other side answered a TLS handshake in plain text. */
export function isPlainAnswer({ message }: Error): boolean {
  return /wrong version number|packet length too long/.test(message);
}

/** Explains a failed dial, if TLS is the cause. */
export function tlsError(failure: NodeJS.ErrnoException, address: string): ErrorBody | undefined {
  const { code: reason = '' } = failure;
  if (isPlainAnswer(failure)) {
    const message = `${address} does not use TLS; give it --secret-file, or connect without TLS`;
    return errorBody('TLS_FAILED', message, { address, reason: 'NOT_TLS' });
  }
  const isWrongName = reason === 'ERR_TLS_CERT_ALTNAME_INVALID';
  const problem = isWrongName
    ? `it has the wrong name. ${failure.message}. ${ADD_NAME}`
    : PROBLEMS[reason];
  if (problem === undefined) return undefined;
  const message = `rejected the certificate of ${address}: ${problem}`;
  return errorBody('TLS_FAILED', message, { address, reason });
}

/** The error for an unencrypted connection to a node that requires TLS. */
export function tlsRequired(address: string): ErrorBody {
  const message = `${address} requires TLS; set RAFTD_TLS_CA, or RAFTD_SECRET_FILE as admin`;
  return errorBody('TLS_FAILED', message, { address, reason: 'TLS_REQUIRED' });
}
