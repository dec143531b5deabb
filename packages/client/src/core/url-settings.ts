// Finds a client's URL, and turns it into the settings that it stands for.

import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ConnectOptions, ConnectTarget } from '../api/connect-with.js';
import type { Environment } from '../base/environment.js';
import { invalidArgument } from '../base/errors.js';
import type { Logger } from '../base/ports.js';
import { parseEndpoints } from '../calls/endpoints.js';
import { pathIn, readSecretFile } from '../security/environment.js';
import type { Security } from '../security/options.js';
import { type ClusterUrl, parseUrl } from '../namespace/url.js';

const FILE = 'RAFTD_URL_FILE';
const LOGINS = ['RAFTD_API_TOKEN', 'RAFTD_API_TOKEN_FILE', 'RAFTD_PASSWORD', 'RAFTD_PASSWORD_FILE'];

export interface Settings {
  readonly target: ConnectTarget | undefined;
  readonly options: ConnectOptions;
  readonly environment: Environment;
  readonly url?: Security['url'];
}

/** A program can have its own `RAFTD_URL`, as for its endpoints. That has no login or namespace. */
export function isForeignUrl(text = ''): boolean {
  return /^(?!\W*raftds?:)[^@]+$/i.test(text);
}

/** Refuses settings that contradict the URL. Without a URL, it returns `given`. */
export function withUrl(given: Settings): Settings {
  const { target, options, environment: env } = given;
  if (typeof target === 'string' && /^\W*raftds?:\/\//i.test(target))
    return applied(given, 'the URL', parseUrl('the URL', target));
  // Only a program that names both its nodes and its namespace can leave the variables aside.
  if (target !== undefined && options.namespace !== undefined) return given;
  const [text, path] = [env['RAFTD_URL'], pathIn(env, FILE)];
  if (text === undefined && env[FILE] === undefined) return given;
  if (!path && isForeignUrl(text) && (target ?? env['RAFTD_ENDPOINTS'])) return given;
  if (text && path) throw invalidArgument('RAFTD_URL', `and ${FILE} are both set; unset one`);
  const field = text || env[FILE] === undefined ? 'RAFTD_URL' : FILE;
  // `RAFTD_URL=$(command)` is empty if the command has failed.
  if (!text && !path) throw invalidArgument(field, 'is empty; set it or unset it');
  const url = parseUrl(field, path ? readSecretFile(FILE, path) : (text ?? ''));
  const named = target ?? (env['RAFTD_ENDPOINTS'] || url.addresses);
  const listed = parseEndpoints(Object(named).endpoints ?? named);
  if (listed.every((address) => url.addresses.includes(address)))
    return applied(given, field, url, path && resolve(path));
  const [other, remedy] = target
    ? ['the given endpoints', 'leave them out, or also give a namespace, which is / for none']
    : ['RAFTD_ENDPOINTS', 'unset one'];
  throw invalidArgument(field, `names other nodes than ${other}; ${remedy}`);
}

function applied(given: Settings, field: string, url: ClusterUrl, path?: string): Settings {
  const { target, options, environment: env } = given;
  const { namespace = url.namespace, tls } = options;
  const [other] = [
    url.namespace && namespace !== url.namespace && namespace !== '/' && `namespace ${namespace}`,
    url.token && (options.auth ? 'auth' : LOGINS.find((name) => env[name])),
    url.ca && tls?.ca && 'tls.ca',
  ].filter(Boolean);
  if (other) throw invalidArgument(field, `contradicts ${other}; remove one of them`);
  const ca = url.ca ?? (env['RAFTD_TLS_CA'] || env['RAFTD_SECRET_FILE']);
  const servername = url.servername ?? env['RAFTD_TLS_SERVER_NAME'];
  const endpoints = url.addresses.map((it) => (url.isSecure ? 'wss://' : 'ws://') + it).join();
  return {
    target: Object(target).endpoints ? { ...Object(target), endpoints } : endpoints,
    options: { ...options, namespace, tls: tls && { ...tls, ca: tls.ca ?? url.ca } },
    environment: {
      ...env,
      RAFTD_TLS_CA: ca,
      RAFTD_TLS_SERVER_NAME: servername,
      // An administrator's secret in the same shell must not become the application's login.
      ...(url.token && { RAFTD_API_TOKEN: url.token, RAFTD_SECRET_FILE: undefined }),
    },
    url: { path, namespace: url.namespace },
  };
}

/**
 * Returns a function that reads the token and the CAs from the URL's file again. While the file is
 * unusable, the previous ones stay in use. `auth` is the same object until the token changes.
 */
export function urlReader(first: Security, log: Logger): () => Security {
  const { path = '', namespace } = first.url ?? {};
  let last = first;
  return () => {
    try {
      // Reading a pipe again would block.
      if (!statSync(path).isFile()) return last;
      const { token, ca = last.tls?.ca, ...url } = parseUrl(FILE, readSecretFile(FILE, path));
      if (url.namespace !== namespace) throw invalidArgument(FILE, 'has another namespace now');
      const isSame = token === undefined || token === Object(last.auth).token;
      last = { auth: isSame ? last.auth : { token }, tls: { ca } };
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      const reason = code === 'INVALID_ARGUMENT' ? message : code;
      const text = `could not read ${FILE} again; keeping the previous URL`;
      log.warn({ event: 'credentials_reload_failed', reason }, text);
    }
    return last;
  };
}
