import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { domainToASCII } from 'node:url';
import { parseClusterSecret, type Pems, readClusterSecret } from '@raftd/transport';
import { isWildcard, LOOPBACK_HOSTS, parseHostPort } from '../settings/addresses.js';
import { peerAddress, type RaftdSettings } from '../settings/settings.js';
import { issueInProcess } from './issue-process.js';

/**
 * Returns a function that reads the secret, and gives the node's certificate, key and CAs. It
 * issues a new certificate only if the secret has changed.
 */
export function secretCertificate(settings: RaftdSettings, source: string): () => Promise<Pems> {
  let last: { readonly text: string; readonly pems: Pems } | undefined;
  return async () => {
    const text = readClusterSecret(source);
    if (last?.text === text) return last.pems;
    const { issuer, trusted } = parseClusterSecret(text);
    const subject = { name: settings.id, hosts: hostsOf(settings) };
    const { crt, key } = await issueInProcess({ issuer, subject });
    last = { text, pems: { ca: trusted, cert: crt, key } };
    return last.pems;
  };
}

function hostsOf(settings: RaftdSettings): readonly string[] {
  const { id, advertise, listen, httpHosts = [] } = settings;
  const named = [advertise, peerAddress(settings), ...httpHosts].map((address) =>
    isIP(address) === 0
      ? (parseHostPort(address)?.host ?? address.replace(/:\d+$|^\[|\]$/g, ''))
      : address,
  );
  const bound = listen.host === '::' || isWildcard(listen.host) ? ownAddresses() : [listen.host];
  const hosts = [...named, ...bound, id, hostname(), ...LOOPBACK_HOSTS].map((host) =>
    isIP(host) === 0 ? domainToASCII(host) : host.replace(/%.*/, ''),
  );
  return [...new Set(hosts)].filter((host) => host !== '' && host !== '*');
}

function ownAddresses(): readonly string[] {
  try {
    return Object.values(networkInterfaces()).flatMap((all = []) => all.map((it) => it.address));
  } catch {
    // A sandbox may forbid the netlink socket that lists them.
    return [];
  }
}
