import { fdatasync, fsync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import Module from 'node:module';
import { devNull } from 'node:os';
import { promisify } from 'node:util';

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

/**
 * Yarn's loader replaces `FileHandle` with a class whose `sync` and `datasync` throw. This
 * implements them. It changes the whole process, so only raftd's own programs call it.
 */
export async function enableFileSync(): Promise<void> {
  if (process.versions['pnp'] === undefined) return;
  const handle = await open(devNull);
  await handle.close();
  Object.assign(Object.getPrototypeOf(handle) as FileHandle, {
    sync(this: FileHandle): Promise<void> {
      return promisify(fsync)(this.fd);
    },
    datasync(this: FileHandle): Promise<void> {
      return promisify(fdatasync)(this.fd);
    },
  });
}
