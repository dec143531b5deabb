import {
  type Coordinator,
  DEFAULT_SETTINGS,
  FEATURE_LEVEL,
  type FencingToken,
  type LoggedCommand,
} from '@raftd/coordinator';
import { decodeCommand, encodeCommand } from '@raftd/protocol';
import { Rng } from '../../kernel/random.js';
import { FuzzClient } from './fuzz-client.js';
import { FuzzUsers } from './fuzz-users.js';
import { injectFault, MachineCluster, recover } from './machine-cluster.js';
import { PermissionRules } from './permission-rules.js';

const STEPS = 500;

/**
 * Runs a random mix of permission changes, commands, faults and snapshots. Throws if an invariant
 * is violated.
 */
export function runPermissions(seed: number): MachineCluster {
  const rng = new Rng(seed, 'permissions');
  const settings = { ...DEFAULT_SETTINGS, leaseTtlMinMs: 5 };
  const cluster = new MachineCluster({ profile: { seed }, settings });
  const users = new FuzzUsers(new Rng(seed, 'users'));
  const client = new FuzzClient(new Rng(seed, 'commands'), {
    clusterTimeMs: 0,
    tokenOf: (election) => cluster.rules.tokenOf(election),
  });
  cluster.advanceUntilLeader();
  const tokenBase = 0n as FencingToken;
  cluster.propose({
    stamp: undefined,
    command: { type: 'initialize', settings, featureLevel: FEATURE_LEVEL, tokenBase },
  });
  for (const logged of users.setUp()) cluster.propose(logged);
  cluster.world.advance(100);
  const rules = new PermissionRules();
  let judged = 0;
  for (let step = 0; step < STEPS; step += 1) {
    const { stamp, command } = client.next();
    if (stamp === undefined || command.type === 'session-close') cluster.proposeDue(1, 0);
    else if (isValid({ stamp, command })) cluster.propose(users.next(command));
    if (rng.percent(1)) injectFault(rng, cluster);
    else if (rng.percent(6)) recover(cluster);
    cluster.world.advance(rng.skewed(0, 12));
    for (const entry of cluster.outcomes.slice(judged)) rules.check(entry);
    judged = cluster.outcomes.length;
    for (const node of cluster.world.nodes.filter(({ isUp }) => isUp)) {
      const machine = cluster.machineOf(node);
      if (rng.percent(1)) reload(machine);
      if (machine.appliedIndex === judged) rules.checkQuery(machine, users.query(), users.sender());
    }
  }
  return cluster;
}

/**
 * Whether the real codec accepts the command. Snapshots can hold only the replies to such commands.
 */
function isValid(logged: LoggedCommand): boolean {
  try {
    return decodeCommand(encodeCommand(logged)).ok;
  } catch {
    return false;
  }
}

function reload(machine: Coordinator): void {
  const [snapshot, restore] = [machine.snapshot(), machine.beginRestore()];
  for (let part = snapshot.next(); part !== undefined; part = snapshot.next()) restore.add(part);
  restore.finish();
}
