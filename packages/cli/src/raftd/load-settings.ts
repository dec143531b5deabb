import {
  checkSettings,
  collectSettings,
  type Environment,
  KEYS,
  type RaftdSettings,
  settingsWarnings,
  startsSingleNodeCluster,
  variableOf,
} from '@raftd/node/internal';
import { UsageError } from '@raftd/node/internal/values';
import { repeatedWarning } from '../repeated-flags.js';
import { type ConfigFile, readConfigFile } from './config-file.js';
import type { Flags } from './flags.js';
import { unknownVariables } from './unknown-variables.js';

export interface LoadedSettings {
  readonly settings: RaftdSettings;
  readonly warnings: readonly string[];
}

/**
 * Input that is ignored: an unknown environment variable, or a repeated setting's earlier value.
 */
interface Ignored {
  readonly message: string;
  /** Whether ignoring this input may make the node start a new single-node cluster by mistake. */
  readonly isSuspect: boolean;
}

/**
 * Combines flags, environment and config file. An unknown variable or a repeated setting causes a
 * warning. The warning becomes an error if the mistake may make this node start a separate
 * single-node cluster, which would grant the same locks as the intended cluster.
 * @throws {UsageError}
 */
export function loadSettings(flags: Flags, environment: Environment): LoadedSettings {
  const path = flags.config ?? (environment['RAFTD_CONFIG'] || undefined);
  const source = flags.config === undefined ? 'RAFTD_CONFIG' : '--config';
  const file = path === undefined ? undefined : readConfigFile(path, source);
  const sourced = collectSettings(flags.values, environment, file);
  const given = [...sourced.keys(), ...(file === undefined ? [] : ['config'])];
  const ignored = [...ignoredVariables(environment, given), ...ignoredValues(flags, file)];
  const suspects = ignored.filter(({ isSuspect }) => isSuspect).map(({ message }) => message);
  try {
    const settings = checkSettings(sourced, flags.repair);
    if (suspects.length > 0 && startsSingleNodeCluster(settings)) {
      throw new UsageError(
        'SETTING_IGNORED',
        'refusing to start a new single node cluster, because a setting was ignored',
      );
    }
    const warnings = [...ignored.map(({ message }) => message), ...settingsWarnings(settings)];
    return { settings, warnings };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(error.code, [error.message, ...suspects].join('; '));
  }
}

function ignoredVariables(environment: Environment, given: readonly string[]): readonly Ignored[] {
  return unknownVariables(environment).map(({ variable, meant }) => {
    const hint = meant === undefined ? '' : ` (did you mean ${variableOf(meant)}?)`;
    const isSuspect = meant !== undefined && !given.includes(meant);
    return { message: `unknown environment variable ${variable}${hint}`, isSuspect };
  });
}

function ignoredValues(flags: Flags, file: ConfigFile | undefined): readonly Ignored[] {
  const repeated = [
    ...flags.repeated.map((name) => ({ name, source: `--${name}` })),
    ...(file?.repeated ?? []).map(({ name }) => ({ name, source: `${name} in ${file?.path}` })),
  ];
  return repeated.map(({ name, source }) => ({
    message: repeatedWarning(name, source),
    // Repeating `peers`, `config` or a node id inside `peers` may give the wrong peer list. A name
    // that is not in `KEYS` can only be `config` or such a node id.
    isSuspect: name === 'peers' || !KEYS.some((key) => key === name),
  }));
}
