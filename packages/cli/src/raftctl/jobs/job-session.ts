import { type JobHandle, RaftdError } from '@raftd/client';
import { toTimeMs } from '@raftd/client/internal';
import { InvalidArgumentError } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import type { Output } from '../output/output.js';
import { printable } from '../output/printable.js';
import { type GlobalOptions, withSession } from '../session/session.js';

export interface RequestOptions {
  readonly reason?: string;
}

export const REASON = [
  '--reason <TEXT>',
  'text to record in the history and the audit log',
] as const;

export function time(text: string): number {
  try {
    return toTimeMs('time', text);
  } catch {
    throw new InvalidArgumentError('Expected a time with an offset, such as 2026-01-31T03:00:00Z.');
  }
}

export function withJob(
  name: string,
  globals: GlobalOptions,
  use: (handle: JobHandle, output: Output) => Promise<void>,
): Promise<void> {
  return withSession(globals, ({ client, output }) =>
    use(client.job(name), output).catch((error: unknown) => {
      if (error instanceof RaftdError && error.details['missing'] === true) notFound(name);
      throw error;
    }),
  );
}

export function notFound(name: string): never {
  throw new ExitError(EXIT.notFound, `job '${name}' does not exist`);
}

export function warn(text: string): void {
  process.stderr.write(`raftctl: warning: ${printable(text)}\n`);
}
