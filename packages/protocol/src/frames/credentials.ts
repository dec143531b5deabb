import { natural, optional, row, text } from '../wire/fields.js';

/** An API token, or a user and a password. If both are given, the token is tried first. */
export interface Credentials {
  readonly token?: string | undefined;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
}

/** What the transport knows about the other side of a connection. */
export interface Remote {
  /** The IP address. */
  readonly address: string;
  /** The name in a verified client certificate. */
  readonly user?: string | undefined;
  /** When that certificate was issued, in Unix milliseconds, or `IRREVOCABLE`. */
  readonly issuedMs?: number | undefined;
  /** The node id in a verified node certificate. */
  readonly node?: string | undefined;
}

/** The `issuedMs` of a login that works whenever its user exists. */
export const IRREVOCABLE: number = Number.MAX_SAFE_INTEGER;

/** The feature level from which every member can decode `issuedMs`. */
export const ISSUE_TIMES_FROM_LEVEL = 11;

export const CREDENTIAL_CHARS_MAX = 1024;

const TOKEN = /^raftd_([0-9a-f]{32})_([0-9a-f]{64})$/;

/** Builds an API token. `id` is public and identifies the token. Only a hash of `key` is stored. */
export function formatApiToken(id: string, key: string): string {
  return `raftd_${id}_${key}`;
}

export function parseApiToken(token: string): { id: string; key: string } | undefined {
  const [, id, key] = TOKEN.exec(token) ?? [];
  return id === undefined || key === undefined ? undefined : { id, key };
}

export function packCredentials({ token, user, password }: Credentials): readonly unknown[] {
  return [token, user, password];
}

export function readCredentials(value: unknown): Credentials {
  const [token, user, password] = readTexts(value, ['token', 'user', 'password']);
  return { token, user, password };
}

export function packRemote({ address, user, node, issuedMs }: Remote): readonly unknown[] {
  return [address, user, node, ...(issuedMs === undefined ? [] : [issuedMs])];
}

export function readRemote(value: unknown): Remote {
  const hasTime = Array.isArray(value) && value.length === 4;
  const texts = hasTime ? value.slice(0, 3) : value;
  const [address = '', user, node] = readTexts(texts, ['address', 'user', 'node']);
  return { address, user, node, ...(hasTime && { issuedMs: natural(value[3], 'issuedMs') }) };
}

function readTexts(value: unknown, names: readonly string[]): readonly (string | undefined)[] {
  const fields = row(value, 'client-hello', names.length);
  return names.map((name, at) =>
    optional(fields[at], (one) => text(one, name, CREDENTIAL_CHARS_MAX)),
  );
}
