import { Command, CommanderError, Option } from 'commander';
import { KEYS, type RawSettings } from './settings-sources.js';
import { parseFenceAbove } from '../fence-above.js';
import { UsageError } from '../usage-error.js';

export interface Flags {
  readonly values: RawSettings;
  readonly config: string | undefined;
  readonly repair: Repair;
}

/**
 * What one start does to a data directory. Only flags say it: in a file or in the environment it
 * would outlive its occasion.
 */
export interface Repair {
  /** Comes back as a new member if its data directory is damaged, or of a member no more. */
  readonly rejoin: boolean;
  /** Makes the state of this node the beginning of a cluster of its own. */
  readonly forceNewCluster: boolean;
  /** With `forceNewCluster`: grants get tokens above this one. */
  readonly fenceAbove: bigint | undefined;
}

export const NO_REPAIR: Repair = {
  rejoin: false,
  forceNewCluster: false,
  fenceAbove: undefined,
};

/** What a `--help` or `--version` asked for was printed; there is nothing to run. */
export class HelpShown extends Error {}

function makeCommand(version: string): Command {
  return new Command('raftd')
    .description('one node of a raftd cluster')
    .version(version)
    .option('--id <id>', 'name of this node; one of --peers')
    .option('--peers <list>', 'every node of the cluster, n1=HOST:PORT,n2=…; none: a single node')
    .option('--listen <host:port>', 'address to bind (default: own entry in --peers)')
    .option('--advertise <host:port>', 'address told to clients (default: own entry in --peers)')
    .option('--data-dir <dir>', 'where this node keeps its log (default: ./ID.raftd)')
    .option('--cluster <name>', 'cluster name, a guard against crossed configurations')
    .option('--join <url>', 'nodes of a running cluster: ask to be let in, instead of --peers')
    .option('--rejoin', 'put a damaged data directory away and come back as a new member')
    .option('--force-new-cluster', 'most nodes are lost for good: begin anew with what is here')
    .option('--fence-above <token>', 'with --force-new-cluster: tokens go on above this one')
    .addOption(new Option('--reads <how>', 'quorum (default) or lease'))
    .option('--heartbeat <duration>', 'time between heartbeats (default: 50ms)')
    .option('--election-timeout <duration>', 'base election time-out (default: 300ms)')
    .option('--snapshot-log <size>', 'log worth a snapshot of a small state (default: 64MiB)')
    .option('--state-quota <size>', 'largest state (default: derived from heap and cgroup limits)')
    .option('--config <file>', 'JSON object with these names as keys')
    .option('--log-level <level>', 'trace, debug, info (default), warn, error, fatal, silent')
    .addHelpText('after', '\nFlags win over RAFTD_* environment over the --config file.')
    .allowExcessArguments(false)
    .exitOverride()
    .configureOutput({ writeErr: () => undefined });
}

/** @throws {UsageError} unknown flag, missing value, stray argument; {HelpShown} after --help. */
export function parseFlags(args: readonly string[], version: string): Flags {
  const command = makeCommand(version);
  try {
    command.parse([...args], { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) throw new HelpShown();
    const text = error.message.replace(/^error: /, '').replace(/\n/g, ' ');
    throw new UsageError('UNKNOWN_FLAG', `${text}; see raftd --help`);
  }
  const options: Readonly<Record<string, string | undefined>> = command.opts();
  const switches: { readonly rejoin?: true; readonly forceNewCluster?: true } = command.opts();
  const values: Record<string, string> = {};
  for (const key of KEYS) {
    const value = options[camelCase(key)];
    if (value !== undefined) values[key] = value;
  }
  const { rejoin = false, forceNewCluster = false } = switches;
  const fenceAbove = parseFenceAbove(options['fenceAbove']);
  if (fenceAbove !== undefined && !forceNewCluster) {
    throw new UsageError('INVALID_VALUE', '--fence-above: goes with --force-new-cluster only');
  }
  return { values, config: options['config'], repair: { rejoin, forceNewCluster, fenceAbove } };
}

function camelCase(key: string): string {
  return key.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
}
