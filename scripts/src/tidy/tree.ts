import ts from 'typescript';

/** A place that breaks a rule, and what to do instead. */
export interface Finding {
  readonly path: string;
  /** One-based. */
  readonly line: number;
  readonly message: string;
}

/** A check of all tracked files. */
export type Rule = (tree: Tree) => readonly Finding[];

export interface TidyFile {
  /** From the root of the checkout, with slashes. */
  readonly path: string;
  readonly text: string;
  readonly lines: readonly string[];
}

/** A TypeScript file, parsed. */
export interface SourceFile extends TidyFile {
  readonly ast: ts.SourceFile;
  /** Undefined for configuration files in the root. */
  readonly workspace: Workspace | undefined;
  /** True below the workspace's `src`. */
  readonly inSource: boolean;
}

export interface Manifest {
  readonly name?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

export interface Workspace {
  /** `packages/raft`, `sim`; `.` is the root. */
  readonly directory: string;
  /** `raft`, `sim`: the name without scope. */
  readonly name: string;
  readonly manifest: Manifest;
}

/** The files that git tracks, which are the input of every rule. */
export interface Tree {
  readonly files: readonly TidyFile[];
  readonly sources: readonly SourceFile[];
  readonly workspaces: readonly Workspace[];
  readonly root: Workspace;
}

const SCOPE = '@raftd/';
/** Matches pnpm-workspace.yaml. More deeply nested manifests are not workspaces. */
const WORKSPACE_MANIFEST = /^(packages\/)?[^/]+\/package\.json$/;

/** Builds the rules' input from file contents by path. */
export function treeOf(texts: Readonly<Record<string, string>>): Tree {
  const files = Object.entries(texts).map(([path, text]) => ({
    path,
    text,
    lines: text.split('\n'),
  }));
  const workspaces = files
    .filter((file) => WORKSPACE_MANIFEST.test(file.path))
    .map((file) => workspaceOf(file.path.slice(0, -'/package.json'.length), file.text));
  const sources = files
    .filter((file) => file.path.endsWith('.ts'))
    .map((file) => sourceOf(file, workspaces));
  const root = workspaceOf('.', texts['package.json'] ?? '{}');
  return { files, sources, workspaces, root };
}

/** Yields all syntax nodes of the file, parents first. */
export function* nodesOf(node: ts.Node): Generator<ts.Node, void> {
  yield node;
  const children: ts.Node[] = [];
  ts.forEachChild(node, (child) => {
    children.push(child);
  });
  for (const child of children) yield* nodesOf(child);
}

function workspaceOf(directory: string, text: string): Workspace {
  const manifest = JSON.parse(text) as Manifest;
  const name = manifest.name?.replace(SCOPE, '') ?? directory;
  return { directory, name, manifest };
}

function sourceOf(file: TidyFile, workspaces: readonly Workspace[]): SourceFile {
  const workspace = workspaces.find(({ directory }) => file.path.startsWith(`${directory}/`));
  const inSource = workspace !== undefined && file.path.startsWith(`${workspace.directory}/src/`);
  const ast = ts.createSourceFile(file.path, file.text, ts.ScriptTarget.Latest, true);
  return { ...file, ast, workspace, inSource };
}
