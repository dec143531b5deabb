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
