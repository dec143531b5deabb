import type { InitializeHook, LoadHook } from 'node:module';

/** The URL and JavaScript source of each module to load instead of the file on disk. */
export type Patch = readonly (readonly [url: string, source: string])[];

/**
 * The mutated source of each module, by URL. It is passed to `initialize`, because these hooks run
 * in the module loader's thread and cannot read the simulator's state.
 */
let sources: ReadonlyMap<string, string> = new Map();

/** The Node.js loader hook that receives the mutated modules from `register`. */
export const initialize: InitializeHook<Patch> = (patch) => {
  sources = new Map(patch);
};

/** The Node.js loader hook that returns a module's mutated source in place of its file. */
export const load: LoadHook = async (url, context, nextLoad) => {
  const source = sources.get(url);
  if (source === undefined) return nextLoad(url, context);
  return { format: 'module', source, shortCircuit: true };
};

/** The environment variable that names the JSON file with the mutated modules (a `Patch`). */
export const PATCH_VARIABLE = 'RAFTD_PLANTED_PATCH';

const NAME = 'raftd.planted.loaded';

/** Code appended to each mutated module to record that it was loaded. */
export function loadedMark(): string {
  return `\n(globalThis[Symbol.for('${NAME}')] ??= new Set()).add(import.meta.url);\n`;
}

/** Returns the URLs of the mutated modules that this process has loaded. */
export function loadedModules(): ReadonlySet<string> {
  const global = globalThis as unknown as Readonly<Record<symbol, unknown>>;
  const loaded = global[Symbol.for(NAME)];
  return loaded instanceof Set ? (loaded as ReadonlySet<string>) : new Set();
}
