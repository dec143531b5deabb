import { basename, dirname } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { requireProgram } from '../src/require-program.js';

const context = {
  skip(reason: string): never {
    throw new Error(`skipped: ${reason}`);
  },
};

const NODE = basename(process.execPath);

beforeEach(() => void vi.stubEnv('PATH', dirname(process.execPath)));
afterEach(() => vi.unstubAllEnvs());

test('returns the path of a program that works', () => {
  expect(requireProgram(context, NODE, ['--version'])).toBe(process.execPath);
});

test.each([
  ['no-such-program', undefined, 'no-such-program is not installed'],
  [NODE, ['-e', 'process.exit(1)'], `${NODE} -e process.exit(1) failed: `],
])('an unusable %s skips the test locally and fails it in CI', (name, probe, reason) => {
  vi.stubEnv('CI', '');
  expect(() => requireProgram(context, name, probe)).toThrow(`skipped: ${reason}`);
  vi.stubEnv('CI', 'true');
  expect(() => requireProgram(context, name, probe)).toThrow(`${reason}; CI must not skip`);
});
