import { execFile } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import type { Random } from '../random.js';
import type { Host } from './hosts.js';
import type { BillingSystem, FreezePoint } from './system.js';

const RAFTCTL = fileURLToPath(new URL('../../../packages/cli/bin/raftctl.js', import.meta.url));

/** Injects a fault and removes it again. `leader` is the worker that billed last. */
type Fault = (system: BillingSystem, leader: Host, random: Random) => Promise<void>;

export const FAULTS: Readonly<Record<string, Fault>> = {
  partition: (system, leader, random) => partition(system, leader, random, 'both'),
  'one-way partition': (system, leader, random) =>
    partition(system, leader, random, random.pick(['in', 'out'] as const)),
  kill,
  async freeze(system, leader, random) {
    const hosts = [leader, ...(await leaderAndOthers(system, random, random.below(3)))];
    for (const host of hosts) system.processes.get(host)?.kill('SIGSTOP');
    await lastAWhile(random);
    for (const host of hosts) system.processes.get(host)?.kill('SIGCONT');
  },
  async 'freeze before a write'(system) {
    // Any worker may lead by now, so all are asked.
    for (const host of system.workers) system.processes.get(host)?.freezeAt?.('before');
    const frozen = await system.next(({ type }) => type === 'frozen');
    for (const host of system.workers) system.processes.get(host)?.freezeAt?.('never');
    await system.billingLeader();
    system.processes.get(frozen)?.kill('SIGCONT');
  },
  async 'clock step'(system, _leader, random) {
    const hosts = [...system.workers, ...(await leaderAndOthers(system, random, 1))];
    for (const host of hosts) host.stepClock(random.pick([-86_400, -3600, 3600, 86_400]));
    await system.next(
      (event) => event.type === 'billed' && Math.abs(event.wallMs - Date.now()) > 600_000,
    );
    await lastAWhile(random);
    for (const host of hosts) host.stepClock(0);
  },
};

/** The faults of the bank, whose workers are all equal. */
export const BANK_FAULTS: Readonly<Record<string, Fault>> = {
  'freeze before a write': (system, worker) => freezeTransfer(system, worker, 'before'),
  'freeze inside a write': (system, worker) => freezeTransfer(system, worker, 'inside'),
  kill,
};

/** The worker resumes once another has changed the account that it is paying into. */
async function freezeTransfer(
  system: BillingSystem,
  worker: Host,
  point: FreezePoint,
): Promise<void> {
  let account = -1;
  system.processes.get(worker)?.freezeAt?.(point);
  await system.next((event) => {
    if (event.type === 'frozen') account = event.account ?? -1;
    return event.type === 'transferred' && event.accounts.includes(account);
  });
  system.processes.get(worker)?.kill('SIGCONT');
}

async function kill(system: BillingSystem, worker: Host, random: Random): Promise<void> {
  const nodes = await leaderAndOthers(system, random, random.pick([0, 1, 4]));
  await Promise.all([...nodes, worker].map((host) => system.kill(host)));
  await lastAWhile(random);
  await Promise.all(nodes.map((host) => system.start(host)));
  await system.start(worker);
}

/** Faults are both shorter and longer than the workers' TTL of 3 s. */
function lastAWhile(random: Random): Promise<void> {
  return pause(1000 + random.below(7000));
}

/** Separates the billing leader, the Raft leader and up to two more nodes from the rest. */
async function partition(
  system: BillingSystem,
  leader: Host,
  random: Random,
  dropped: 'in' | 'out' | 'both',
): Promise<void> {
  const all = [...system.nodes, ...system.workers];
  const side = [leader, ...(await leaderAndOthers(system, random, random.below(3)))];
  const rest = all.filter((host) => !side.includes(host));
  if (dropped !== 'out') for (const host of side) host.dropFrom(rest);
  if (dropped !== 'in') for (const host of rest) host.dropFrom(side);
  await lastAWhile(random);
  for (const host of all) host.dropFrom([]);
}

/** The Raft leader and `count` other nodes. */
async function leaderAndOthers(
  system: BillingSystem,
  random: Random,
  count: number,
): Promise<Host[]> {
  const [command, ...prefix] = random.pick(system.workers).wrapper;
  const status = ['status', '-o', 'json', '--endpoints', system.endpoints];
  const args = [...prefix, process.execPath, RAFTCTL, ...status];
  // raftctl also prints the status when it exits with an error code.
  const { stdout } = await promisify(execFile)(command, args).catch((error) => error);
  const { leader } = JSON.parse(stdout);
  const rank = (host: Host): number => (host.address === leader ? 0 : 1);
  const nodes = random.shuffled(system.nodes).toSorted((a, b) => rank(a) - rank(b));
  return nodes.slice(0, count + 1);
}
