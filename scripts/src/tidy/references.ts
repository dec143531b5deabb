import { posix } from 'node:path';
import type { Finding, Tree, Workspace } from './tree.js';

/**
 * Each tsconfig.json refers to every workspace that it depends on, also indirectly, and that of the
 * root to all. `tsc -b` checks a project again only if one that it refers to directly has changed.
 */
export function checkReferences(tree: Tree): readonly Finding[] {
  return [tree.root, ...tree.workspaces].flatMap((workspace) => {
    const path = posix.join(workspace.directory, 'tsconfig.json');
    const text = tree.files.find((file) => file.path === path)?.text;
    if (text === undefined) return [];
    const { references = [] } = JSON.parse(text) as { references?: { path: string }[] };
    const listed = references.map((it) => posix.join(workspace.directory, it.path));
    return (workspace === tree.root ? tree.workspaces : allDependenciesOf(tree, workspace))
      .filter(({ directory }) => !listed.includes(directory))
      .map(({ directory }) => ({
        path,
        line: 1,
        message: `add a reference to ${posix.relative(workspace.directory, directory)}`,
      }));
  });
}

function allDependenciesOf(tree: Tree, workspace: Workspace): readonly Workspace[] {
  const found = new Set([workspace]);
  for (const { manifest } of found) {
    const names = { ...manifest.dependencies, ...manifest.devDependencies };
    for (const other of tree.workspaces) if ((other.manifest.name ?? '') in names) found.add(other);
  }
  return [...found].slice(1);
}
