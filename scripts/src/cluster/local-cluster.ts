import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { connect, type ConnectOptions } from '@raftd/client';

import { Certificates } from './certificates.js';
import { NodeExited, NodeProcess } from './node-process.js';
import { allocatePorts } from './ports.js';

const EXIT_ADDRESS_IN_USE = 10;
const PORT_TRIES = 5;
const LONG_ELECTION_TIMEOUT = ['--election-timeout', '1s'];

export interface ClusterOptions {
  readonly nodes: number;
  /** Creates certificates, requires TLS and turns authentication on, with the user `admin`. */
  readonly secure?: boolean;
  /** Further `raftd` flags for every node. */
  readonly flags?: readonly string[];
  /**
   * Keeps the election timeout that `raftd` ships with. Otherwise a cluster of several nodes has a
   * longer timeout, so that a busy machine causes no elections. `flags` can override the timeout in
   * both cases.
   */
  readonly shippedTiming?: boolean;
  /** The parent of the data directories. Default: a temporary directory that `stop` removes. */
  readonly directory?: string;
  /** Loopback ports. By default, free ports are chosen, with a retry if one is taken. */
  readonly ports?: readonly number[];
  /** A prefix for each node's command line. */
  readonly wrapper?: (id: string) => readonly string[];
  /** Returns a node's `raftd` script at each start. Default: this checkout's. */
  readonly bin?: (id: string) => string | undefined;
}

/** Starts `n1` … `nN` and resolves when every one of them has printed its ready line. */
export async function startCluster(options: ClusterOptions): Promise<LocalCluster> {
  const temporary = options.directory === undefined;
  const directory = options.directory ?? (await mkdtemp(join(tmpdir(), 'raftd-')));
  for (let attempt = 1; ; attempt += 1) {
    const ports = options.ports ?? (await allocatePorts(options.nodes));
    const cluster = new LocalCluster(options, ports, { directory, temporary });
    try {
      await cluster.start();
      return cluster;
    } catch (error) {
      await cluster.killAll();
      const taken = error instanceof NodeExited && error.exit.code === EXIT_ADDRESS_IN_USE;
      if (options.ports === undefined && taken && attempt < PORT_TRIES) continue;
      await cluster.stop();
      throw error;
    }
  }
}

/** A cluster of `raftd` child processes on loopback ports. */
export class LocalCluster {
  readonly directory: string;
  readonly certificates: Certificates;
  readonly #temporary: boolean;
  readonly #options: ClusterOptions;
  readonly #addresses = new Map<string, string>();
  /** The initial members, as listed in `--peers`. */
  readonly #peers: string;
  /** For nodes that joined later, the flags that replace `--peers`. */
  readonly #joined = new Map<string, readonly string[]>();
  readonly #nodes = new Map<string, NodeProcess>();

  constructor(
    options: ClusterOptions,
    ports: readonly number[],
    place: { readonly directory: string; readonly temporary: boolean },
  ) {
    this.#options = options;
    this.directory = place.directory;
    this.certificates = new Certificates(join(place.directory, 'certs'));
    this.#temporary = place.temporary;
    ports.forEach((port, position) => {
      this.#addresses.set(`n${position + 1}`, `127.0.0.1:${port}`);
    });
    this.#peers = [...this.#addresses].map(([id, address]) => `${id}=${address}`).join(',');
  }

  get ids(): readonly string[] {
    return [...this.#addresses.keys()];
  }

  /** `ws://HOST:PORT,HOST:PORT,…` of every node. */
  get endpoints(): string {
    return `${this.#options.secure ? 'wss' : 'ws'}://${[...this.#addresses.values()].join(',')}`;
  }

  /** The options of a client with full access. */
  get admin(): ConnectOptions {
    return this.#options.secure ? { tls: this.certificates.of('admin') } : {};
  }

  address(id: string): string {
    const address = this.#addresses.get(id);
    if (address === undefined) throw new Error(`no node ${id} in this cluster`);
    return address;
  }

  node(id: string): NodeProcess {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`node ${id} was not started`);
    return node;
  }

  dataDirectory(id: string): string {
    return join(this.directory, `${id}.raftd`);
  }

  /** The flags a node of this cluster is started with. */
  flags(id: string): readonly string[] {
    const place = this.#joined.get(id) ?? ['--peers', this.#peers];
    const tls = this.#options.secure ? this.certificates.flags(id) : [];
    const { nodes, shippedTiming, flags = [] } = this.#options;
    const timing = shippedTiming || nodes === 1 ? [] : LONG_ELECTION_TIMEOUT;
    return [...place, ...tls, '--log-level', 'warn', ...timing, ...flags];
  }

  /** Allocates an address for a new node. `startNode` then makes it join. */
  async addNode(): Promise<string> {
    const id = `n${Math.max(...this.ids.map((name) => Number(name.slice(1)))) + 1}`;
    const [port] = await allocatePorts(1);
    const address = `127.0.0.1:${port}`;
    if (this.#options.secure) await this.certificates.create('node', id, address, '--force');
    this.#joined.set(id, ['--advertise', address, '--join', this.endpoints]);
    this.#addresses.set(id, address);
    return id;
  }

  /** Stops tracking a node, which must have exited. */
  forgetNode(id: string): void {
    if (this.#nodes.get(id)?.running === true) throw new Error(`${id} is still running`);
    this.#addresses.delete(id);
    this.#nodes.delete(id);
  }

  /**
   * Starts all nodes. For a secure cluster, also creates certificates and enables authentication.
   */
  async start(): Promise<void> {
    const { secure } = this.#options;
    if (secure && !existsSync(this.certificates.ca))
      await this.certificates.create('init', '--peers', this.#peers);
    await Promise.all(this.ids.map((id) => this.startNode(id)));
    if (!secure) return;
    await using client = await connect(this.endpoints, { ...this.admin, timeoutMs: 60_000 });
    await client.auth.enable({ timeoutMs: 60_000 });
  }

  /** Starts a stopped node on its data directory. `flags` apply to this start only. */
  async startNode(id: string, flags: readonly string[] = []): Promise<NodeProcess> {
    const running = this.#nodes.get(id);
    if (running?.running === true) throw new Error(`${id} is running already`);
    const node = new NodeProcess({
      id,
      address: this.address(id),
      directory: this.dataDirectory(id),
      flags: [...this.flags(id), ...flags],
      wrapper: this.#options.wrapper?.(id) ?? [],
      bin: this.#options.bin?.(id),
    });
    this.#nodes.set(id, node);
    await node.ready();
    return node;
  }

  async kill(id: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const node = this.node(id);
    node.kill(signal);
    await node.exited;
  }

  async killAll(): Promise<void> {
    for (const node of this.#nodes.values()) node.kill('SIGKILL');
    await Promise.all([...this.#nodes.values()].map((node) => node.exited));
  }

  /** Stops all nodes, including frozen ones, and removes the directory if it is temporary. */
  async stop(): Promise<void> {
    for (const node of this.#nodes.values()) {
      node.thaw();
      node.kill('SIGTERM');
    }
    await Promise.all([...this.#nodes.values()].map((node) => node.exited));
    if (this.#temporary) await rm(this.directory, { recursive: true, force: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }
}
