import Module from 'node:module';

/** What Yarn's Plug'n'Play loader adds to `node:module`. */
interface PnpModule {
  findPnpApi?(path: string): { resolveRequest(request: string, issuer: null): string } | null;
}

/**
 * The Node.js arguments that a child process needs to load `program` without NODE_OPTIONS. Under
 * Plug'n'Play, the program and its libraries are in archives that only Yarn's loader can read.
 */
export function loaderFlags(program: string): readonly string[] {
  const loader = (Module as PnpModule).findPnpApi?.(program)?.resolveRequest('pnpapi', null);
  return loader === undefined ? [] : ['--require', loader];
}
