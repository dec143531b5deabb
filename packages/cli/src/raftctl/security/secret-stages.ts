// A secret is replaced in three stages, so that nodes with the files of two successive stages
// always accept each other. The file itself shows its stage:
//
// - `single`: one secret.
// - `trusted`: the old secret, `NEXT` and the new secret.
// - `used`: the new secret, `PREVIOUS` and the CA's certificate of the old one.

import { parseClusterSecret } from '@raftd/transport';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

export type Stage = 'single' | 'trusted' | 'used';

const NEXT = '# The next secret:';
const PREVIOUS = '# The previous secret:';

export function stageOf(text: string): Stage {
  if (text.includes(NEXT)) return 'trusted';
  return text.includes(PREVIOUS) ? 'used' : 'single';
}

/** The text of the stage that follows. */
export async function nextStage(text: string, newSecret: () => Promise<string>): Promise<string> {
  const [old = '', next] = text.split(NEXT).map((part) => `${part.trim()}\n`);
  if (next !== undefined) return `${next}${PREVIOUS}\n${parseClusterSecret(old).trusted}`;
  const [own = ''] = old.split(PREVIOUS);
  if (parseClusterSecret(own).ids.length > 1) {
    const message =
      'the file has several secrets or CAs, and does not show what they are for; keep only the ' +
      'secret that "raftctl secret status" shows in use on all nodes, and install that first';
    throw new ExitError(EXIT.usage, message);
  }
  return own === old ? `${old}${NEXT}\n${await newSecret()}` : own;
}
