// A change of timing can make a plan miss its situation, so only `npm run soak -- checkers` runs
// this. Record such a plan again, or delete it.

import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { withPatch } from '../../src/mutants/patch.js';
import { RECORDED_STORMS } from '../support/recorded-storms.js';

const PROGRAM = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));

test.for(RECORDED_STORMS)('$name fails with its mutant', async ({ path, mutant, checker }) => {
  const { status, stdout, stderr } = await withPatch(mutant, ({ execArgv, env }) =>
    spawnSync(process.execPath, [...execArgv, PROGRAM, 'replay', path], { env, encoding: 'utf8' }),
  );
  expect(status).not.toBe(0);
  expect(stdout + stderr).toContain(`checker ${checker}`);
});
