/** The parts of `[ws[s]://]HOST:PORT[/PATH]`. */
export interface Endpoint {
  /** `ws://`, `wss://` or empty. */
  readonly scheme: string;
  /** HOST:PORT, with an IPv6 address in brackets. */
  readonly address: string;
  /** The host, without brackets. */
  readonly host: string;
  readonly port: number;
  /** Empty, or a URL path without trailing slashes. */
  readonly path: string;
}

const ENDPOINT = /^(wss?:\/\/)?(\[[^\s\]]+\]|[^\s:/[\]=@?#,]+)(?::(\d{1,5}))?(\/[^\s?#]*)?$/i;
const DEFAULT_PORTS: Readonly<Record<string, string>> = { 'ws://': '80', 'wss://': '443' };

/**
 * Returns undefined if the text is malformed. With a scheme, the port is optional. The host keeps
 * its spelling, which `URL` would change, because addresses are stored and compared as text.
 */
export function parseEndpoint(text: string): Endpoint | undefined {
  const [, prefix = '', host, given, path = ''] = ENDPOINT.exec(text.trim()) ?? [];
  const scheme = prefix.toLowerCase();
  const digits = given ?? DEFAULT_PORTS[scheme];
  const port = Number(digits);
  if (host === undefined || !(port >= 1 && port <= 65_535)) return undefined;
  return {
    scheme,
    address: `${host}:${digits}`,
    host: host.replace(/^\[|\]$/g, ''),
    port,
    path: path.replace(/\/+$/, ''),
  };
}

/** Splits a list whose items are separated by commas or white space. */
export function splitList(text: string): readonly string[] {
  return text.replace(/\s*=\s*/g, '=').match(/[^\s,]+/g) ?? [];
}

/** Splits a list of endpoints. Drops each `ID=`, so that a `--peers` list works too. */
export function splitEndpoints(text: string): readonly string[] {
  return splitList(text).map((item) => item.replace(/^[\w.-]+=/, ''));
}

/** An IPv6 address, a name or an IPv4 address. Some resolvers take `*` for this host. */
const HOST = /^(\[.+\]|\*|[\w-]+(\.[\w-]+)*\.?)$/;

/** A name like `raftd.1` or `123456789012`, which a URL cannot hold, but a resolver can know. */
const NAME_ENDING_IN_NUMBER = /^((?=.*[a-z_-])([\w-]+\.)+)?\d+\.?(:\d+)?$/i;

/** Whether the host of HOST:PORT can exist. It need not be known to any resolver. */
export function hasPossibleHost(address: string): boolean {
  const url = `ws://${address}`;
  return URL.canParse(url) ? HOST.test(new URL(url).hostname) : NAME_ENDING_IN_NUMBER.test(address);
}
