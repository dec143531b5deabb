import { Worker } from 'node:worker_threads';

/** A message to a worker thread, which replies with a `PoolResult` that has the same index. */
export interface PoolJob<Job> {
  readonly index: number;
  readonly job: Job;
}

export interface PoolResult<Result> {
  readonly index: number;
  readonly result: Result;
}

export interface PoolOptions<Job, Result> {
  /** A module whose thread answers each `PoolJob` with one `PoolResult`. */
  readonly worker: URL;
  readonly workerData?: unknown;
  readonly cores: number;
  /** Returns the job at each index, starting at 0. Returning undefined ends the run. */
  readonly jobAt: (index: number) => Job | undefined;
  /** Called in job order. Return false to stop the run. */
  readonly onResult: (result: Result, index: number) => boolean;
  /** Called if a job's thread crashes or times out. */
  readonly onLost: (job: Job, loss: Loss) => Result;
  readonly limitMs: number;
}

export interface Loss {
  readonly type: 'died' | 'silent';
  readonly reason: string;
}

interface Member<Job> {
  readonly thread: Worker;
  current: PoolJob<Job> | undefined;
  watchdog: NodeJS.Timeout | undefined;
}

/** Runs jobs on one thread per core. Results come in job order, so the output is deterministic. */
export function runPool<Job, Result>(options: PoolOptions<Job, Result>): Promise<void> {
  return new WorkerPool(options).run();
}

/** Most objects are short-lived, so a large young generation makes collection cheap. */
const ROOM = { maxYoungGenerationSizeMb: 64 };

class WorkerPool<Job, Result> {
  readonly #options: PoolOptions<Job, Result>;
  readonly #members = new Set<Member<Job>>();
  /** Buffers results that arrive before those of earlier jobs. */
  readonly #early = new Map<number, Result>();
  #nextJob = 0;
  #nextResult = 0;
  #isOver = false;
  #settle: { resolve: () => void; reject: (error: unknown) => void } | undefined;

  constructor(options: PoolOptions<Job, Result>) {
    this.#options = options;
  }

  run(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#settle = { resolve, reject };
      for (let core = 0; core < this.#options.cores; core += 1) this.#recruit();
    });
  }

  #recruit(): void {
    const { worker, workerData } = this.#options;
    const thread = new Worker(worker, { workerData, resourceLimits: ROOM });
    const member: Member<Job> = { thread, current: undefined, watchdog: undefined };
    this.#members.add(member);
    thread.on('message', ({ index, result }: PoolResult<Result>) => {
      if (member.current?.index !== index) return;
      this.#accept(index, result);
      this.#assign(member);
    });
    thread.on('error', (error: unknown) => {
      const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
      this.#lose(member, { type: 'died', reason });
    });
    thread.on('exit', (code) => {
      this.#lose(member, { type: 'died', reason: `the thread exited with code ${code}` });
    });
    this.#assign(member);
  }

  #assign(member: Member<Job>): void {
    clearTimeout(member.watchdog);
    member.current = this.#takeJob();
    if (member.current === undefined) {
      this.#dismiss(member);
      return;
    }
    const { limitMs } = this.#options;
    member.watchdog = setTimeout(() => {
      this.#lose(member, { type: 'silent', reason: `no answer within ${limitMs} ms` });
    }, limitMs);
    member.thread.postMessage(member.current);
  }

  #takeJob(): PoolJob<Job> | undefined {
    if (this.#isOver) return undefined;
    const index = this.#nextJob;
    const job = this.#options.jobAt(index);
    if (job === undefined) return undefined;
    this.#nextJob += 1;
    return { index, job };
  }

  /** Replaces a failed thread with a new one. */
  #lose(member: Member<Job>, loss: Loss): void {
    if (!this.#members.has(member)) return;
    const { current } = member;
    const isOver = this.#isOver;
    this.#members.delete(member);
    clearTimeout(member.watchdog);
    void member.thread.terminate();
    if (current !== undefined) {
      this.#accept(current.index, this.#options.onLost(current.job, loss));
    }
    if (!isOver && !this.#isOver) this.#recruit();
    this.#finishWhenIdle();
  }

  #dismiss(member: Member<Job>): void {
    this.#members.delete(member);
    void member.thread.terminate();
    this.#finishWhenIdle();
  }

  #accept(index: number, result: Result): void {
    this.#early.set(index, result);
    try {
      for (;;) {
        const next = this.#early.get(this.#nextResult);
        if (next === undefined || this.#isOver) return;
        this.#early.delete(this.#nextResult);
        const goesOn = this.#options.onResult(next, this.#nextResult);
        this.#nextResult += 1;
        if (!goesOn) this.#stop();
      }
    } catch (error) {
      this.#settle?.reject(error);
      this.#stop();
    }
  }

  #stop(): void {
    this.#isOver = true;
    for (const member of [...this.#members]) {
      clearTimeout(member.watchdog);
      this.#dismiss(member);
    }
  }

  #finishWhenIdle(): void {
    if (this.#members.size === 0) this.#settle?.resolve();
  }
}
