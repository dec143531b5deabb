import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { startCluster } from '@raftd/scripts';

import { execute } from '../../src/execute.js';
import { PATIENT } from '../../src/index.js';
import { blocksOf } from '../../src/page.js';

export const CHARGED = /^charged batch-1 with token (\d+)\ncharged batch-2 with token \1\n$/;

/** Runs the README's program with the package `name`, against the project's own `raftd`. */
export async function runReadmeProgram(project: string, name = 'raftd'): Promise<string> {
  const readme = readFileSync(new URL('../../../README.md', import.meta.url), 'utf8');
  const [program] = blocksOf(readme, 'js');
  writeFileSync(join(project, 'leader.mjs'), program.replace("'raftd'", `'${name}'`));
  const bin = () => join(project, 'node_modules/.bin/raftd');
  await using cluster = await startCluster({ nodes: 1, flags: PATIENT, bin });
  const endpoints = `RAFTD_ENDPOINTS=${cluster.endpoints}`;
  return await execute(project, 'env', endpoints, process.execPath, 'leader.mjs');
}
