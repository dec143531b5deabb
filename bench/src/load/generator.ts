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

/** CPU time per operation. */
export interface Cost {
  /** The CPU time of all servers together. */
  readonly cpuMicros: number;
  /** The CPU time of the leader, or NaN if the system has no elections or only one node. */
  readonly leaderCpuMicros: number;
  readonly clientCpuMicros: number;
}

/** The result of one `LoadGenerator.run`: rate, latency and CPU time. */
export interface Sample extends JobResult, Cost {
  readonly perSecond: number;
  /** The cost in each of `Timing.parts`. */
  readonly parts: readonly Cost[];
}

type CpuMs = Readonly<Record<'servers' | 'leader' | 'client', number>>;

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

  /** `onMark` is called at the start of the measured time and at the end of each part. */
  async run(workload: Workload, timing: Timing, onMark?: () => void): Promise<Sample> {
    const system = this.#system;
    const leader = system.pids().length > 1 ? await system.leader?.() : undefined;
    const job: Job = { ...(await system.target()), ...workload, ...timing, valueBytes: 256 };
    this.#child.stdin.write(`${JSON.stringify(job)}\n`);
    const marks: CpuMs[] = [];
    while (marks.length <= (timing.parts ?? 1)) {
      await this.#line();
      onMark?.();
      const pids = system.pids();
      marks.push({
        servers: totalCpuMs(pids),
        leader: leader === undefined ? NaN : totalCpuMs([pids[leader] as number]),
        client: totalCpuMs([this.pid]),
      });
    }
    const result = JSON.parse(await this.#line()) as JobResult;
    const cost = (from: number, to: number, operations: number): Cost => {
      const of = (who: keyof CpuMs): number =>
        (((marks[to] as CpuMs)[who] - (marks[from] as CpuMs)[who]) * 1000) / operations;
      return {
        cpuMicros: of('servers'),
        leaderCpuMicros: of('leader'),
        clientCpuMicros: of('client'),
      };
    };
    return {
      ...result,
      ...cost(0, marks.length - 1, result.operations),
      perSecond: (result.operations / timing.measureMs) * 1000,
      parts: result.operationsByPart?.map((count, part) => cost(part, part + 1, count)) ?? [],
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
export function buildGo(): string {
  if (isGoBuilt) return GO_PROGRAM;
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
  execFileSync('go', ['build', '-o', GO_PROGRAM], { cwd: pathOf('../../go'), env });
  isGoBuilt = true;
  return GO_PROGRAM;
}
