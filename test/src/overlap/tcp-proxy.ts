import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

/** The direction in which traffic is blocked. */
export type Cut = 'both-ways' | 'requests' | 'replies';

interface Pair {
  readonly near: Socket;
  readonly far: Socket;
}

/**
 * A proxy between one worker and one node. While cut, it keeps connections open and buffers data.
 * When healed, it delivers that data, as TCP does after a partition.
 */
export class TcpProxy {
  readonly #server: Server;
  readonly #target: { readonly host: string; readonly port: number };
  readonly #pairs = new Set<Pair>();
  #cut: Cut | undefined;
  #ends: (() => void)[] = [];

  private constructor(address: string) {
    const [host = '', port] = address.split(':');
    this.#target = { host, port: Number(port) };
    this.#server = createServer((near) => this.#join(near));
  }

  static async start(address: string): Promise<TcpProxy> {
    const proxy = new TcpProxy(address);
    proxy.#server.listen(0, '127.0.0.1');
    await once(proxy.#server, 'listening');
    return proxy;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  cut(cut: Cut): void {
    this.#cut = cut;
    for (const pair of this.#pairs) this.#hold(pair);
  }

  /** Blocks both directions and closes the node's side. The worker sees the close after healing. */
  drop(): void {
    this.cut('both-ways');
    for (const { far } of this.#pairs) far.destroy();
  }

  heal(): void {
    this.#cut = undefined;
    for (const { near, far } of this.#pairs) {
      near.resume();
      far.resume();
    }
    for (const end of this.#ends.splice(0)) end();
  }

  close(): void {
    this.heal();
    this.#server.close();
    for (const { near, far } of this.#pairs) {
      near.destroy();
      far.destroy();
    }
  }

  #join(near: Socket): void {
    const far = connect(this.#target);
    const pair = { near, far };
    this.#pairs.add(pair);
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      from.on('data', (bytes) => to.write(bytes));
      from.on('error', () => undefined);
      from.on('close', () => this.#afterCut(() => to.destroy()));
    }
    near.on('close', () => this.#pairs.delete(pair));
    if (this.#cut !== undefined) this.#hold(pair);
  }

  #hold({ near, far }: Pair): void {
    if (this.#cut !== 'replies') near.pause();
    if (this.#cut !== 'requests') far.pause();
  }

  /** A close is delayed by a partition, just like data. */
  #afterCut(end: () => void): void {
    if (this.#cut === undefined) end();
    else this.#ends.push(end);
  }
}
