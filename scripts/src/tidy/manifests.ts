import type { Finding, Manifest, Tree, Workspace } from './tree.js';

const EXACT = /^((npm:[\w@/.-]+@)?\d+\.\d+\.\d+(-[\w.]+)?|workspace:\*)$/;
const RANGE = /^([~^]\d+\.\d+\.\d+|workspace:\*)$/;
const PINS = 'docs/internals/undocumented.md';

/**
 * What users install has a range, so that they get its patches, unless `PINS` says that it is
 * pinned. The versions of tools and of the tests' libraries are exact.
 */
export function checkVersions(tree: Tree): readonly Finding[] {
  const pins = tree.files.find(({ path }) => path === PINS)?.text ?? '';
  return [tree.root, ...tree.workspaces].flatMap(({ directory, manifest }) =>
    dependenciesOf(manifest).flatMap(([name, version]) => {
      const isShipped = /^(\.$|packages\/)/.test(directory) && name in { ...manifest.dependencies };
      const needsRange = isShipped && !pins.includes(`\`${name}\` is pinned`);
      if ((needsRange ? RANGE : EXACT).test(version)) return [];
      const path = directory === '.' ? 'package.json' : `${directory}/package.json`;
      const advice = needsRange
        ? `give a range, as ^1.2.3, or say in ${PINS} why it is pinned`
        : 'give one exact version, as 1.2.3, or workspace:*';
      const message = `${name} ${version}: ${advice}`;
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
