import type { Settings } from '@raftd/client/internal';
import {
  intendedPath,
  PASSWORD_VARIABLES,
  TOKEN_VARIABLES,
  unsetVariables,
} from '@raftd/node/internal/values';
import { type Command, Option } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

const CERTIFICATE_VARIABLES: readonly string[] = ['RAFTD_TLS_CERT', 'RAFTD_TLS_KEY'];

const FLAGS = [
  ['--secret-file <FILE>', 'RAFTD_SECRET_FILE', "log in as admin with the cluster's secret"],
  ['--tls-ca <FILE>', 'RAFTD_TLS_CA', 'use TLS, and trust these CAs'],
  ['--tls-cert <FILE>', 'RAFTD_TLS_CERT', 'log in with this client certificate'],
  ['--tls-key <FILE>', 'RAFTD_TLS_KEY', 'private key for --tls-cert'],
  ['--tls-server-name <NAME>', 'RAFTD_TLS_SERVER_NAME', 'name to expect in node certificates'],
  ['--api-token-file <FILE>', 'RAFTD_API_TOKEN_FILE', 'log in with the API token in this file'],
  ['--user <NAME>', 'RAFTD_USER', 'log in as this user, with a password'],
  ['--password-file <FILE>', 'RAFTD_PASSWORD_FILE', 'file with the password for --user'],
] as const;

/**
 * Adds the credential flags, which set the environment variables that `connect()` reads. Secrets
 * are passed as file paths, never as flag values.
 */
export function addCredentialFlags(program: Command): void {
  const given: Record<string, string> = {};
  for (const [flags, variable, description] of FLAGS) {
    const option = new Option(flags, description).env(variable);
    program.addOption(option).on(`option:${option.name()}`, (value: string) => {
      if (value === '') throw new ExitError(EXIT.usage, `--${option.name()} is empty`);
      given[variable] = flags.endsWith('<FILE>') ? intendedPath(value) : value;
    });
  }
  program.hook('preAction', () => {
    // Credentials given as flags override other kinds of credentials in the environment.
    if ('RAFTD_USER' in given || 'RAFTD_PASSWORD_FILE' in given) unsetVariables(TOKEN_VARIABLES);
    else if ('RAFTD_TLS_CERT' in given || 'RAFTD_SECRET_FILE' in given)
      unsetVariables([...TOKEN_VARIABLES, ...PASSWORD_VARIABLES]);
    if ('RAFTD_SECRET_FILE' in given) unsetVariables([...CERTIFICATE_VARIABLES, 'RAFTD_TLS_CA']);
    Object.assign(process.env, given);
    if ('RAFTD_USER' in given && !PASSWORD_VARIABLES.some((variable) => process.env[variable])) {
      throw new ExitError(EXIT.usage, '--user requires --password-file or RAFTD_PASSWORD');
    }
  });
}

/** Refuses a flag that the URL has replaced. */
export function assertFlagsApply(program: Command, settings: Settings): Settings {
  for (const [flags, variable] of FLAGS) {
    const option = new Option(flags);
    const isFlag = program.getOptionValueSource(option.attributeName()) === 'cli';
    if (isFlag && settings.url && settings.environment[variable] !== process.env[variable])
      throw new ExitError(EXIT.usage, `RAFTD_URL contradicts ${option.long}; remove one of them`);
  }
  return settings;
}

export function passCredentialsOption(): Option {
  return new Option(
    '--pass-credentials',
    "pass raftctl's credentials to CMD in environment variables",
  );
}

/** Keeps the credentials out of the environment of child processes. Call it after connecting. */
export function hideCredentials(): void {
  unsetVariables([
    ...TOKEN_VARIABLES,
    ...PASSWORD_VARIABLES,
    ...CERTIFICATE_VARIABLES,
    'RAFTD_SECRET_FILE',
  ]);
}
