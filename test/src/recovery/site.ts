import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, RaftdError } from '@raftd/client';
import { allocatePorts, LocalCluster } from '@raftd/scripts';

import { STORED_PORTS } from '../fixtures/archive.js';
import { grow, PATIENT } from '../members.js';
import { type Ran, run } from '../run.js';
import type { Network } from './network-hook.js';

const HOOK = new URL('../../dist/recovery/network-hook.js', import.meta.url).href;
const INHERITED = process.env['NODE_OPTIONS'] ?? '';
const PORT_TRIES = 5;

const portOf = (address: string): number => Number(address.split(':')[1]);

export interface Grant {
  /** The node that the worker connected to. */
  readonly node: string;
  readonly cluster: string;
  readonly token: bigint;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Three nodes, and what an operator can do to them.  */
export class Site {
  readonly cluster: LocalCluster;
  readonly backup: string;
  /** By node, how far its clock is ahead from its next start on. */
  readonly clockOffsetsMs: Map<string, number> = new Map();
  /** By node, the id of the last start that its directory had recorded when it was started. */
  readonly #earlierStarts: Map<string, string | undefined> = new Map();

  /** By node, the address that this site has in `--peers`. */
  readonly #names: ReadonlyMap<string, string>;
  #network: Network = { routes: {}, delayMs: 0 };

  private constructor(ports: readonly number[], flags: readonly string[], namedPorts = ports) {
    const directory = mkdtempSync(join(tmpdir(), 'raftd-'));
    const options = {
      nodes: ports.length,
      shippedTiming: true,
      flags,
      wrapper: (id: string) => [
        'env',
        `SITE_NETWORK=${join(directory, 'network.json')}`,
        `NODE_OPTIONS=--import=${HOOK} ${this.clockOf(id)['NODE_OPTIONS'] ?? INHERITED}`,
      ],
    };
    this.cluster = new LocalCluster(options, ports, { directory, temporary: true });
    this.backup = join(directory, 'backup');
    this.#names = new Map(this.ids.map((id, at) => [id, `127.0.0.1:${namedPorts[at]}`]));
    for (const id of this.ids) this.misroute(id, undefined);
  }

  static async start(flags: readonly string[] = PATIENT, nodes = 3): Promise<Site> {
    for (let attempt = 1; ; attempt += 1) {
      const site = new Site(await allocatePorts(nodes), flags);
      await site.start();
      if (site.running.length === nodes) return site;
      await site[Symbol.asyncDispose]();
      // Another process may have taken a port.
      if (attempt === PORT_TRIES) throw new Error(site.lastLines());
    }
  }

  /** Starts n1 alone, and lets n2 and n3 join it. */
  static async grow(): Promise<Site> {
    const site = await Site.start(PATIENT, 1);
    await grow(site.cluster, 2);
    for (const id of site.ids) site.#earlierStarts.set(id, undefined);
    return site;
  }

  /** Other machines, on which nothing runs yet. */
  static async beside(site: Site, hasSameNames: boolean, flags: readonly string[]): Promise<Site> {
    const ports = await allocatePorts(site.ids.length);
    const named = hasSameNames ? site.ids.map((id) => portOf(site.cluster.address(id))) : ports;
    return new Site(ports, [...PATIENT, ...flags], named);
  }

  /** Stopped nodes with the files of a fixture. Their stored addresses lead to free ports. */
  static async from(fixture: string, nodes: number): Promise<Site> {
    const site = new Site(await allocatePorts(nodes), PATIENT, STORED_PORTS);
    cpSync(fixture, site.cluster.directory, { recursive: true });
    return site;
  }

  get ids(): readonly string[] {
    return this.cluster.ids;
  }

  get peers(): string {
    return this.ids.map((id) => `${id}=${this.#nameOf(id)}`).join(',');
  }

  /** A node that joined later has no other name than its address. */
  #nameOf(id: string): string {
    return this.#names.get(id) ?? this.cluster.address(id);
  }

  /** The variables with which a process resolves the site's names as its nodes do. */
  get environment(): Record<string, string> {
    const path = join(this.cluster.directory, 'network.json');
    return { SITE_NETWORK: path, NODE_OPTIONS: `--import=${HOOK} ${INHERITED}` };
  }

  /** The flags that repair a node. One that began alone needs the addresses of the others. */
  rejoinFlags(id: string): string[] {
    const hasOthers = this.cluster.flags(id).includes('--join');
    return hasOthers ? ['--rejoin'] : ['--rejoin', '--peers', this.peers];
  }

  /** Lets the name of `id` lead to that node of another site, or to the right one again. */
  misroute(id: string, to: Site | undefined): void {
    const port = portOf((to ?? this).cluster.address(id));
    const routes = { ...this.#network.routes, [portOf(this.#nameOf(id))]: port };
    this.#setNetwork({ ...this.#network, routes });
  }

  delayAnswers(delayMs: number): void {
    this.#setNetwork({ ...this.#network, delayMs });
  }

  #setNetwork(network: Network): void {
    this.#network = network;
    const path = join(this.cluster.directory, 'network.json');
    writeFileSync(`${path}.new`, JSON.stringify(network));
    renameSync(`${path}.new`, path);
  }

  lastLines(ids: readonly string[] = this.ids): string {
    return ids.map((id) => this.cluster.node(id).stderr.trim().split('\n').at(-1)).join('\n');
  }

  get running(): readonly string[] {
    return this.ids.filter((id) => this.#isStarted(id) && this.cluster.node(id).running);
  }

  #isStarted(id: string): boolean {
    return this.#earlierStarts.has(id);
  }

  clockOf(id: string): Record<string, string> {
    const offsetMs = this.clockOffsetsMs.get(id);
    if (!offsetMs) return {};
    const script = `const { now } = Date; Date.now = () => now() + ${offsetMs}`;
    return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(script)}` };
  }

  raftctl(args: readonly string[], id = ''): Promise<Ran> {
    const environment = { RAFTD_ENDPOINTS: this.cluster.endpoints, ...this.clockOf(id) };
    return run('raftctl', args, { environment });
  }

  async stop(ids: readonly string[] = this.ids): Promise<void> {
    await Promise.all(ids.filter((id) => this.#isStarted(id)).map((id) => this.cluster.kill(id)));
  }

  /** Starts the stopped ones at the same time. Resolves when each is ready or has exited. */
  async start(ids: readonly string[] = this.ids, flags: readonly string[] = []): Promise<void> {
    const stopped = ids.filter((id) => !this.running.includes(id));
    for (const id of stopped) this.#earlierStarts.set(id, this.#startsIn(id)[0]);
    await Promise.allSettled(
      stopped.map((id) => this.cluster.startNode(id, [...this.#place(id), ...flags])),
    );
  }

  #place(id: string): readonly string[] {
    const address = this.cluster.address(id);
    if (this.#nameOf(id) === address) return [];
    return ['--peers', this.peers, '--listen', address, '--advertise', address];
  }

  /** Waits until the running nodes of `ids`, which have one leader, have saved all their starts. */
  async untilStartsAreKnown(ids: readonly string[] = this.ids): Promise<void> {
    const running = (): string[] => ids.filter((id) => this.running.includes(id));
    const isKnown = (id: string): boolean => {
      const [start] = this.#startsIn(id);
      if (start === undefined || start === this.#earlierStarts.get(id)) return false;
      return running().every((other) => this.#startsIn(other).includes(start));
    };
    const deadlineMs = performance.now() + 30_000;
    while (!running().every(isKnown)) {
      if (performance.now() > deadlineMs)
        throw new Error(`${ids.join()} did not save their starts`);
      await sleep(50);
    }
  }

  /** The id of the last start of each node, as `known.json` of `id` has it. Its own comes first. */
  #startsIn(id: string): readonly (string | undefined)[] {
    const path = join(this.cluster.dataDirectory(id), 'known.json');
    if (!existsSync(path)) return [];
    const [text = ''] = readFileSync(path, 'utf8').split('\n');
    const { starts = [] } = JSON.parse(text) as { starts?: { id: string; recent: string[] }[] };
    const others = starts.map(({ recent }) => recent[0]);
    return [starts.find((one) => one.id === id)?.recent[0], ...others];
  }

  async wipe(ids: readonly string[] = this.ids): Promise<void> {
    await this.stop(ids);
    for (const id of ids) rmSync(this.cluster.dataDirectory(id), { recursive: true, force: true });
  }

  async restore(ids: readonly string[] = this.ids, flags: readonly string[] = []): Promise<Ran[]> {
    await this.stop(ids);
    const { peers } = this;
    const restoring = ids.map((id) => {
      const place = ['--id', id, '--data-dir', this.cluster.dataDirectory(id), '--peers', peers];
      return this.raftctl(['snapshot', 'restore', this.backup, ...place, ...flags], id);
    });
    return Promise.all(restoring);
  }

  /** Copies a stopped node's directory to its `.old` twin, or back. */
  copy(id: string, direction: 'aside' | 'back'): void {
    const directory = this.cluster.dataDirectory(id);
    const old = `${directory}.old`;
    const [from, to] = direction === 'aside' ? [directory, old] : [old, directory];
    rmSync(to, { recursive: true, force: true });
    const filter = (path: string): boolean => !path.endsWith('ballast');
    if (existsSync(from)) cpSync(from, to, { recursive: true, filter });
  }

  /** Takes a lock as a new worker that knows only `node`. Undefined if it gets none in time. */
  async grant(node: string, timeoutMs = 60_000): Promise<Grant | undefined> {
    const fromMs = performance.now();
    const signal = AbortSignal.timeout(timeoutMs);
    try {
      await using client = await connect(this.cluster.address(node), {
        timeoutMs,
        callTimeoutMs: timeoutMs,
      });
      const { cluster } = await client.members.list({ signal });
      // Each lock is new, because the holder of an earlier one may have been cut off by a kill.
      const held = await client
        .election(`${node}/${fromMs}`)
        .campaign({ candidate: node, ttlMs: 5_000, signal });
      const grant = { node, cluster, token: held.token, fromMs, toMs: performance.now() };
      await held.resign().catch(() => undefined);
      return grant;
    } catch (error) {
      if (error instanceof RaftdError || signal.aborted) return undefined;
      throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    await this.cluster.stop();
  }
}
