import { randomBytes } from 'node:crypto';
import { hostname } from 'node:os';

/** Returns the chosen candidate name, or a default that is unique to this process. */
export function candidateName(chosen: string | undefined): string {
  return chosen ?? `${hostname()}:${process.pid}:${randomBytes(4).toString('hex')}`;
}
