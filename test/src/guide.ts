import { cpSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { stepsOf } from './page.js';
import { Terminal } from './terminal.js';

/** A code block whose introduction ends with "as `NAME`:". */
const FILE = / as `([\w./[\]-]+)`:\n\n```\w+\n(.*?)^```$/gms;
const NPM_SETTINGS = ['audit=false', 'fund=false', 'prefer-offline=true', 'update-notifier=false'];
/** The pages start a node in a second terminal. */
const NODE = /^(node_modules\/\.bin\/)?raftd /;

/** Creates an empty npm project beside a tarball, with a copy of it, and returns its directory. */
export function projectWith(tarball: string): string {
  const project = mkdtempSync(join(dirname(tarball), 'app-'));
  cpSync(tarball, join(project, basename(tarball)));
  writeFileSync(join(project, 'package.json'), '{}');
  writeFileSync(join(project, '.npmrc'), NPM_SETTINGS.join('\n'));
  return project;
}

/** The names and contents of the files that a page tells its reader to save. */
export function filesOf(page: string): ReadonlyMap<string, string> {
  return new Map([...page.matchAll(FILE)].map(([, name = '', text = '']) => [name, text]));
}

/**
 * Saves the files of a how-to page in `directory`, and runs its commands there, after `prelude`.
 * Rejects unless each ends and prints as the page shows.
 */
export async function followGuide(page: string, directory: string, prelude: string): Promise<void> {
  if (page.includes('```sh')) throw new Error('the page has commands outside a console block');
  for (const [name, text] of filesOf(page)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  const first = new Terminal(directory, prelude);
  let second: Terminal | undefined;
  try {
    for (const { command, output } of stepsOf(page)) {
      if (NODE.test(command)) {
        second ??= new Terminal(directory, prelude);
        await second.type(`${command} &`, output);
      } else await first.type(command, output);
    }
    await first.exit();
  } finally {
    await Promise.all([first.kill(), second?.kill()]);
  }
}

/** The pages in docs/ whose commands guide-programs.test.ts runs. */
export const PROGRAM_GUIDES: readonly string[] = [
  ...['tutorial', 'failed-ticks', 'locks', 'accounts', 'jobs', 'elections', 'shards', 'keys'],
  ...['checkpoints', 'tracing', 'testing', 'from-cron', 'outbox', 'tenants'],
].map((name) => `guides/${name}`);
