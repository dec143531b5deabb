import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withFakeClock } from '../fake-clock.js';

/** A network namespace with one address, its own firewall and its own wall clock. */
export class Host {
  readonly address: string;
  readonly #namespace: ChildProcess;
  readonly #clockFile: string;

  constructor(address: string, namespace: ChildProcess, directory: string) {
    this.address = address;
    this.#namespace = namespace;
    this.#clockFile = join(directory, `clock-${address}`);
    this.stepClock(0);
  }

  /** The command prefix that runs a program on this host. */
  get wrapper(): readonly [string, ...string[]] {
    return ['nsenter', ...enter(this.#namespace), ...withFakeClock({ file: this.#clockFile })];
  }

  /** Sets the offset of the wall clock. The monotonic clock is not affected. */
  stepClock(seconds: number): void {
    writeFileSync(`${this.#clockFile}.new`, `${seconds < 0 ? '' : '+'}${seconds}\n`);
    renameSync(`${this.#clockFile}.new`, this.#clockFile);
  }

  /** Drops incoming packets from exactly these hosts. */
  dropFrom(hosts: readonly Host[]): void {
    execute(
      this.#namespace,
      ['nft', '-f', '-'],
      [
        'add table ip faults',
        'add chain ip faults input { type filter hook input priority 0; }',
        'flush chain ip faults input',
        ...hosts.map(({ address }) => `add rule ip faults input ip saddr ${address} drop`),
      ],
    );
  }
}

/** Hosts on a bridge that has no link to the machine's own network. */
export class Network {
  readonly hosts: Host[] = [];
  readonly #namespaces: ChildProcess[] = [];

  async start(count: number, directory: string): Promise<void> {
    const hub = await this.#createNamespace();
    ip(hub, 'link add hub type bridge', 'link set hub up');
    for (let index = 1; index <= count; index += 1) {
      const namespace = await this.#createNamespace();
      const address = `192.0.2.${index}`;
      ip(hub, `link add port${index} type veth peer name eth0 netns ${namespace.pid}`);
      ip(hub, `link set port${index} master hub up`);
      ip(namespace, `address add ${address}/24 dev eth0`, 'link set eth0 up', 'link set lo up');
      this.hosts.push(new Host(address, namespace, directory));
    }
  }

  [Symbol.dispose](): void {
    for (const namespace of this.#namespaces) namespace.kill();
  }

  /** The namespace lives as long as `cat`, which exits with this process. */
  async #createNamespace(): Promise<ChildProcess> {
    const child = spawn('unshare', ['--net', 'cat']);
    this.#namespaces.push(child);
    child.stdin.write('\n');
    await once(child.stdout, 'data');
    return child;
  }
}

function enter(namespace: ChildProcess): string[] {
  return ['--target', String(namespace.pid), '--net'];
}

function ip(namespace: ChildProcess, ...commands: string[]): void {
  execute(namespace, ['ip', '-batch', '-'], commands);
}

function execute(namespace: ChildProcess, command: string[], lines: string[]): void {
  execFileSync('nsenter', [...enter(namespace), ...command], { input: `${lines.join('\n')}\n` });
}
