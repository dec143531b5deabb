import type { ReplyBody } from '@raftd/protocol';
import { timeoutAfterReading, type Cancel, timerDelayMs } from '../base/ports.js';
import type { CorePorts } from '../time/timekeeper.js';
import type { Connection } from './connection.js';
import type { Endpoints } from './endpoints.js';

export interface LeaderCheckHost {
  nextRequestId(): number;
  /** Whether the client has a ready connection to this address. */
  isConnected(address: string): boolean;
  connectionTo(address: string): Connection;
  /** Stops using a connection, and sends its calls and watches elsewhere. */
  abandon(connection: Connection, message: string): void;
}

/** How long another node may take to answer, including the handshake, before the next is asked. */
const ANSWER_WAIT_MS = 250;

/**
 * Finds out whether a leader whose reply is late has been replaced. It pings the leader first,
 * because one that is only waiting for its disk still answers. If nothing arrives, it asks another
 * node until that node names a newer leader, or the check is no longer needed. The connection to
 * that node stays open, so a later check opens none.
 */
export class LeaderCheck {
  readonly #ports: CorePorts;
  readonly #endpoints: Endpoints;
  readonly #host: LeaderCheckHost;
  /** The connection whose reply is late. */
  readonly #late: Connection;
  /** The number of frames that `#late` had received when the check began. */
  readonly #framesBefore: number;
  /** The connection to the other node that is asked who the leader is. */
  #asked: Connection | undefined;
  /** The addresses that `#askAnother` no longer chooses. */
  readonly #tried = new Set<string>();
  #cancelTimer: Cancel | undefined;
  #isOver = false;

  constructor(ports: CorePorts, endpoints: Endpoints, host: LeaderCheckHost, late: Connection) {
    this.#ports = ports;
    this.#endpoints = endpoints;
    this.#host = host;
    this.#late = late;
    this.#framesBefore = late.framesReceived;
    if (late.relayTo === undefined) this.#tried.add(late.address);
    late.pingAside();
    this.#pause(late.lateMs / 2);
  }

  /**
   * Whether the check has ended: the leader has sent a frame, no request waits for it, or its
   * connection is closed or abandoned.
   */
  get isOver(): boolean {
    const late = this.#late;
    this.#isOver ||=
      late.closed || late.abandoned || !late.isWaiting || late.framesReceived > this.#framesBefore;
    return this.#isOver;
  }

  /** Asks again after one to two times `delayMs`, so that clients do not all ask at once. */
  #pause(delayMs: number): void {
    this.#after(delayMs * (1 + this.#ports.random()), () => this.#ask());
  }

  #after(delayMs: number, next: () => void): void {
    this.#cancelTimer?.();
    const run = (): void => {
      if (!this.isOver) next();
    };
    const { timers } = this.#ports;
    this.#cancelTimer = timeoutAfterReading(timers, timerDelayMs(delayMs), run, { ref: false });
  }

  /** Asks the same node again if it is connected, and otherwise another one. */
  #ask(): void {
    if (this.#asked?.ready !== true) return this.#askAnother();
    this.#send(this.#asked);
  }

  /** Asks at an untried address. If none is left, the last node asked may still answer. */
  #askAnother(): void {
    const untried = this.#endpoints.addresses.filter((address) => !this.#tried.has(address));
    const connected = untried.filter((address) => this.#host.isConnected(address));
    const verified = untried.filter((address) => !this.#endpoints.isUnverified(address));
    const best = [connected, verified].find(({ length }) => length > 0) ?? untried;
    const address = best[Math.floor(this.#ports.random() * best.length)];
    if (address === undefined) return;
    this.#tried.add(address);
    this.#asked = this.#host.connectionTo(address);
    this.#send(this.#asked);
  }

  #send(connection: Connection): void {
    this.#after(ANSWER_WAIT_MS, () => this.#askAnother());
    const onLost = (): void => {
      // Deferred, because this also runs while the client closes its connections.
      if (connection === this.#asked) this.#after(0, () => this.#askAnother());
    };
    const onReply = (body: ReplyBody): void => this.#onReply(body, connection);
    connection.send({ type: 'status', requestId: this.#host.nextRequestId() }, { onReply, onLost });
  }

  #onReply(body: ReplyBody, from: Connection): void {
    if (this.isOver) return;
    if (body.type === 'status' && body.status.leader !== undefined) {
      this.#endpoints.noteLeader(body.status.leader, body.status.id);
    }
    const { leader } = this.#endpoints;
    if (leader !== undefined && leader.id !== this.#late.welcome?.nodeId) {
      const message = `the node sent no answer, and ${leader.id} now leads in term ${leader.term}`;
      return this.#host.abandon(this.#late, message);
    }
    this.#asked = from;
    // The pauses grow with the silence, which limits the number of requests.
    this.#pause(this.#late.silentMs(this.#ports.clock.monotonicMs()) / 8);
  }
}
