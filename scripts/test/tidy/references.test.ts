import { expect, test } from 'vitest';
import { checkReferences } from '../../src/tidy/references.js';
import { messages } from './messages.js';

const manifest = (name: string, dependency: string) =>
  JSON.stringify({
    name: `@raftd/${name}`,
    dependencies: { [`@raftd/${dependency}`]: 'workspace:*' },
  });
const project = (paths: string[]) =>
  JSON.stringify({ references: paths.map((path) => ({ path })) });

test.each([
  [['../protocol', '../raft'], []],
  [['../protocol'], ['packages/server/tsconfig.json:1 add a reference to ../raft']],
  [['../raft'], ['packages/server/tsconfig.json:1 add a reference to ../protocol']],
])('a project needs its direct and indirect dependencies: %j', (paths, expected) => {
  const files = {
    'packages/protocol/package.json': manifest('protocol', 'raft'),
    'packages/server/package.json': manifest('server', 'protocol'),
    'packages/server/tsconfig.json': project(paths),
  };
  expect(messages(checkReferences, files)).toEqual(expected);
});

test('the root refers to every workspace', () => {
  const root = project(['./packages/raft', 'packages/protocol', './packages/server']);
  expect(messages(checkReferences, { 'tsconfig.json': root })).toEqual([
    'tsconfig.json:1 add a reference to packages/cli',
  ]);
});
