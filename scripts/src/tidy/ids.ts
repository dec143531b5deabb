import type { Finding, Tree } from './tree.js';

const FAULT_PAGE = 'docs/internals/known-faults.md';
const FAULT = /\b[RK]-\d{3}\b/g;
const INVARIANT_PAGE = 'docs/internals/invariants.md';
const INVARIANT = /\b[SLIC][1-9]\d?\b/g;

/** Every fault or invariant id in the code has a list item, `- ID: …`, on its page. */
export function checkIds(tree: Tree): readonly Finding[] {
  return [
    ...undefinedIds(tree, FAULT_PAGE, FAULT),
    ...undefinedIds(tree, INVARIANT_PAGE, INVARIANT),
  ];
}

/** Every known fault is cited by the test file that it is listed under. */
export function checkFaultTests(tree: Tree): readonly Finding[] {
  let name: string | undefined;
  return linesOf(tree, FAULT_PAGE).flatMap((line, index) => {
    if (line.startsWith('## ')) name = /`(.+)`/.exec(line)?.[1];
    if (name === undefined) return [];
    const file = tree.files.find(({ path }) => path === name || path === `packages/${name}`);
    return definedIn(line)
      .filter((id) => !file?.text.includes(id))
      .map((id) => ({ path: FAULT_PAGE, line: index + 1, message: `no test of ${id} in ${name}` }));
  });
}

function undefinedIds(tree: Tree, page: string, pattern: RegExp): readonly Finding[] {
  const defined = new Set(linesOf(tree, page).flatMap(definedIn));
  return tree.sources.flatMap(({ path, lines }) =>
    lines.flatMap((line, index) =>
      [...line.matchAll(pattern)]
        .filter(([id]) => !defined.has(id))
        .map(([id]) => ({ path, line: index + 1, message: `define ${id} in ${page}` })),
    ),
  );
}

function definedIn(line: string): readonly string[] {
  return /^- ([^:]+):/.exec(line)?.[1]?.split(', ') ?? [];
}

function linesOf(tree: Tree, page: string): readonly string[] {
  return tree.files.find(({ path }) => path === page)?.lines ?? [];
}
