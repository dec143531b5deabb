import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { execute } from './execute.js';
import { patternOf, stepsOf } from './page.js';

/** A code block whose introduction ends with "as `NAME`:". */
const FILE = / as `([\w.]+)`:\n\n```\w+\n(.*?)^```$/gms;
const END = '--- end of command ---\n';

export interface Outcome {
  readonly command: string;
  /** What the page shows as the output. The line `...` stands for any lines. */
  readonly expected: RegExp;
  readonly output: string;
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
  for (const [, name = '', text = ''] of page.matchAll(FILE)) {
    writeFileSync(join(directory, name), text);
  }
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
  const linePattern = (line: string): string =>
    line === '...' ? '(.*\\n)*' : `${patternOf(line)}\\n`;
  return steps.map(({ command, output }, index) => ({
    command,
    expected: new RegExp(`^${output.map(linePattern).join('')}$`),
    output: outputs[index] ?? 'the command did not run',
  }));
}
