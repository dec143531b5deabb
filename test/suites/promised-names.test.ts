import { expect, test } from 'vitest';
import { PromisedNames, removalsSince } from '../src/promised-names.js';

const CHANGELOG = `# Changelog

## Unreleased

- \`RAFTD_MENTIONED\` is gone.

| \`RAFTD_ELSEWHERE\` | This table lists no removals. |

### Removed

| Name | What to do |
| --- | --- |
| \`RAFTD_LISTED\`, \`raftctl job advance\` | Use \`RAFTD_NEW\`. |
| \`RAFTD_NO_STEP\` | |

## 1.2.0

### Removed

| \`RAFTD_EARLIER\` | Unset it. |
`;

test('only a new removal with its step counts as listed', () => {
  expect(removalsSince('1.2.0', CHANGELOG)).toEqual(['RAFTD_LISTED', 'raftctl job advance']);
});

test('a name is missed only if the manual showed it and the changelog does not list it', () => {
  const manual = '`raftctl job advance --dry-run`, `raftctl job skip`, `job_failing`, `RAFTD_KEPT`';
  const promised = new PromisedNames(manual, ['raftctl job advance']);
  const missed = ['raftctl job skip', 'raftctl job skip --dry-run', 'gauge raftd_job_failing'];
  const allowed = ['raftctl job advance --dry-run', 'variable RAFTD_INTERNAL', 'raftctl job --dry'];
  const kept = ['variable RAFTD_KEPT'];
  expect(promised.broken([...missed, ...allowed, ...kept], kept)).toEqual(missed);
});
