import { createHash, createHmac, randomBytes, scrypt } from 'node:crypto';
import type { Hashes } from '@raftd/protocol';

/** The scrypt parameters, which use 16 MiB per hash. Changing them invalidates stored passwords. */
const SCRYPT = { N: 2 ** 14, r: 8, p: 5 };
const KEY_BYTES = 32;

let processKey: Buffer | undefined;

/** SHA-256, HMAC-SHA-256 and scrypt. */
export const hashes: Hashes = {
  digest: (key) => createHash('sha256').update(key).digest('hex'),
  fingerprint(text) {
    processKey ??= randomBytes(KEY_BYTES);
    return createHmac('sha256', processKey).update(text).digest('hex');
  },
  derive(password, salt, done) {
    scrypt(password.normalize('NFC'), salt, KEY_BYTES, SCRYPT, (error, key) => {
      done(error === null ? key.toString('hex') : undefined);
    });
  },
};
