import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/** The lowercase host of `HOST` or `HOST:PORT`, without brackets or a trailing dot. */
export function hostOf(address: string): string {
  return address
    .toLowerCase()
    .replace(/:\d*$/, '')
    .replace(/^\[|\]$|\.$/g, '');
}

/**
 * Returns the reason to refuse a cross-site browser request, or undefined to allow the request.
 * Without TLS, also refuses unknown host names, to prevent DNS rebinding.
 */
export function browserRefusal(
  { headers, socket, method }: IncomingMessage,
  isKnownHost: (host: string) => boolean,
): string | undefined {
  const { host = 'localhost', origin, 'sec-fetch-site': site = 'none' } = headers;
  const name = hostOf(host);
  if (!('encrypted' in socket) && name !== 'localhost' && isIP(name) === 0 && !isKnownHost(name)) {
    return `the host name ${name} is not allowed; add it to --http-hosts, or use an IP address`;
  }
  // Pages cannot forge Sec-Fetch-Site, and it stays valid behind a proxy that changes Host.
  if (site === 'same-origin') return undefined;
  const isLink = method === 'GET' && headers['sec-fetch-mode'] === 'navigate';
  const isOwnOrigin = origin === undefined || origin.split('//')[1] === host.toLowerCase();
  return isOwnOrigin && (site === 'none' || isLink)
    ? undefined
    : 'cross-origin requests are not allowed';
}
