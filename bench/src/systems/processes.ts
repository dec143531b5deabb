import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { SystemOptions } from './system.js';

export const NODES: readonly number[] = [0, 1, 2];

/** The server processes of one system and their temporary directory. Both end with this process. */
export class Processes {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'raftd-bench-'));
  /** The numbers of the system's nodes. */
  readonly nodes: readonly number[];
  readonly #children: ChildProcess[] = [];
  readonly #wrapper: SystemOptions['wrapper'];

  constructor({ wrapper, isSingle }: SystemOptions) {
    this.nodes = isSingle === true ? [0] : NODES;
    this.#wrapper = wrapper;
    process.once('exit', this.#kill);
  }

  async start(node: number, commandLine: readonly string[]): Promise<void> {
    const [command = '', ...args] = [...(this.#wrapper?.(`n${node + 1}`) ?? []), ...commandLine];
    // A wrapper and its child get a process group, so that one signal ends both.
    const detached = this.#wrapper !== undefined;
    const child = spawn(command, args, { stdio: 'ignore', detached, cwd: this.directory });
    await once(child, 'spawn');
    this.#children[node] = child;
  }

  readonly pids = (): number[] => this.#children.map(({ pid }) => pid as number);

  readonly stop = async (): Promise<void> => {
    process.off('exit', this.#kill);
    const exits = this.#running().map((child) => once(child, 'exit'));
    this.#kill();
    await Promise.all(exits);
  };

  readonly #kill = (): void => {
    const sign = this.#wrapper === undefined ? 1 : -1;
    for (const { pid } of this.#running()) process.kill(sign * (pid as number), 'SIGKILL');
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  };

  #running(): ChildProcess[] {
    return this.#children.filter((child) => child.exitCode === null && child.signalCode === null);
  }
}
