import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { execute } from './execute.js';
import { patternOf, stepsOf } from './page.js';

/** A code block whose introduction ends with "as `NAME`:". */
const FILE = / as `([\w.]+)`:\n\n```\w+\n(.*?)^```$/gms;
const NPM_SETTINGS = ['audit=false', 'fund=false', 'prefer-offline=true', 'update-notifier=false'];
const END = '--- end of command ---\n';

export interface Outcome {
  readonly command: string;
  /** What the page shows as the output. The line `...` stands for any lines. */
  readonly expected: RegExp;
  readonly output: string;
}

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

/** Like `patternOf`, but a token or a UTC time stands for any other. */
function linePattern(line: string): string {
  if (line === '...') return '(.*\\n)*';
  const general = patternOf(line)
    .replace(/\d{12,}/g, '\\d+')
    .replace(/[\d-]{10}T[\d:]{8}\\\.\d{3}Z/g, '[\\d-]{10}T[\\d:.]{12}Z');
  return `${general}\\n`;
}

/**
 * Saves the files of a how-to page in `directory`, and runs its commands there in one shell, after
 * `prelude`. Rejects if a command fails.
 */
export async function followGuide(
  page: string,
  directory: string,
  prelude: string,
): Promise<readonly Outcome[]> {
  if (page.includes('```sh')) throw new Error('the page has commands outside a console block');
  for (const [name, text] of filesOf(page)) writeFileSync(join(directory, name), text);
  const steps = stepsOf(page);
  const script = [
    // Let no background job outlive the shell, and end a loop that would wait forever.
    "set -e; exec 2>&1; trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT",
    'sleep() { ((SECONDS < 280)) || { tail ./*.log ./*.err; exit 1; }; command sleep 0.2; }',
    prelude,
    ...steps.map(({ command }) => `${command}\necho ${END}`),
  ];
  writeFileSync(join(directory, 'guide.sh'), script.join('\n'));
  const outputs = (await execute(directory, 'bash', 'guide.sh')).split(END);
  return steps.map(({ command, output }, index) => ({
    command,
    expected: new RegExp(`^${output.map(linePattern).join('')}$`),
    output: outputs[index] ?? 'the command did not run',
  }));
}

/** The pages in docs/ whose commands guide-programs.test.ts runs. */
export const PROGRAM_GUIDES: readonly string[] = [
  ...[
    'guides/keep-alive-thread',
    'guides/locks',
    'guides/accounts',
    'guides/jobs',
    'guides/client',
    'guides/elections',
    'guides/semaphores',
    'guides/barriers',
  ],
  ...[
    'guides/groups',
    'guides/shards',
    'guides/checkpoints',
    'guides/keys',
    'guides/tracing',
    'guides/fencing',
    'guides/testing',
  ],
  ...['guides/from-redlock', 'guides/from-advisory-locks'],
];
