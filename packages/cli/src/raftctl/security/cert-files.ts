import { createPrivateKey, randomUUID, X509Certificate } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { isIP } from 'node:net';
import { dirname, join } from 'node:path';
import { domainToASCII } from 'node:url';
import {
  Authority,
  createAuthority,
  type KeyPair,
  type Subject,
} from '@raftd/node/internal/authority';
import {
  intendedPath,
  LOOPBACK_HOSTS,
  NODE_ID_PATTERN,
  NODE_ID_RULE,
  parseHostPort,
  parsePeers,
} from '@raftd/node/internal/values';
import { syncOutputDirectory } from '@raftd/storage/internal/platform';
import { parseClusterSecret, readClusterSecret, readPems } from '@raftd/transport';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

export interface IssueOptions {
  /** The directory for the new files. */
  readonly out: string;
  readonly days: number;
  readonly caDir?: string;
  readonly force?: boolean;
}

export interface InitOptions extends IssueOptions {
  readonly peers: string;
  readonly host?: readonly string[];
}

interface NewFile {
  readonly path: string;
  readonly text: string;
  readonly mode: number;
}

/** Creates a cluster's secret, and the certificate with which workers verify its nodes. */
export async function createSecret(file: string): Promise<string[]> {
  const path = intendedPath(file);
  if (['', '-'].includes(path)) throw usage('name a file for the secret, such as raftd.secret');
  const files = secretFiles(path, await newSecret('first-secret'));
  assertReplaceable(files, dirname(path), 'choose another name');
  return write(files, dirname(path), 'FILE');
}

/** The text of a new secret. */
export async function newSecret(use: 'first-secret' | 'next-secret'): Promise<string> {
  const ca = await createAuthority(use);
  const admin = await (await Authority.from(ca)).issue({ name: 'admin' }, Infinity);
  return admin.crt + admin.key + ca.crt + ca.key;
}

/** Overwrites a secret and its `.crt` file. Returns their paths. */
export function overwriteSecret(path: string, text: string): string[] {
  const files = secretFiles(path, text);
  assertReplaceable(files, dirname(path), undefined);
  const targets = files.map((it) => ({
    ...it,
    path: existsSync(it.path) ? realpathSync(it.path) : it.path,
  }));
  // The secret comes last, so that the same step is repeated after an interruption.
  write(targets.toReversed(), dirname(path), '--secret-file');
  return files.map((it) => it.path);
}

function secretFiles(path: string, text: string): readonly NewFile[] {
  return [
    { path, text, mode: 0o600 },
    { path: `${path}.crt`, text: parseClusterSecret(text).trusted, mode: 0o644 },
  ];
}

/** Creates a CA and certificates for each node and the user `admin`. Returns the file paths. */
export async function init(options: InitOptions): Promise<string[]> {
  const { peers, host = [], days } = options;
  const nodes = parsePeers(peers).map(({ id, address }) => node(id, [address, ...host]));
  const ca = await createAuthority('files');
  const authority = await Authority.from(ca);
  const pairs = new Map([['ca', ca]]);
  for (const subject of [...nodes, { name: 'admin' }]) {
    pairs.set(subject.name, await authority.issue(subject, days));
  }
  const force = isUnfinished(intendedPath(options.out));
  return save(pairs, { ...options, force }, 'choose another directory');
}

/**
 * Whether an interrupted `raftctl cert init` left `ca.key` in the directory, with the matching
 * certificate still under its temporary name.
 */
function isUnfinished(directory: string): boolean {
  const read = (file: string): Buffer => readFileSync(join(directory, file));
  const has = (file: string): boolean => existsSync(join(directory, file));
  const matchesKey = (file: string): boolean => {
    try {
      return new X509Certificate(read(file)).checkPrivateKey(createPrivateKey(read('ca.key')));
    } catch {
      return false;
    }
  };
  if (has('ca.crt') || !has('ca.key')) return false;
  return readdirSync(directory).some(
    (it) => /^ca\.crt\.[\da-f-]{36}\.tmp$/.test(it) && matchesKey(it),
  );
}

export function issueNode(
  id: string,
  hosts: readonly string[],
  options: IssueOptions,
): Promise<string[]> {
  if (!NODE_ID_PATTERN.test(id)) throw usage(`'${id}' is not a node id: ${NODE_ID_RULE}`);
  const kept = hostsOf(join(intendedPath(options.out), `${id}.crt`));
  return issue(node(id, [...hosts, ...kept]), options);
}

/** The host names and IP addresses in a certificate file. None if it is missing or damaged. */
function hostsOf(path: string): string[] {
  try {
    const { subjectAltName = '' } = new X509Certificate(readPems({ cert: path }).cert ?? '');
    const hosts = subjectAltName.match(/(?<=(^|, )(DNS|IP Address):)[^,"]+/g) ?? [];
    return hosts.map((host) => (isIP(host) === 6 ? new URL(`ws://[${host}]`).hostname : host));
  } catch {
    return [];
  }
}

export function issueClient(name: string, options: IssueOptions): Promise<string[]> {
  if (!/^\w[\w.@+-]{0,63}$/.test(name)) {
    throw usage(
      `'${name}' is not a user name: use 1 to 64 letters, digits or the symbols "_.@+-", ` +
        'starting with a letter, digit or underscore',
    );
  }
  if (/^ca$/i.test(name)) throw usage(`the file name ${name}.crt is reserved for the CA`);
  return issue({ name }, options);
}

function node(name: string, addresses: readonly string[]): Subject {
  if (/^(ca|admin)$/i.test(name))
    throw usage(`the file name ${name}.crt is reserved; choose another node id`);
  const hosts = addresses.map((address) => {
    const host = parseHostPort(address)?.host ?? address.replace(/^\[|\]$/g, '');
    if (isIP(host) !== 0) return host;
    const ascii = host.includes('/') ? '' : domainToASCII(host);
    if (/^(\*\.)?[\w.-]{1,253}$/.test(ascii)) return ascii;
    throw usage(`'${address}' is not a DNS name or an IP address`);
  });
  return { name, hosts: [...new Set([...hosts, name, ...LOOPBACK_HOSTS])] };
}

async function issue(subject: Subject, options: IssueOptions): Promise<string[]> {
  const pair = await (await authorityOf(options)).issue(subject, options.days);
  return save(new Map([[subject.name, pair]]), options, 'use --force to replace it');
}

async function authorityOf({ caDir, out }: IssueOptions): Promise<Authority> {
  // `addCredentialFlags` has copied `--secret-file` into the variable.
  const secret = caDir === undefined && process.env['RAFTD_SECRET_FILE'];
  const directory = intendedPath(caDir ?? out);
  const read = (file: string): string => readPems({ ca: join(directory, file) }).ca ?? '';
  try {
    return await Authority.from(
      secret
        ? parseClusterSecret(readClusterSecret(intendedPath(secret))).issuer
        : { crt: read('ca.crt'), key: read('ca.key') },
    );
  } catch (error) {
    const what = secret ? 'the secret' : `ca.crt and ca.key in ${directory}`;
    throw usage(`cannot use ${what} (see --ca-dir): ${(error as Error).message}`);
  }
}

function save(
  pairs: ReadonlyMap<string, KeyPair>,
  options: IssueOptions,
  advice: string,
): string[] {
  const directory = intendedPath(options.out);
  const files = [...pairs].flatMap(([name, { crt, key }]) => [
    { path: join(directory, `${name}.crt`), text: crt, mode: 0o644 },
    { path: join(directory, `${name}.key`), text: key, mode: 0o600 },
  ]);
  assertReplaceable(files, directory, options.force === true ? undefined : advice);
  return write(files, directory, '--out');
}

/** With `advice`, no file may exist. */
function assertReplaceable(
  files: readonly NewFile[],
  directory: string,
  advice: string | undefined,
): void {
  const inTheWay = files.filter(({ path }) => existsSync(path) && statSync(path).isDirectory());
  if (inTheWay.length > 0) {
    const paths = inTheWay.map(({ path }) => path).join(' ');
    throw usage(
      `remove these directories: ${paths}. Docker creates them if a container starts before its ` +
        `files exist, and may have given ${directory} to root`,
    );
  }
  const existing = files.find(({ path }) => existsSync(path));
  if (existing && advice !== undefined) throw usage(`${existing.path} exists; ${advice}`);
}

/** `argument` is the one that has named the directory. */
function write(files: readonly NewFile[], directory: string, argument: string): string[] {
  const suffix = `.${randomUUID()}.tmp`;
  try {
    const created = mkdirSync(directory, { recursive: true });
    for (const { path, text, mode } of files) writeReplacement(path, suffix, text, mode);
    // Write and rename, so that a running node never reads a partial file.
    // `ca.crt` comes last, because it marks `init` as complete.
    const rank = ({ path }: { path: string }): number => Number(path === join(directory, 'ca.crt'));
    for (const { path } of files.toSorted((one, other) => rank(one) - rank(other)))
      renameSync(path + suffix, path);
    syncOutputDirectory(directory, created);
  } catch (error) {
    throw usage(`${argument}: cannot write to ${directory}: ${(error as Error).message}`);
  }
  return files.map(({ path }) => path);
}

/** Under root, the new file gets the owner and group of the old one, so a node can read it. */
function writeReplacement(path: string, suffix: string, text: string, mode: number): void {
  const old = lstatSync(path, { throwIfNoEntry: false });
  const descriptor = openSync(path + suffix, 'wx', mode);
  try {
    writeFileSync(descriptor, text);
    // A certificate is public, and a umask such as 027 would hide it from the node's user.
    if (mode === 0o644) fchmodSync(descriptor, mode);
    if (old?.isFile() && process.geteuid?.() === 0) {
      fchownSync(descriptor, old.uid, old.gid);
      // A key that only its owner and its group could read stays so.
      if ((old.mode & 0o044) === 0o040) fchmodSync(descriptor, mode | 0o040);
    }
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

function usage(message: string): Error {
  return new ExitError(EXIT.usage, message);
}
