import type { Rule } from '../../src/tidy/tree.js';
import { treeOf } from '../../src/tidy/tree.js';

const MANIFESTS = Object.fromEntries(
  ['raft', 'protocol', 'server', 'cli'].map((name) => [
    `packages/${name}/package.json`,
    JSON.stringify({ name: `@raftd/${name}` }),
  ]),
);

/** Runs a rule on the given files and returns each finding as `path:line message`. */
export function messages(rule: Rule, files: Readonly<Record<string, string>>): readonly string[] {
  const findings = rule(treeOf({ ...MANIFESTS, ...files }));
  return findings.map(({ path, line, message }) => `${path}:${line} ${message}`);
}
