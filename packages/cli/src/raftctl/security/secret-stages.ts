// A secret is replaced in three stages, so that nodes with the files of two successive stages
// always accept each other. The file itself shows its stage:
//
// - `single`: one secret.
// - `trusted`: the old secret, `NEXT` and the new secret.
// - `used`: the new secret, and the CA's certificate of the old one.

import { parseClusterSecret } from '@raftd/transport';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

export type Stage = 'single' | 'trusted' | 'used';

const NEXT = '# The next secret:';

export function stageOf(text: string): Stage {
  if (text.includes(NEXT)) return 'trusted';
  return parseClusterSecret(text).ids.length === 1 ? 'single' : 'used';
}

/** The text of the stage that follows. */
export async function nextStage(text: string, newSecret: () => Promise<string>): Promise<string> {
  const [old = '', next] = text.split(NEXT).map((part) => `${part.trim()}\n`);
  if (next !== undefined) return next + parseClusterSecret(old).trusted;
  const [first = '', others = ''] = splitAfterSecret(old);
  if (others.includes('PRIVATE KEY')) {
    const message =
      'the file has several secrets, and does not show which is the new one; keep only the one ' +
      'that "raftctl secret status" shows in use on all nodes, and install that first';
    throw new ExitError(EXIT.usage, message);
  }
  return stageOf(text) === 'used' ? first : `${old}${NEXT}\n${await newSecret()}`;
}

/** A secret ends with its second key. */
function splitAfterSecret(text: string): readonly string[] {
  const [login, issuer, ...others] = text.split(/(?<=-----END PRIVATE KEY-----\r?\n)/);
  return [`${login}${issuer}`, others.join('')];
}
