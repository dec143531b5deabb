// `raftds://APP:TOKEN@HOST:PORT,HOST:PORT/NAMESPACE?ca=CERTIFICATE&ca=…`. The token stands
// where a password does, so that tools which hide the passwords of URLs hide it too.

import { X509Certificate } from 'node:crypto';
import { parseApiToken, parseEndpoint } from '@raftd/protocol';
import { invalidArgument } from '../base/errors.js';
import { prefixOf } from './names.js';

export interface ClusterUrl {
  /** Each is HOST:PORT or HOST:PORT/PATH. */
  readonly addresses: readonly string[];
  readonly isSecure: boolean;
  readonly namespace?: string | undefined;
  readonly token?: string | undefined;
  /** The CAs to trust, as PEM data. */
  readonly ca?: string | undefined;
  readonly servername?: string | undefined;
}

/** `URL` accepts only one host. */
const HOSTS = /(?<=^raftds?:\/\/(?:[^@/]*@)?)[^@/?]+(?=[/?]|$)/;
const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** No error contains the text, because that has a token. */
export function parseUrl(field: string, given: string): ClusterUrl {
  const invalid = (problem: string): Error =>
    invalidArgument(field, `${problem}; use the URL as "raftctl app url" prints it`);
  const text = given.trim().replace(/^(["'])(.*)\1$/, '$2');
  const url = /\s/.test(text) ? null : URL.parse(text.replace(HOSTS, 'host'));
  const hosts = HOSTS.exec(text)?.[0].replaceAll(/%2f/gi, '/').split(',');
  if (!url || !hosts) throw invalid('must be one URL that starts with raftds:// or raftd://');
  const isSecure = url.protocol === 'raftds:';
  if (hosts.some((host) => host.includes('raftd_') && /_[0-9a-f]{32}/.test(host)))
    throw invalid('has its token in the wrong place');
  const addresses = hosts.map((host) => {
    const endpoint = parseEndpoint(`${isSecure ? 'wss' : 'ws'}://${host}`);
    if (endpoint === undefined) throw invalid('has an address that is not HOST:PORT');
    return endpoint.address + endpoint.path;
  });
  if ((url.username || url.password) && !parseApiToken(url.password))
    throw invalid('has no complete token');
  if (url.hash || [...url.searchParams.keys()].some((it) => !/^(ca|servername)$/.test(it)))
    throw invalid('has a parameter other than ca and servername');
  if (url.search && !isSecure) throw invalid('has TLS parameters, but starts with raftd://');
  const namespace = url.pathname.replaceAll(/^\/|\/$/g, '') || undefined;
  if (namespace !== undefined) prefixOf(namespace, `the namespace in ${field}`);
  const cas = url.searchParams.getAll('ca').map((it) => {
    try {
      return new X509Certificate(Buffer.from(it, 'base64url')).toString();
    } catch {
      throw invalid('has an incomplete ca');
    }
  });
  const [token, ca] = [url.password || undefined, cas.join('') || undefined];
  const servername = url.searchParams.get('servername') || undefined;
  return { addresses, isSecure, namespace, token, ca, servername };
}

/** Uses only the CA certificates in `ca`, which may be a cluster's secret. */
export function formatUrl({ addresses, namespace = '', token, ...tls }: ClusterUrl): string {
  const all = Array.from(tls.ca?.match(PEM) ?? [], (pem) => new X509Certificate(pem));
  const cas = all.some(({ ca }) => ca) ? all.filter(({ ca }) => ca) : all;
  const query = new URLSearchParams(tls.servername && { servername: tls.servername });
  for (const ca of new Set(cas.map(({ raw }) => raw.toString('base64url')))) query.append('ca', ca);
  const login = token === undefined ? '' : `${namespace}:${token}@`;
  const hosts = addresses.join().replaceAll('/', '%2F');
  const rest = query.size > 0 ? `?${query}` : '';
  return `${tls.isSecure ? 'raftds' : 'raftd'}://${login}${hosts}/${namespace}${rest}`;
}
