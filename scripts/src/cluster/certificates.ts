import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const RAFTCTL = fileURLToPath(new URL('../bin/raftctl.js', import.meta.resolve('@raftd/cli')));

/** A directory of certificates, made by `raftctl cert`. */
export class Certificates {
  readonly directory: string;

  constructor(directory: string) {
    this.directory = directory;
  }

  /** Runs `raftctl cert ARGS --out DIRECTORY`. */
  async create(...args: readonly string[]): Promise<void> {
    await promisify(execFile)(process.execPath, [
      RAFTCTL,
      'cert',
      ...args,
      '--out',
      this.directory,
    ]);
  }

  /** The path of the CA's certificate. */
  get ca(): string {
    return join(this.directory, 'ca.crt');
  }

  /** The `tls` option of `connect()` for a user or node. */
  of(name: string): { ca: string; cert: string; key: string } {
    const base = join(this.directory, name);
    return { ca: this.ca, cert: `${base}.crt`, key: `${base}.key` };
  }

  /** The flags of `raftd` and `raftctl` for a user or node. */
  flags(name: string): string[] {
    return Object.entries(this.of(name)).flatMap(([kind, path]) => [`--tls-${kind}`, path]);
  }
}
