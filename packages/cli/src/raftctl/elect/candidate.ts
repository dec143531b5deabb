import { randomBytes } from 'node:crypto';
import { hostname } from 'node:os';

/** The default name is unique for each process, also on the same host. */
export function candidateName(chosen: string | undefined): string {
  return chosen ?? `${hostname()}:${process.pid}:${randomBytes(4).toString('hex')}`;
}
