// Hides secrets in text that is stored in the cluster, where operators and backups can read it.

import { unescape } from 'node:querystring';
import { environmentOfProcess } from '../process/own-process.js';

const HIDDEN = '***';

/** Far more than is stored. A search of a longer text could block the event loop. */
export const SEARCHED_CHARS: number = 16 * 1024;

/** The password of `SCHEME://USER:PASSWORD@`. A port and a path are not one, even before an `@`. */
const URL_PASSWORD = /(?<=:\/\/[^\s:/["']{0,256}:)(?!\d+[/?,])[^\s"'`]{1,1024}(?=@)/g;
/** A long user name in an HTTP URL is usually a token. */
const URL_TOKEN = /(?<=https?:\/\/)[\w.~%-]{16,1024}(?=(:[^\s/@]*)?@)/g;
const URL_PARAMETER = /(?<=[?&;][\w-]{0,32}(password|pwd|secret|token|api_?key)=)[^\s&;'"]+/gi;

/** The names of secret variables, each with the length below which a value is no secret. */
const SECRET_NAMES: readonly (readonly [name: RegExp, charsMin: number])[] = [
  [/(PASS(WORD|WD|PHRASE)?|_PWD?|SECRET|TOKEN)S?\d*$/i, 4],
  [/KEY(S|_BASE)?\d*$/i, 8],
];

/** `raftctl` tells a command about its grant in the first two. The last may be a path. */
const NOT_SECRET = /^RAFTD_(TOKEN=|IDEMPOTENCY_KEY=|TLS_KEY=(?!.*-----BEGIN ))|=(true|false)$/is;

/**
 * Returns the first `SEARCHED_CHARS` of the text, without the passwords in URLs, and without the
 * values of the variables whose names suggest a secret.
 */
export function withoutSecrets(text: string): string {
  const secrets = Object.entries(environmentOfProcess())
    // Tests replace `process.env` with objects that have other values than strings.
    .flatMap(([name, value]) => secretsIn(name, String(value ?? '').trim()))
    .flatMap((secret) => [secret, encodeURIComponent(secret), JSON.stringify(secret).slice(1, -1)])
    // One secret may contain another.
    .sort((one, other) => other.length - one.length);
  return [...secrets, URL_PASSWORD, URL_TOKEN, URL_PARAMETER].reduce<string>(
    (rest, secret) => rest.replaceAll(secret, HIDDEN),
    text.slice(0, SEARCHED_CHARS),
  );
}

function secretsIn(name: string, value: string): readonly string[] {
  if (NOT_SECRET.test(`${name}=${value}`)) return [];
  if (SECRET_NAMES.some(([pattern, charsMin]) => pattern.test(name) && value.length >= charsMin))
    return [value];
  const passwords = value.match(URL_PASSWORD) ?? [];
  return passwords.flatMap((it) => [it, unescape(it)]).filter(({ length }) => length >= 4);
}
