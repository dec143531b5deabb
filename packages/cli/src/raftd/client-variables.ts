import { X509Certificate } from 'node:crypto';
import {
  collectSettings,
  type Environment,
  type RawSettings,
  variableOf,
} from '@raftd/node/internal';
import { intendedPath } from '@raftd/node/internal/values';
import { commonName, readPems } from '@raftd/transport';
import type { ConfigFile } from './config-file.js';

const FILE_KEYS = ['tls-ca', 'tls-cert', 'tls-key'] as const;

/** Nodes, workers and raftctl all read these. */
const FILES: readonly string[] = FILE_KEYS.map(variableOf);
const SECRET = 'RAFTD_SECRET_FILE';

/**
 * Leaves out the TLS variables of an operator who has logged in with raftctl in the same shell.
 * `RAFTD_ENDPOINTS`, which no node reads, shows such a shell. Elsewhere they are the node's own
 * settings, and a mistake in them must stop it.
 */
export function withoutClientVariables(
  environment: Environment,
  flags: RawSettings,
  file: ConfigFile | undefined,
): { readonly environment: Environment; readonly warnings: readonly string[] } {
  const without = (names: readonly string[]): Environment =>
    Object.fromEntries(Object.entries(environment).filter(([name]) => !names.includes(name)));
  if (!environment['RAFTD_ENDPOINTS']) return { environment, warnings: [] };
  const own = collectSettings(flags, {}, file);
  if (own.has('secret-file')) return { environment: without([...FILES, SECRET]), warnings: [] };
  const sourced = collectSettings(flags, environment, file);
  const cert = sourced.get('tls-cert');
  const hasOwn = FILE_KEYS.every((key) => file?.values[key]);
  const id = sourced.get('id')?.value.trim() ?? 'n1';
  if (cert?.source !== 'RAFTD_TLS_CERT' || !hasOwn || nameIn(cert.value) === id)
    return { environment: without(own.has('tls-cert') ? [SECRET] : []), warnings: [] };
  const warning =
    `RAFTD_TLS_CERT names no readable certificate of ${id}, so the node ignores ` +
    `${FILES.join(', ')} and uses the files in ${file?.path}`;
  return { environment: without([...FILES, SECRET]), warnings: [warning] };
}

function nameIn(path: string): string | undefined {
  try {
    const { cert = '' } = readPems({ cert: intendedPath(path) });
    return commonName(new X509Certificate(cert).toLegacyObject());
  } catch {
    return undefined;
  }
}
