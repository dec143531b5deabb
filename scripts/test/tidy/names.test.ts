import { expect, test } from 'vitest';
import { checkNames } from '../../src/tidy/names.js';
import { messages } from './messages.js';

test.each([
  'packages/raft/src/utils.ts',
  'packages/raft/src/util/a.ts',
  'sim/src/common.ts',
  'test/helpers/a.ts',
  'docs/helper.md',
])('a generic name is rejected: %s', (path) => {
  expect(messages(checkNames, { [path]: '' })).toEqual([
    `${path}:1 generic name: name the file after its purpose`,
  ]);
});

test.each(['packages/raft/src/raftLog.ts', 'packages/raft/src/Raft.ts', 'sim/src/a_b.ts'])(
  'a name that is not kebab-case is rejected: %s',
  (path) => {
    expect(messages(checkNames, { [path]: '' })).toEqual([`${path}:1 file names are kebab-case`]);
  },
);

test.each(['packages/raft/src/raft-log.ts', 'a/raft-log.test.ts', 'vitest.config.ts', 'README.md'])(
  'a specific name is accepted: %s',
  (path) => {
    expect(messages(checkNames, { [path]: '' })).toEqual([]);
  },
);
