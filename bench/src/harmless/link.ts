import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** TCP proxies that stand for one network link. Its connections share the rate equally. */
export class Link implements Disposable {
  readonly #delayMs: number;
  readonly #bytesPerMs: number;
  readonly #servers: Server[] = [];
  readonly #busyUntilMs = { up: 0, down: 0 };

  constructor(roundTripMs: number, bitsPerSecond: number) {
    this.#delayMs = roundTripMs / 2;
    this.#bytesPerMs = bitsPerSecond / 8_000;
  }

  /** Returns the address that reaches the local `port` over this link. */
  async proxyTo(port: number): Promise<string> {
    const server = createServer((near) => {
      const far = connect(port, '127.0.0.1');
      void this.#forward(near, far, 'up');
      void this.#forward(far, near, 'down');
    });
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  [Symbol.dispose](): void {
    for (const server of this.#servers) server.close();
  }

  async #forward(from: Socket, to: Socket, direction: 'up' | 'down'): Promise<void> {
    to.on('error', () => undefined).setNoDelay();
    try {
      for await (const bytes of from as AsyncIterable<Buffer>) {
        const startMs = Math.max(performance.now(), this.#busyUntilMs[direction]);
        this.#busyUntilMs[direction] = startMs + bytes.length / this.#bytesPerMs;
        const waitMs = this.#busyUntilMs[direction] - performance.now();
        if (waitMs >= 1) await sleep(waitMs);
        // Timers with the same delay fire in order.
        setTimeout(() => to.write(bytes), this.#delayMs);
      }
    } catch {
      // A reset ends the connection like a close.
    }
    setTimeout(() => to.destroy(), this.#delayMs);
  }
}
