import type { ChildProcess } from 'node:child_process';

import { startRaftctl } from './raftctl-process.js';

/**
 * Ignores SIGTERM, as do its two children. One child shares its process group, and the other has
 * its own, as under `timeout`. Prints the three process ids and its grant.
 */
const SCRIPT =
  'trap "" TERM; work() { while :; do sleep 0.05; done; }; work & first=$!; set -m; work & ' +
  'echo "$$ $first $! $RAFTD_TOKEN $RAFTD_ELECTION $RAFTD_HOLDER"; set +m; work';

/** A command under `raftctl elect` or `raftctl lock` that ignores SIGTERM. */
export interface Stubborn {
  readonly raftctl: ChildProcess;
  /** The process ids of the command and its children. */
  readonly pids: readonly number[];
  readonly token: bigint;
  readonly election: string;
  readonly holder: string;
  /** The exit status of raftctl. */
  readonly exit: Promise<number | null>;
}

/**
 * `args` is `elect` or `lock` with its arguments. Resolves once the command runs, and rejects if
 * raftctl exits first.
 */
export async function startStubborn(endpoints: string, args: readonly string[]): Promise<Stubborn> {
  const all = [...args, '--', 'bash', '-c', SCRIPT];
  const { process: raftctl, next, exit } = startRaftctl(endpoints, all);
  const line = await next();
  if (line === undefined) {
    throw new Error(`raftctl ${args.join(' ')} exited with ${await exit} before its command ran`);
  }
  const [command, child, grouped, token = '', election = '', holder = ''] = line.split(' ');
  const pids = [command, child, grouped].map(Number);
  return { raftctl, pids, token: BigInt(token), election, holder, exit };
}
