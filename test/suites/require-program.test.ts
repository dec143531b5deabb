import { afterEach, expect, test, vi } from 'vitest';
import { requireProgram } from '../src/require-program.js';

const context = {
  skip(reason: string): never {
    throw new Error(`skipped: ${reason}`);
  },
};

afterEach(() => vi.unstubAllEnvs());

test('returns the path of a program that works', () => {
  expect(requireProgram(context, 'sh', ['-c', 'true'])).toMatch(/^\/.*\/sh$/);
});

test.each([
  ['no-such-program', undefined, 'no-such-program is not installed'],
  ['sh', ['-c', 'false'], 'sh -c false failed: '],
])('an unusable %s skips the test locally and fails it in CI', (name, probe, reason) => {
  vi.stubEnv('CI', '');
  expect(() => requireProgram(context, name, probe)).toThrow(`skipped: ${reason}`);
  vi.stubEnv('CI', 'true');
  expect(() => requireProgram(context, name, probe)).toThrow(`${reason}; CI must not skip`);
});
