// Hides secrets in text that is stored in the cluster, where operators and backups can read it.

import { environmentOfProcess } from './own-process.js';

const HIDDEN = '***';

/** The password of `SCHEME://USER:PASSWORD@`. A port and a path are not one, even before an `@`. */
const IN_AUTHORITY = /(?<=:\/\/[^\s:/]{0,256}:)(?!\d+[/?])\S{1,1024}(?=@)/g;
const IN_QUERY = /(?<=[?&;][\w-]{0,32}(password|pwd|secret|token)=)[^\s&;'"]+/gi;

const SECRET_NAME = /(PASS(WORD|WD|PHRASE)?|SECRET|TOKEN|KEY|CREDENTIALS?|.PWD)(_|$)/i;

/** These have such a name, but hold a path, or what `raftctl` tells a command about its grant. */
const OTHER_NAME = /_(FILE|PATH|DIR)$|^(OLDPWD|RAFTD_(TOKEN|IDEMPOTENCY_KEY))$/i;

/** A shorter value, or a switch, would also match much text that is no secret. */
const SECRET_VALUE = /^(?!(true|false)$).{4}/is;

/** Hides the passwords in URLs, and the values of the variables whose names suggest a secret. */
export function withoutSecrets(text: string): string {
  const secrets = Object.entries(environmentOfProcess())
    .flatMap(([name, value = '']) => secretsIn(name, value.trim()))
    .filter((secret) => SECRET_VALUE.test(secret))
    .flatMap((secret) => [secret, encodeURIComponent(secret)])
    // One secret may contain another.
    .sort((one, other) => other.length - one.length);
  return secrets
    .reduce((rest, secret) => rest.replaceAll(secret, HIDDEN), text)
    .replace(IN_AUTHORITY, HIDDEN)
    .replace(IN_QUERY, HIDDEN);
}

function secretsIn(name: string, value: string): readonly string[] {
  // This variable has either the key or its path.
  if (name === 'RAFTD_TLS_KEY' && !value.includes('-----BEGIN ')) return [];
  if (SECRET_NAME.test(name) && !OTHER_NAME.test(name)) return [value];
  return value.match(IN_AUTHORITY) ?? [];
}
