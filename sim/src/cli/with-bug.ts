import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Mutant } from '../mutants/bug.js';
import { CATALOGUE } from '../mutants/catalogue/catalogue.js';
import { isUnplantable, withPatch } from '../mutants/patch.js';
import { BUG_VARIABLE } from './dependencies.js';
import { UsageError } from './exit-codes.js';

const MAIN = fileURLToPath(new URL('./main.js', import.meta.url));

/** Returns the mutant with this id. Throws a `UsageError` if there is none. */
export function bugNamed(id: string): Mutant {
  const bug = CATALOGUE.find((candidate) => candidate.id === id);
  if (bug !== undefined) return bug;
  const ids = CATALOGUE.map((known) => known.id).join(' ');
  throw new UsageError('UNKNOWN_NAME', `--bug ${id}: expected one of ${ids}`);
}

/** Reruns this program in a child process with a mutant loaded. Resolves to its exit code. */
export async function runWithBug(id: string, args: readonly string[]): Promise<number> {
  try {
    return await withPatch(bugNamed(id), ({ execArgv, env }) => {
      const { status } = spawnSync(process.execPath, [...execArgv, MAIN, ...withoutBug(args)], {
        env: { ...env, [BUG_VARIABLE]: id },
        stdio: 'inherit',
      });
      return status ?? 1;
    });
  } catch (error) {
    if (!isUnplantable(error)) throw error;
    throw new UsageError('BUG_NOT_PLANTED', `${id}: ${error.message}`);
  }
}

/** Removes `--bug ID`, which only the parent process handles. */
function withoutBug(args: readonly string[]): readonly string[] {
  const at = args.indexOf('--bug');
  if (at === -1) return args.filter((arg) => !arg.startsWith('--bug='));
  return [...args.slice(0, at), ...args.slice(at + 2)];
}
