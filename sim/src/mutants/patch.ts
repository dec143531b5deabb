import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Edit, Mutant } from './bug.js';
import { loadedMark, type Patch, PATCH_VARIABLE } from './hooks.js';

/** The repository root, which is three levels up from both `src/mutants` and `dist/mutants`. */
const ROOT = new URL('../../../', import.meta.url);

// Child processes always run the built file, even if this module runs from source.
const REGISTER = new URL('sim/dist/mutants/register.js', ROOT);

/** How to start a Node.js process with a mutant loaded. */
export interface Launch {
  readonly execArgv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** The URLs of the mutated modules. */
  readonly urls: readonly string[];
}

/** Keeps a mutant's modules in a temporary file while `use` runs. Rejects as `patchOf` does. */
export async function withPatch<Result>(
  bug: Mutant,
  use: (launch: Launch) => Result | Promise<Result>,
): Promise<Result> {
  const patch = await patchOf(bug);
  const directory = mkdtempSync(join(tmpdir(), 'raftd-planted-'));
  try {
    const file = join(directory, 'patch.json');
    writeFileSync(file, JSON.stringify(patch));
    const env = { ...process.env, [PATCH_VARIABLE]: file };
    return await use({
      execArgv: ['--import', REGISTER.href],
      env,
      urls: patch.map(([url]) => url),
    });
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/**
 * Builds the modules that a mutant changes from their current sources.
 * @throws {AnchorLost}
 * @throws {SyntaxError} naming the file.
 */
export async function patchOf({ edits }: Mutant): Promise<Patch> {
  const modules = [...new Set(edits.map(({ file }) => file))].map(async (file) => {
    const own = edits.filter((edit) => edit.file === file);
    const planted = plant(readFileSync(new URL(file, ROOT), 'utf8'), own);
    return [buildUrlOf(file), (await transpile(file, planted)) + loadedMark()] as const;
  });
  return Promise.all(modules);
}

/** Whether the catalogue entry is at fault: its anchor is gone, or its edit does not parse. */
export function isUnplantable(error: unknown): error is AnchorLost | SyntaxError {
  return error instanceof AnchorLost || error instanceof SyntaxError;
}

function buildUrlOf(file: string): string {
  return new URL(file.replace('/src/', '/dist/').replace(/\.ts$/, '.js'), ROOT).href;
}

/**
 * Compiles a mutated source file. Skips type checks, because a mutant may leave an import unused.
 *
 * @throws {SyntaxError} naming the file.
 */
async function transpile(fileName: string, source: string): Promise<string> {
  // Loaded on demand, because the compiler is large and most commands do not need it.
  const { default: ts } = await import('typescript');
  const { outputText, diagnostics = [] } = ts.transpileModule(source, {
    fileName,
    reportDiagnostics: true,
    compilerOptions: {
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.ESNext,
      verbatimModuleSyntax: true,
    },
  });
  const [first] = diagnostics;
  if (first === undefined) return outputText;
  throw new SyntaxError(`${fileName}: ${ts.flattenDiagnosticMessageText(first.messageText, '\n')}`);
}

/**
 * Thrown if the text that a mutant replaces (its anchor) does not occur exactly once in the source
 * file.
 */
export class AnchorLost extends Error {
  constructor(edit: Edit, count: number) {
    super(`${edit.file} has this text ${count} times, not once:\n${edit.anchor}`);
    this.name = 'AnchorLost';
  }
}

/**
 * Returns the source with the edits applied.
 * @throws {AnchorLost}
 */
export function plant(source: string, edits: readonly Edit[]): string {
  let planted = source;
  for (const edit of edits) {
    const parts = planted.split(edit.anchor);
    const [before, after] = parts;
    if (before === undefined || after === undefined || parts.length !== 2) {
      throw new AnchorLost(edit, parts.length - 1);
    }
    planted = before + edit.replacement + after;
  }
  return planted;
}
