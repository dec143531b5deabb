import { type JobHandle, RaftdError } from '@raftd/client';
import { nameTakenText, toWhen } from '@raftd/jobs';
import { InvalidArgumentError } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import type { Output } from '../output/output.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { notice } from '../output/notice.js';

export interface RequestOptions {
  readonly reason?: string;
}

/** The flag and the help text of `--reason`, as arguments for Commander's `option`. */
export const REASON = [
  '--reason <TEXT>',
  'text to record in the history and the audit log',
] as const;

/**
 * Validates a time, but returns the text, because the meaning of a date depends on the job's zone.
 */
export function time(text: string): string {
  try {
    toWhen('time', text);
    return text;
  } catch {
    throw new InvalidArgumentError(
      'Expected a time with an offset, such as 2026-01-31T03:00:00Z, or a date as YYYY-MM-DD.',
    );
  }
}

/** Connects and calls `use` with the job's handle. An unknown job gives `EXIT.notFound`. */
export function withJob(
  name: string,
  globals: GlobalOptions,
  use: (handle: JobHandle, output: Output) => Promise<void>,
): Promise<void> {
  return withSession(globals, ({ client, output }) =>
    use(client.job(name), output).catch(async (error: unknown) => {
      const isMissing = error instanceof RaftdError && error.details['missing'] === true;
      if (!isMissing && !(error instanceof NoJob)) throw error;
      const election = await client
        .election(name)
        .show()
        .catch(() => undefined);
      const leader = election?.leader?.candidate;
      const why = leader === undefined ? '' : `; ${nameTakenText(leader)}`;
      throw new ExitError(EXIT.notFound, `job '${name}' does not exist${why}`);
    }),
  );
}

class NoJob extends Error {}

/** Throws the error for an unknown job. For use inside `withJob`. */
export function notFound(): never {
  throw new NoJob();
}

export function warn(text: string): void {
  notice(`warning: ${text}`);
}
