import { type ChildProcessByStdio, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';

import { totalCpuMs } from '../growth/usage.js';
import type { ClientLanguage, System } from '../systems/system.js';
import type { Job, JobResult, Timing, Workload } from './job.js';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const GO_PROGRAM = pathOf('./go-load');
let isGoBuilt = false;

export interface Sample extends JobResult {
  readonly perSecond: number;
  /** CPU time of all servers together, per operation. */
  readonly cpuMicros: number;
  readonly clientCpuMicros: number;
}

/** A client process. It runs many jobs, so that its code stays compiled between them. */
export class LoadGenerator {
  readonly #system: System;
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;
  readonly #closed: Promise<unknown>;

  constructor(system: System, language: ClientLanguage = system.clients[0]) {
    const [command, args] =
      language === 'Go' ? [buildGo(), []] : [process.execPath, [pathOf('./main.js')]];
    this.#system = system;
    this.#child = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#lines = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
    this.#closed = once(this.#child, 'close');
  }

  get pid(): number {
    return this.#child.pid as number;
  }

  /** `onMark` is called at the start and at the end of the measured time. */
  async run(workload: Workload, timing: Timing, onMark?: () => void): Promise<Sample> {
    const job: Job = { ...(await this.#system.target()), ...workload, ...timing, valueBytes: 256 };
    this.#child.stdin.write(`${JSON.stringify(job)}\n`);
    const mark = async (): Promise<{ servers: number; client: number }> => {
      await this.#line();
      onMark?.();
      return { servers: totalCpuMs(this.#system.pids()), client: totalCpuMs([this.pid]) };
    };
    const [before, after] = [await mark(), await mark()];
    const result = JSON.parse(await this.#line()) as JobResult;
    return {
      ...result,
      perSecond: (result.operations / timing.measureMs) * 1000,
      cpuMicros: ((after.servers - before.servers) * 1000) / result.operations,
      clientCpuMicros: ((after.client - before.client) * 1000) / result.operations,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.stdin.destroy();
    await this.#closed;
  }

  async #line(): Promise<string> {
    const next = await this.#lines.next();
    if (next.done === true) throw new Error(`the load generator of ${this.#system.name} failed`);
    return next.value;
  }
}

/** Builds against Debian's Go libraries, so it needs no network. */
function buildGo(): string {
  if (isGoBuilt) return GO_PROGRAM;
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
  execFileSync('go', ['build', '-o', GO_PROGRAM], { cwd: pathOf('../../go'), env });
  isGoBuilt = true;
  return GO_PROGRAM;
}
