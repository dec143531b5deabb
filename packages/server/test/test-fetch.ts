import { type ErrorBody, errorBody } from '@raftd/protocol';
import type { Network, VirtualPeers } from '@raftd/testing/internal';
import type { SnapshotFetchOptions, SnapshotStream } from '../src/index.js';

const LATENCY_MS = 1;
const POLL_MS = 20;
const WINDOW_PARTS = 2;

/** A snapshot download with flow control. */
export class TestFetch implements SnapshotStream {
  readonly #network: Network;
  readonly #local: VirtualPeers;
  readonly #remote: VirtualPeers | undefined;
  readonly #options: SnapshotFetchOptions;
  #inFlight = 0;
  #next: (() => void) | undefined;
  #total: { readonly parts: number; readonly checksum: number } | undefined;
  #taken: number;
  #isFinished = false;
  #isClosed = false;
  #onClosed: (() => void) | undefined;

  constructor(
    network: Network,
    local: VirtualPeers,
    remote: VirtualPeers | undefined,
    options: SnapshotFetchOptions,
  ) {
    this.#network = network;
    this.#local = local;
    this.#options = options;
    this.#taken = options.fromPart;
    this.#remote = remote;
    local.process.after(LATENCY_MS, () => this.#ask());
    this.#watch();
  }

  send(part: number, bytes: Uint8Array, next: () => void): void {
    if (this.#isClosed) return;
    this.#inFlight += 1;
    this.#next = next;
    this.#arrive(() => {
      this.#options.onPart(part, bytes, () => this.#onTaken());
    });
    this.#askForNext();
  }

  end(parts: number | undefined, checksum = 0): void {
    if (parts === undefined) {
      this.#isFinished = true;
      this.#close();
      return;
    }
    this.#arrive(() => {
      this.#total = { parts, checksum };
      this.#close();
      this.#finishIfTaken();
    });
  }

  fail(error: ErrorBody): void {
    this.#arrive(() => this.#break(error));
  }

  onClosed(callback: () => void): void {
    if (this.#isClosed) callback();
    else this.#onClosed = callback;
  }

  #ask(): void {
    const { position, fromPart } = this.#options;
    const hello = this.#local.handlers.hello(this.#options.from.id, 'snapshot');
    const handlers = this.#remote?.handlers;
    if (handlers === undefined || !this.#isConnected()) {
      this.#break(errorBody('UNAVAILABLE', 'the peer is unreachable'));
      return;
    }
    const refusal = handlers.onHello(hello);
    if (refusal !== undefined) this.#break(refusal);
    else {
      const request = { type: 'snapshot-request', position, fromPart } as const;
      handlers.onSnapshotRequest(this.#local.self.id, request, this);
    }
  }

  /**
   * Runs `handle` after the network latency, or fails the download if the connection is cut by
   * then.
   */
  #arrive(handle: () => void): void {
    this.#local.process.after(LATENCY_MS, () => {
      if (this.#isFinished) return;
      if (this.#isConnected()) handle();
      else this.#break(errorBody('UNAVAILABLE', 'the connection broke'));
    });
  }

  /** Polls to detect that the other process has died. */
  #watch(): void {
    this.#local.process.after(POLL_MS, () => {
      if (this.#isClosed) return;
      if (this.#isConnected()) this.#watch();
      else this.#break(errorBody('UNAVAILABLE', 'the connection broke'));
    });
  }

  #isConnected(): boolean {
    const remote = this.#remote;
    if (remote === undefined || remote.process.isStopped) return false;
    const [from, to] = [this.#local.self.id, remote.self.id];
    return this.#network.reaches(from, to) && this.#network.reaches(to, from);
  }

  #onTaken(): void {
    this.#inFlight -= 1;
    this.#taken += 1;
    this.#askForNext();
    this.#finishIfTaken();
  }

  #askForNext(): void {
    const next = this.#next;
    if (next === undefined || this.#inFlight >= WINDOW_PARTS) return;
    this.#next = undefined;
    this.#remote?.process.defer(() => {
      if (!this.#isClosed) next();
    });
  }

  #finishIfTaken(): void {
    const total = this.#total;
    if (this.#isFinished || total === undefined || this.#taken < total.parts) return;
    this.#isFinished = true;
    this.#options.onEnd({ type: 'complete', ...total });
  }

  #break(error: ErrorBody): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#close();
    this.#options.onEnd({ type: 'failed', error });
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#onClosed?.();
  }
}
