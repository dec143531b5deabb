import { statSync } from 'node:fs';
import type { Logger } from '../ports.js';
import { readSecretFile } from './environment.js';
import { type AuthOptions, checkCredential, type SecretFile } from './options.js';

/**
 * Returns a function that reads the token or password from its file again. It returns the same
 * object until the secret changes. While the file is unusable, the previous secret stays in use.
 */
export function rereading(
  first: AuthOptions,
  file: SecretFile | undefined,
  log: Logger,
): () => AuthOptions {
  let auth = first;
  return () => {
    if (file === undefined) return auth;
    try {
      // Reading a pipe again would block.
      if (!statSync(file.path).isFile()) return auth;
      const text = readSecretFile(file.variable, file.path);
      const secret = 'token' in auth ? text.trim() : text;
      checkCredential(file.variable, secret);
      if (secret !== ('token' in auth ? auth.token : auth.password))
        auth = 'token' in auth ? { token: secret } : { ...auth, password: secret };
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      log.warn(
        {
          event: 'credentials_reload_failed',
          reason: code === 'INVALID_ARGUMENT' ? message : code,
        },
        `could not read ${file.variable} again; keeping the previous secret`,
      );
    }
    return auth;
  };
}
