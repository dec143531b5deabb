import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const MAIN = fileURLToPath(new URL('../dist/versions/main.js', import.meta.url));

test.each([
  ['20.20.0', [], 'run this job with Node.js 24'],
  ['22.12.0', ['runtimes', 'newest'], 'run this job with Node.js 24'],
  ['20.20.0', ['node', 'runtimes', 'typo'], 'the parts are'],
  ['24.0.0', ['oldest', 'newest', 'typo'], 'the parts are'],
])('on Node.js %s, the parts %j are refused before any starts: %s', (version, parts, message) => {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const args = ['--import', `data:text/javascript,${pretend}`, MAIN, ...parts];
  // Without a PATH, a part that does start cannot install anything.
  const run = spawnSync(process.execPath, args, { encoding: 'utf8', env: { PATH: '' } });
  expect(run.stderr).toContain(`Error: ${message}`);
  expect(run.stdout).toBe('');
  expect(run.status).toBe(1);
});
