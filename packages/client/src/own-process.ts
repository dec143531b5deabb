/**
 * What the client knows of the process it runs in and does to it: the one file that touches
 * `process` outside of `cli`. A kill switch that has to be handed in is one that nobody has, and
 * `connect()` is where a program begins, as `cli` is.
 */

/** As `raftctl elect` and `lock` end when their grant is lost. */
const EXIT_GRANT_LOST = 120;

/** Where the cluster is, for whoever does not say; as `raftctl` has it. */
export function endpointsOfProcess(): string | undefined {
  return process.env['RAFTD_ENDPOINTS'];
}

/** A clock that all threads of the process read alike, ms. */
export function uptimeMs(): number {
  return Number(process.hrtime.bigint()) / 1_000_000;
}

/** Works from any thread, also while the main thread is blocked. Has no effect as PID 1. */
export function killProcess(): void {
  process.kill(process.pid, 'SIGKILL');
}

/** From the main thread; `exit` listeners still run. */
export function endProcess(): void {
  process.exit(EXIT_GRANT_LOST);
}

/** Whether this is PID 1, as in a container without an init process. */
export function isInitProcess(): boolean {
  return process.pid === 1;
}

/** Node.js prints it to stderr, so it is visible without a logger. */
export function warnProcess(code: string, message: string): void {
  process.emitWarning(message, { type: 'RaftdWarning', code });
}
