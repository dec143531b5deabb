import { type Cut, TcpProxy } from './tcp-proxy.js';

/** One worker's proxies to all nodes, so that a test can partition only that worker. */
export class Uplink {
  /** Maps a node's HOST:PORT to its proxy's loopback port. */
  readonly routes: Readonly<Record<string, number>>;
  readonly #proxies: readonly TcpProxy[];

  private constructor(proxies: ReadonlyMap<string, TcpProxy>) {
    this.#proxies = [...proxies.values()];
    this.routes = Object.fromEntries([...proxies].map(([address, { port }]) => [address, port]));
  }

  static async open(addresses: readonly string[]): Promise<Uplink> {
    const proxies = new Map<string, TcpProxy>();
    for (const address of addresses) proxies.set(address, await TcpProxy.start(address));
    return new Uplink(proxies);
  }

  cut(cut: Cut): void {
    for (const proxy of this.#proxies) proxy.cut(cut);
  }

  drop(): void {
    for (const proxy of this.#proxies) proxy.drop();
  }

  heal(): void {
    for (const proxy of this.#proxies) proxy.heal();
  }

  [Symbol.dispose](): void {
    for (const proxy of this.#proxies) proxy.close();
  }
}
