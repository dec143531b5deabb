import type { InitializeHook, LoadHook } from 'node:module';
import type { Patch } from './patch.js';

/**
 * The mutated source of each module, by URL. It is passed to `initialize`, because these hooks run
 * in the module loader's thread and cannot read the simulator's state.
 */
let sources: ReadonlyMap<string, string> = new Map();

export const initialize: InitializeHook<Patch> = (patch) => {
  sources = new Map(patch);
};

export const load: LoadHook = async (url, context, nextLoad) => {
  const source = sources.get(url);
  if (source === undefined) return nextLoad(url, context);
  return { format: 'module', source, shortCircuit: true };
};
