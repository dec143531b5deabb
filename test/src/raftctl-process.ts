import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** A running `raftctl`, with line-by-line access to its output and that of its command. */
export interface RaftctlProcess {
  readonly process: ChildProcess;
  /** Returns undefined at the end of the output. */
  next(): Promise<string | undefined>;
  readonly exit: Promise<number | null>;
}

/** `node` is the Node.js executable to use. */
export function startRaftctl(
  endpoints: string,
  args: readonly string[],
  node: string = process.execPath,
): RaftctlProcess {
  const bin = fileURLToPath(new URL('../bin/raftctl.js', import.meta.resolve('@raftd/cli')));
  const child = spawn(node, [bin, '--endpoints', endpoints, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  child.stderr.pipe(process.stderr, { end: false });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    process: child,
    next: async () => {
      const line = await lines.next();
      return line.done === true ? undefined : line.value;
    },
    exit: once(child, 'exit').then(([code]) => code as number | null),
  };
}
