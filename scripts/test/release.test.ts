import { expect, test } from 'vitest';
import { withVersion } from '../src/release/version.js';

// NEW marks a version that must change.
test.each([
  ['sim/package.json', '{\n  "version": "NEW",\n  "dependencies": {\n    "a": "2.3.1"'],
  ['src/wire/versions.ts', "export const RELEASE = 'NEW';\n// Before 2.3.1"],
  ['helm/Chart.yaml', 'version: NEW\nappVersion: NEW'],
  ['kubernetes/raftd.yaml', 'image: example.com/raftd:NEW'],
  ['README.md', 'npm install ./raftd-NEW.tgz ./raftd-client-NEW.tgz ./raftd-2.3.10.tgz'],
  ['docs/operations/upgrading.md', '### To 2.3.1\nversion ok n1 NEW, n2 NEW'],
  ['docs/benchmarks.md', 'Measured with raftd 2.3.1'],
  ['CHANGELOG.md', '## 2.3.1\nraftd-2.3.1.tgz is smaller.'],
  ['test/src/releases.ts', "LAST_RELEASE = '2.3.1'"],
])('a release changes the current version, and no statement about an old one: %s', (path, text) => {
  const changed = withVersion(path, text.replaceAll('NEW', '2.3.1'), '2.3.1', '3.0.0');
  expect(changed).toBe(text.replaceAll('NEW', '3.0.0'));
});
