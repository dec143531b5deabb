import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { isDeploymentFile, relocate } from '../src/build/assemble-package.js';
import { derivedFields } from '../src/build/manifests.js';

const fencing = {
  name: '@raftd/fencing',
  version: '1.0.0',
  exports: { './postgres': { types: './dist/pg.d.ts', default: './dist/pg.js' } },
  dependencies: { '@raftd/raft': 'workspace:*', level: '10.0.0' },
  peerDependencies: { level: '>=10', pg: '>=8' },
};
const packages = new Map([['fencing', fencing]]);

test('subpaths, dependencies and optional peers follow from the workspace manifests', () => {
  const types = './dist/fencing/dist/pg.d.ts';
  const module = './dist/fencing/dist/pg.js';
  const require = {
    types: './dist/commonjs/fencing/postgres.d.cts',
    module,
    'module-sync': module,
    default: './dist/commonjs/fencing/postgres.cjs',
  };
  expect(derivedFields(packages)).toEqual({
    exports: {
      './fencing/postgres': { require, default: { types, default: module } },
      './package.json': './package.json',
    },
    typesVersions: { '*': { 'fencing/postgres': [types] } },
    dependencies: { level: '10.0.0' },
    peerDependencies: { pg: '>=8' },
    peerDependenciesMeta: { pg: { optional: true } },
  });
});

test('two versions of one dependency are refused', () => {
  const other = { ...fencing, dependencies: { level: '9.0.0' } };
  expect(() => derivedFields(new Map([...packages, ['other', other]]))).toThrow('level 9.0.0');
});

test('workspace imports become relative paths, comments stay, and unknown names fail', () => {
  const moved = (text: string) => relocate(text, 'cli/dist/a.js', packages);
  for (const form of [`export { a } from 'X';`, `import 'X';`, `let a: import("X").A;`]) {
    expect(moved(form.replace('X', '@raftd/fencing/postgres'))).toBe(
      form.replace('X', '../../fencing/dist/pg.js'),
    );
  }
  expect(moved(` * import '@raftd/none';`)).toBe(` * import '@raftd/none';`);
  expect(() => moved(`import '@raftd/none';`)).toThrow('cannot resolve @raftd/none');
});

test('the code cache is reused, and ignored if it is stale, truncated or unwritable', () => {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-cache-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const loader = fileURLToPath(new URL('../../packages/cli/bin/run-cached.js', import.meta.url));
  const bundle = join(directory, 'a.cjs');
  const cache = `${bundle}.cache`;
  const args = ['-e', 'require(process.argv[1])(process.argv[2])', loader, bundle];
  const run = () => execFileSync(process.execPath, args, { encoding: 'utf8' });

  writeFileSync(bundle, `process.stdout.write('one')`);
  expect(run()).toBe('one');
  const { ino, size } = statSync(cache);
  expect(run()).toBe('one');
  expect(statSync(cache).ino).toBe(ino);
  writeFileSync(bundle, `process.stdout.write('two')`);
  expect(run()).toBe('two');
  truncateSync(cache, size - 50);
  expect(run()).toBe('two');
  rmSync(cache);
  mkdirSync(cache);
  expect(run()).toBe('two');
  expect(readdirSync(directory)).toEqual(['a.cjs', 'a.cjs.cache']);
});

test("the package leaves out what the Docker page's commands create", () => {
  const created = ['raftd.secret', 'raftd.secret.crt', 'node.secret', 'billing.url', 'backups'];
  const files = [...created, 'compose.yaml'].filter((it) => isDeploymentFile(`docker/${it}`));
  expect(files).toEqual(['compose.yaml']);
});
