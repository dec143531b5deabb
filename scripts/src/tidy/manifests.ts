import type { Finding, Manifest, Tree, Workspace } from './tree.js';

const EXACT = /^((npm:[\w@/.-]+@)?\d+\.\d+\.\d+(-[\w.]+)?|workspace:\*)$/;
/** ws parses what arrives from the network, so users must be able to install its fixes. */
const WS_PATCHES = /^ws ~\d+\.\d+\.\d+$/;

/** Versions are exact. Only peer dependencies and the patch version of ws may be ranges. */
export function checkVersions(tree: Tree): readonly Finding[] {
  return [tree.root, ...tree.workspaces].flatMap(({ directory, manifest }) =>
    dependenciesOf(manifest).flatMap(([name, version]) => {
      if (EXACT.test(version) || WS_PATCHES.test(`${name} ${version}`)) return [];
      const path = directory === '.' ? 'package.json' : `${directory}/package.json`;
      const message = `${name} ${version}: give one exact version, as 1.2.3, or workspace:*`;
      return [{ path, line: lineOf(tree, path, `"${name}"`), message }];
    }),
  );
}

/** Every workspace has a README. */
export function checkReadmes(tree: Tree): readonly Finding[] {
  return tree.workspaces
    .filter((workspace) => !hasReadme(tree, workspace))
    .map((workspace) => ({
      path: `${workspace.directory}/README.md`,
      line: 1,
      message: 'every workspace needs a README',
    }));
}

function hasReadme(tree: Tree, { directory }: Workspace): boolean {
  return tree.files.some((file) => file.path === `${directory}/README.md`);
}

function dependenciesOf(manifest: Manifest): readonly (readonly [string, string])[] {
  return Object.entries({ ...manifest.dependencies, ...manifest.devDependencies });
}

function lineOf(tree: Tree, path: string, text: string): number {
  const file = tree.files.find((candidate) => candidate.path === path);
  return (file?.lines.findIndex((line) => line.includes(text)) ?? 0) + 1;
}
