import { CREDENTIAL_CHARS_MAX } from '@raftd/protocol';
import { invalidArgument, limitExceeded } from '../base/errors.js';

/** Each of `ca`, `cert` and `key` is PEM data or a path. Files are read for each new connection. */
export interface TlsOptions {
  /** The CAs to trust. Default: the public CAs that Node.js trusts. */
  readonly ca?: string | Uint8Array | undefined;
  /** A client certificate. Its common name is the user. */
  readonly cert?: string | Uint8Array | undefined;
  /** The private key of `cert`. */
  readonly key?: string | Uint8Array | undefined;
  /** The name that the nodes' certificates must have. Default: the host of each address. */
  readonly servername?: string | undefined;
  /** Uses plain text with nodes that have no TLS yet. Not secure: use it only for a migration. */
  readonly optional?: boolean | undefined;
}

/** The client's TLS files. A type of the transport here would make users need `@types/ws`. */
export interface Certificates {
  /** When the loaded certificate or its CA expires. Undefined if the client has neither. */
  validity(): { fromMs: number; expiryMs: number; isAuthority?: boolean } | undefined;
  /** Reads the files again. If they have become unusable, the previous ones stay in use. */
  reload(): void;
}

export type AuthOptions =
  { readonly token: string } | { readonly user: string; readonly password: string };

export interface SecurityOptions {
  /**
   * Encrypts all connections. Default: RAFTD_TLS_CA, RAFTD_TLS_CERT and RAFTD_TLS_KEY, or the
   * administrator's certificate in RAFTD_SECRET_FILE.
   */
  readonly tls?: TlsOptions | undefined;
  /**
   * The credentials. Default: RAFTD_API_TOKEN, or RAFTD_USER and RAFTD_PASSWORD, or the client
   * certificate.
   */
  readonly auth?: AuthOptions | undefined;
}

/** A file that holds a token or password, and the variable that names it. */
export interface SecretFile {
  readonly variable: string;
  readonly path: string;
}

/** The checked options of a client. They are also sent to its keep-alive thread. */
export interface Security extends SecurityOptions {
  /** Where the secret in `auth` came from, so that it can be read again. */
  readonly secretFile?: SecretFile | undefined;
  /** Set if the settings came from a URL. `path` is its file, if it has one. */
  readonly url?: { readonly path?: string | undefined; readonly namespace?: string | undefined };
  /** Set if `auth` would be sent in plain text, and the user has not allowed that. */
  readonly isLoopbackOnly?: boolean;
}

const TLS_FIELDS: readonly string[] = ['ca', 'cert', 'key', 'servername', 'optional'];

/**
 * Validates the TLS and login options. One `wss://` endpoint turns TLS on for all addresses,
 * including those that nodes advertise.
 */
export function checkSecurity(endpoints: string, options: SecurityOptions): SecurityOptions {
  const { auth, tls = /wss:\/\//i.test(endpoints) ? {} : undefined } = options;
  if (tls !== undefined) checkTls(endpoints, tls);
  if (auth === undefined) return { tls };
  const given = Object.entries(auth ?? {}).filter(([, value]) => value !== undefined);
  const fields = given
    .map(([field]) => field)
    .sort()
    .join();
  if (fields !== 'token' && fields !== 'password,user') {
    throw invalidArgument('auth', 'must be { token } or { user, password }');
  }
  for (const [field, value] of given) checkCredential(`auth.${field}`, value);
  const set = Object.fromEntries(given) as AuthOptions;
  return { tls, auth: 'token' in set ? { token: set.token.trim() } : set };
}

/** Validates a user name, password or token. The error never includes the value. */
export function checkCredential(field: string, value: unknown): void {
  if (typeof value !== 'string' || value === '')
    throw invalidArgument(field, 'must be a non-empty string');
  if (value.length > CREDENTIAL_CHARS_MAX) throw limitExceeded(field, CREDENTIAL_CHARS_MAX);
}

function checkTls(endpoints: string, tls: TlsOptions): void {
  const shape = `{ ${TLS_FIELDS.join(', ')} }`;
  if (typeof tls !== 'object' || tls === null) throw invalidArgument('tls', `must be ${shape}`);
  const unknown = Object.keys(tls).find(
    (field) => !TLS_FIELDS.includes(field) && Reflect.get(tls, field) !== undefined,
  );
  if (unknown !== undefined)
    throw invalidArgument(`tls.${unknown}`, `is not supported; use ${shape}`);
  if (tls.optional !== true && /ws:\/\//i.test(endpoints)) {
    throw invalidArgument('endpoints', 'must use wss:// instead of ws:// when TLS is configured');
  }
}
