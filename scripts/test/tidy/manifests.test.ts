import { expect, test } from 'vitest';
import { checkVersions } from '../../src/tidy/manifests.js';
import { messages } from './messages.js';

test.each([
  ['packages/raft', 'dependencies', { zod: '^4.6.7', ws: '~8.23.4', croner: '11.2.1' }, /^$/],
  ['packages/raft', 'dependencies', { zod: '4.6.7' }, /give a range/],
  ['packages/raft', 'dependencies', { zod: '*' }, /give a range/],
  ['packages/raft', 'dependencies', { croner: '^11.2.1' }, /one exact version/],
  ['packages/raft', 'devDependencies', { zod: '^4.6.7' }, /one exact version/],
  ['packages/raft', 'peerDependencies', { pg: '>=8' }, /^$/],
  ['sim', 'dependencies', { zod: '4.6.7' }, /^$/],
])('users get ranges, unless a pin has a reason: %s %s %j', (directory, list, versions, found) => {
  const files = {
    [`${directory}/package.json`]: JSON.stringify({ [list]: versions }),
    'docs/internals/undocumented.md': '- `croner` is pinned, because of a private field.',
  };
  expect(messages(checkVersions, files).join()).toMatch(found);
});
