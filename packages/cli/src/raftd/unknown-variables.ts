import { type Environment, KEYS, variableOf } from '@raftd/node/internal';
import leven from 'leven';

const SETTINGS: readonly string[] = [...KEYS, 'config'];

/** Variables that raftctl and the client library use, and that raftd must not report as unknown. */
const CLIENT_VARIABLE =
  /^RAFTD_(ENDPOINTS|TOKEN|ELECTION|HOLDER|USER|TLS_SERVER_NAME|(API_TOKEN|PASSWORD|URL)(_FILE)?)$/;

/** Kubernetes sets these in every pod for a Service whose name starts with "raftd". */
const SERVICE_LINK = /_SERVICE_(HOST|PORT)|_PORT_\d+_|_PORT=(tcp|udp):/;

export interface UnknownVariable {
  readonly variable: string;
  /** The setting that was probably meant. */
  readonly meant: string | undefined;
}

/** The `RAFTD_*` variables that have a value but no effect. */
export function unknownVariables(environment: Environment): readonly UnknownVariable[] {
  return Object.entries(environment).flatMap(([variable, value]) => {
    if (!/^RAFTD_/i.test(variable) || !value) return [];
    if ([...SETTINGS, 'default-listen'].map(variableOf).includes(variable)) return [];
    if (CLIENT_VARIABLE.test(variable) || SERVICE_LINK.test(`${variable}=${value}`)) return [];
    const name = letters(variable.slice('RAFTD_'.length));
    const isPeerList = /^[\w.-]+=\S+:\d+/.test(value);
    const meant = isPeerList ? 'peers' : SETTINGS.find((key) => resembles(name, letters(key)));
    return [{ variable, meant }];
  });
}

function letters(name: string): string {
  return name.toLowerCase().replace(/[-_]/g, '');
}

/**
 * Whether the variable name `name` is probably meant as the setting `key`: it has one wrong letter
 * or swapped letters, or is a longer form, such as CONFIG_FILE for CONFIG.
 */
function resembles(name: string, key: string): boolean {
  // Require an exact match for `id`, because PID and UID differ from it by one letter.
  if (key === 'id') return name === 'id' || name === 'nodeid';
  const sorted = (word: string): string => [...word].sort().join('');
  return leven(name, key) <= 1 || sorted(name) === sorted(key) || name.startsWith(key);
}
