import type { DialOptions, Wire } from '@raftd/client';
import type { RandomStream } from '../../kernel/random.js';
import type { Listeners } from '../storm/listeners.js';
import { ClientEnd, type Down, END, type Up } from './client-end.js';
import type { Latency } from './latency.js';
import { OneWay, type Parcel, type Way } from './one-way.js';
import { ServerEnd } from './server-end.js';
import type { Reader } from './socket-buffer.js';

/** The number of one-way network trips that the TCP handshake and HTTP upgrade take. */
const WAYS_BEFORE_HELLO = 4;

/** The percentage of crashes that clients notice only by a reset after the restart. */
const DOWN_UNNOTICED_PERCENT = 25;
const DOWN_UNNOTICED_MS = 5_000;

/** The time to detect a dead client by missed pings: two to three intervals of 10 s. */
export const PINGS_MISSED_MS: readonly [low: number, high: number] = [20_000, 30_000];
const DEATH_UNNOTICED_PERCENT = 25;

/** TCP's retransmission delay after a repair, which grows with the length of the cut. */
const RESENT_AFTER_MS = 400;
const RESET_AT_MEND_PERCENT = 30;

export interface ConnectionOptions {
  readonly dial: DialOptions;
  readonly reader: Reader;
  readonly way: Way;
  readonly up: Latency;
  readonly down: Latency;
  readonly listeners: Listeners;
  readonly encoded: boolean;
  /** The random stream that decides how the connection ends. */
  readonly fate: RandomStream;
  readonly onOver: () => void;
}

/** Both ends of a client connection. A cut connection stays open until one end times out. */
export class Connection {
  readonly #options: ConnectionOptions;
  readonly #up: OneWay<Up>;
  readonly #down: OneWay<Down>;
  readonly #client: ClientEnd;
  #server: ServerEnd | undefined;
  #isOver = false;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    const { way, dial } = options;
    this.#up = new OneWay<Up>(way, options.up, (parcel) => this.#onArrivalUp(parcel));
    this.#down = new OneWay<Down>(way, options.down, (parcel) => this.#client.arrive(parcel));
    this.#client = new ClientEnd({
      address: dial.address,
      handlers: dial.handlers,
      reader: options.reader,
      encoded: options.encoded,
      up: this.#up,
      down: this.#down,
      onClosing: () => this.#onClientClosing(),
      onClosed: () => this.#onEndClosed(),
    });
    const extraMs = WAYS_BEFORE_HELLO * options.up.nextMs();
    this.#client.open(dial.hello, extraMs);
  }

  get wire(): Wire {
    return this.#client;
  }

  /** Called when the client is killed. The server sees a close, unless the whole host failed. */
  clientVanished(): void {
    const { fate, way } = this.#options;
    const isSilent = fate.percent(DEATH_UNNOTICED_PERCENT);
    const silenceMs = fate.between(...PINGS_MISSED_MS);
    this.#client.vanish();
    this.#onEndClosed();
    if (isSilent) way.eventQueue.at(way.eventQueue.nowMs + silenceMs, () => this.#server?.fail());
    else this.#up.send(END, 0);
  }

  /** Called when the link is repaired. Held data is delivered unless one side has timed out. */
  mended({ isCalm }: { readonly isCalm: boolean }): void {
    const { fate } = this.#options;
    const isReset = fate.percent(RESET_AT_MEND_PERCENT) && !isCalm;
    const resentAfterMs = fate.between(0, RESENT_AFTER_MS);
    if (isReset) {
      this.reset();
      return;
    }
    this.#up.release(resentAfterMs);
    this.#down.release(resentAfterMs);
  }

  /** Resets the connection and notifies both sides. Data in flight is lost. */
  reset(): void {
    const { way, up, down } = this.#options;
    this.#up.break();
    this.#down.break();
    way.eventQueue.at(way.eventQueue.nowMs + down.nextMs(), () => this.#client.fail('ECONNRESET'));
    way.eventQueue.at(way.eventQueue.nowMs + up.nextMs(), () => this.#server?.fail());
  }

  /** Leaves the connection half-open: only the server sees it close. */
  closeAtServer(): void {
    this.#server?.fail();
  }

  /** Closes both ends as if their pings had timed out. */
  timeOut(): void {
    this.#client.fail('ETIMEDOUT');
    this.#server?.fail();
  }

  #onArrivalUp(parcel: Parcel<Up>): void {
    if (this.#server === undefined && !this.#connect()) return;
    if (this.#server?.isClosed === false) {
      this.#server.arrive(parcel);
      return;
    }
    // A running host answers with a reset. A failed host does not answer.
    const { listeners, dial } = this.#options;
    const isThere = listeners.listenerAt(dial.address) !== undefined;
    if (isThere && parcel.item !== END) this.#tellClient('ECONNRESET');
  }

  #connect(): boolean {
    const { listeners, dial, encoded } = this.#options;
    const listener = listeners.listenerAt(dial.address);
    if (listener === undefined) {
      this.#up.break();
      this.#tellClient('ECONNREFUSED');
      return false;
    }
    this.#server = new ServerEnd({
      listener,
      encoded,
      up: this.#up,
      down: this.#down,
      onDown: () => this.#onNodeDown(),
      onClosed: () => this.#onEndClosed(),
    });
    return true;
  }

  #tellClient(reason: string): void {
    const { way, down } = this.#options;
    way.eventQueue.at(way.eventQueue.nowMs + down.nextMs(), () => {
      if (!way.isCut) this.#client.fail(reason);
    });
  }

  /** Data in flight still arrives, followed by a close or by silence. */
  #onNodeDown(): void {
    const { fate } = this.#options;
    const isSilent = fate.percent(DOWN_UNNOTICED_PERCENT);
    const silenceMs = fate.between(0, DOWN_UNNOTICED_MS);
    this.#down.send(END, 0, isSilent ? silenceMs : 0);
    this.#onEndClosed();
  }

  #onClientClosing(): void {
    const { way, up, down, reader } = this.#options;
    const agreedMs = way.eventQueue.nowMs + up.nextMs() + down.nextMs();
    way.eventQueue.at(agreedMs, () => reader.deliver(() => this.#client.closed()));
  }

  #onEndClosed(): void {
    if (this.#isOver || !this.#client.isClosed || this.#server?.isClosed === false) return;
    this.#isOver = true;
    this.#options.onOver();
  }
}
