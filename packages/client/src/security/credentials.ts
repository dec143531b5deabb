import { statSync } from 'node:fs';
import { type Credentials, errorBody, type ErrorBody, type Reply } from '@raftd/protocol';
import type { Dial, Logger } from '../base/ports.js';
import { readSecretFile } from './environment.js';
import { type AuthOptions, checkCredential, type SecretFile } from './options.js';

const REPLACED = errorBody('UNAVAILABLE', 'the credentials have changed; connecting again');

/**
 * Sends credentials in each handshake. After a password login, it also sends the token that the
 * node issued, so that reconnects avoid password hashing and its rate limit.
 *
 * `read` returns the current credentials, and the same object until they change. If a node rejects
 * credentials that have since been replaced, the connection is reported as lost instead. The client
 * then connects again and repeats its requests, as after any other failure.
 */
export function withCredentials(dial: Dial, read: () => Credentials): Dial {
  const issued = new WeakMap<Credentials, string>();
  return ({ address, hello, handlers }) => {
    const given = read();
    const token = issued.get(given);
    let isReplaced = false;
    const replaceIf = (isRejected: boolean): boolean => {
      if (!isReplaced && isRejected && read() !== given) {
        isReplaced = true;
        wire.close();
      }
      return isReplaced;
    };
    const wire = dial({
      address,
      hello: { ...hello, credentials: token === undefined ? given : { ...given, token } },
      handlers: {
        onWelcome: ({ token, ...welcome }) => {
          if (token !== undefined) issued.set(given, token);
          handlers.onWelcome(welcome);
        },
        onReplies: (replies) => {
          if (!replaceIf(replies.some(isRejectedReply))) handlers.onReplies(replies);
        },
        onEvents: (frame) => {
          if (!isReplaced) handlers.onEvents(frame);
        },
        onWatchEnded: (frame) => {
          if (!replaceIf(isRejection(frame.error))) handlers.onWatchEnded(frame);
        },
        onClose: (error) => handlers.onClose(replaceIf(isRejection(error)) ? REPLACED : error),
      },
    });
    return wire;
  };
}

function isRejection({ code }: Pick<ErrorBody, 'code'>): boolean {
  return code === 'UNAUTHENTICATED';
}

function isRejectedReply({ body }: Reply): boolean {
  if (body.type === 'error') return isRejection(body.error);
  return 'result' in body && body.result.type === 'refused' && isRejection(body.result.refusal);
}

/**
 * Returns a function that reads the token or password from its file again. It returns the same
 * object until the secret changes. While the file is unusable, the previous secret stays in use.
 */
export function credentialsReader(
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
