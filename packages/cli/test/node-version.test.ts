import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { startNode } from '@raftd/node';
import { expect, test } from 'vitest';
import manifest from '../package.json' with { type: 'json' };

function runAs(version: string, program: string) {
  const bin = fileURLToPath(new URL(`../bin/${program}.js`, import.meta.url));
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const args = ['--import', `data:text/javascript,${pretend}`, bin, '--version'];
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

const OLDEST = manifest.engines.node.slice(2);

test.each(['raftd', 'raftctl'])('%s runs only on the releases in `engines`', (program) => {
  for (const version of ['24.16.0', '26.9.0', '26.12.0']) {
    expect(runAs(version, program)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(`needs Node.js ${OLDEST} or later, but .* is ${version}; upg`),
    });
  }
  for (const version of [OLDEST, '26.100.0'])
    expect(runAs(version, program)).toMatchObject({ status: 0, stderr: '' });
});

test('startNode refuses an earlier release too', async () => {
  const own = Object.getOwnPropertyDescriptor(process.versions, 'node');
  Object.defineProperty(process.versions, 'node', { value: '26.12.0' });
  const started = startNode({});
  Object.defineProperty(process.versions, 'node', own);
  await expect(started).rejects.toThrow(`needs Node.js ${OLDEST} or later`);
});
