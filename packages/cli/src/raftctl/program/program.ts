import { type Settings, isForeignUrl, withUrl } from '@raftd/client/internal';
import { normalizeEndpoints } from '@raftd/node/internal/values';
import { RELEASE } from '@raftd/protocol';
import { Command, Option } from 'commander';

import { repeatedWarning, watchRepeatedFlags } from '../../repeated-flags.js';
import { addCheckCommand } from '../cluster/check-command.js';
import { addCompletionCommand } from './completion-command.js';
import { addDoctorCommand } from '../doctor/doctor-command.js';
import { addCronCommand } from '../elect/cron-command.js';
import { addElectCommand } from '../elect/elect-command.js';
import { addLockCommand } from '../elect/lock-command.js';
import { addElectionCommands } from '../elections/election-commands.js';
import { addFenceCommand } from '../elections/fence-command.js';
import { addForceCommand } from '../cluster/force-command.js';
import { addImportCommand } from '../keys/import-command.js';
import { addJobCommands } from '../jobs/job-commands.js';
import { addKvCommands } from '../keys/kv-commands.js';
import { addLeaderCommands } from '../cluster/leader-commands.js';
import { addLeaseCommands } from '../keys/lease-commands.js';
import { addMemberCommands } from '../cluster/member-commands.js';
import { addAuthCommands } from '../security/auth-commands.js';
import { addCertCommands } from '../security/cert-commands.js';
import { addCredentialFlags, assertFlagsApply } from '../security/credential-flags.js';
import { addRoleCommands } from '../security/role-commands.js';
import { addSecretCommands } from '../security/secret-commands.js';
import { addUserCommands } from '../security/user-commands.js';
import { addSnapshotCommands } from '../snapshot/snapshot-commands.js';
import { addStatusCommand } from '../cluster/status-command.js';
import { addWatchCommand } from '../keys/watch-command.js';
import { examplesHelp } from './examples.js';
import { choiceOption, durationMs } from '../arguments/option-values.js';
import { type OutputFormat, outputTo } from '../output/output.js';
import type { GlobalOptions } from '../session/session.js';
import type { StandardOutput } from '../output/standard-output.js';
import { notice } from '../output/notice.js';
import { addAppCommands } from '../security/app-commands.js';

const DEFAULT_ENDPOINTS = '127.0.0.1:7400';

/** Builds the raftctl command tree. On invalid arguments, it throws instead of exiting. */
export function makeProgram(stdout: StandardOutput): Command {
  const command = new Command('raftctl')
    .description('command-line client for a raftd cluster')
    .addOption(
      new Option('--endpoints <LIST>', 'nodes or proxies to connect to: HOST:PORT,HOST:PORT…')
        .env('RAFTD_ENDPOINTS')
        .default(DEFAULT_ENDPOINTS),
    )
    .option(
      '--namespace <NAME>',
      "use this application's names, or with / the cluster's full names",
    )
    .addOption(
      choiceOption('-o, --output <FORMAT>', 'output format', ['table', 'json']).default('table'),
    )
    .addOption(
      new Option('--timeout <DURATION>', 'time limit for connecting and for each request')
        .argParser(durationMs)
        .default(10_000, '10s'),
    )
    .exitOverride();
  const globals = (): GlobalOptions => globalsOf(command, stdout);
  const wholeCluster = (): GlobalOptions => globalsOf(command, stdout, '/');
  addCredentialFlags(command.optionsGroup('TLS and login options:'));
  command.commandsGroup('Election, lock and job commands:');
  addElectCommand(command, globals);
  addLockCommand(command, globals);
  addCronCommand(command, globals);
  addElectionCommands(command, globals);
  addJobCommands(command, globals);
  addFenceCommand(command, globals);
  command.commandsGroup('Key commands:');
  addKvCommands(command, globals);
  addWatchCommand(command, globals);
  addLeaseCommands(command, globals);
  addImportCommand(command, globals);
  command.commandsGroup('Cluster commands:');
  addStatusCommand(command, globals);
  addDoctorCommand(command, wholeCluster);
  addCheckCommand(command, globals);
  addMemberCommands(command, globals);
  addLeaderCommands(command, globals);
  addSnapshotCommands(command, globals);
  addForceCommand(command, globals);
  command.commandsGroup('Security commands:');
  addCertCommands(command, globals);
  addSecretCommands(command, wholeCluster);
  addAuthCommands(command, globals);
  addAppCommands(command, wholeCluster);
  addUserCommands(command, globals);
  addRoleCommands(command, globals);
  command.commandsGroup('Other commands:');
  addCompletionCommand(command, globals);
  command
    .command('version')
    .description('print the version of raftctl (also -V, --version)')
    .action(() => outputTo(stdout, globals().output).value({ version: RELEASE }, RELEASE));
  command.helpCommand(true);
  for (const each of allCommands(command)) {
    if (each !== command) each.addHelpText('after', () => globalOptionsHelp(command));
    each.addHelpText('after', () => examplesHelp(each));
    watchRepeatedFlags(each, (name) => {
      notice(`warning: ${repeatedWarning(name)}`);
    });
  }
  return command;
}

/**
 * Help for the global options. It lists only their names, so that a command's own help is not
 * scrolled off the screen.
 */
function globalOptionsHelp(program: Command): string {
  const flags = program.options.flatMap(({ short, long }) => (short ? [short, long] : [long]));
  const lines = program.createHelp().boxWrap(flags.join(', '), 78).replace(/^/gm, '  ');
  return `\nGlobal options (see raftctl --help):\n${lines}`;
}

/** `namespace` is for the commands that always use the cluster's full names. */
function globalsOf(command: Command, stdout: StandardOutput, namespace?: '/'): GlobalOptions {
  const options = command.opts<{
    endpoints: string;
    namespace?: string;
    output: OutputFormat;
    timeout: number;
  }>();
  const source = command.getOptionValueSource('endpoints');
  const environment = { ...process.env };
  const isForeign = source === 'env' && isForeignUrl(environment['RAFTD_URL']);
  const isSet = ('RAFTD_URL' in environment && !isForeign) || 'RAFTD_URL_FILE' in environment;
  const hasUrl = source !== 'cli' && isSet;
  const field = source === 'env' ? 'RAFTD_ENDPOINTS' : '--endpoints';
  // These getters validate on use, so that commands that never connect work even if the variables
  // are invalid.
  return {
    get given(): Settings {
      const target = hasUrl ? undefined : normalizeEndpoints(options.endpoints, field, false);
      return { target, options: { namespace: namespace ?? options.namespace }, environment };
    },
    get settings(): Settings {
      return assertFlagsApply(command, withUrl(this.given));
    },
    get endpoints(): string {
      return String(this.settings.target);
    },
    endpointsGiven: hasUrl || source !== 'default',
    output: options.output,
    stdout,
    timeoutMs: options.timeout,
  };
}

/** The command and its subcommands at every level. */
export function allCommands(command: Command): Command[] {
  return [command, ...command.commands.flatMap(allCommands)];
}
