import { UsageError } from './usage-error.js';
import { intendedPath } from './paths.js';
import { ADDRESS_KEYS, type Key, type SourcedSettings } from './settings-sources.js';

export interface TlsSettings {
  readonly cert: string;
  readonly key: string;
  readonly ca: string;
  /**
   * Whether the node also accepts unencrypted connections, and connects without encryption to peers
   * that do not use TLS.
   */
  readonly optional: boolean;
  /** Whether every client must present a certificate, even if it logs in another way. */
  readonly requiresCertificate?: boolean;
  /** The flag, variable or config key that named each file. */
  readonly sources: Readonly<Record<'cert' | 'key' | 'ca', string>>;
}

const TLS_KEYS: readonly Key[] = ['tls-cert', 'tls-key', 'tls-ca', 'tls-mode'];

/**
 * Returns the TLS settings, or undefined if no setting asks for TLS.
 *
 * @throws {UsageError} if TLS is asked for, but one of its files is not named.
 */
export function tlsSettings(
  sourced: SourcedSettings,
  optional: boolean,
  requiresCertificate = false,
): TlsSettings | undefined {
  if (requiresCertificate && optional) {
    const message = '--client-cert-auth needs TLS for all clients; remove --tls-mode optional';
    throw new UsageError('INVALID_VALUE', message);
  }
  const hasScheme = ADDRESS_KEYS.some((key) => /wss:\/\//i.test(sourced.get(key)?.value ?? ''));
  if (!hasScheme && !requiresCertificate && !TLS_KEYS.some((key) => sourced.has(key)))
    return undefined;
  const file = (key: Key): string => {
    const path = sourced.get(key)?.value.trim();
    if (path) return intendedPath(path);
    const needer = requiresCertificate ? 'TLS, which --client-cert-auth requires,' : 'TLS';
    const message = `--${key} is missing: ${needer} needs --tls-cert, --tls-key and --tls-ca`;
    throw new UsageError('INVALID_VALUE', message);
  };
  const source = (key: Key): string => sourced.get(key)?.source ?? `--${key}`;
  const sources = { cert: source('tls-cert'), key: source('tls-key'), ca: source('tls-ca') };
  const files = { cert: file('tls-cert'), key: file('tls-key'), ca: file('tls-ca') };
  return { ...files, optional, ...(requiresCertificate && { requiresCertificate }), sources };
}
