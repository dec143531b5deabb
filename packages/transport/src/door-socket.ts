import type { Duplex } from 'node:stream';
import { type ErrorBody, errorBody, type ProtocolVersion } from '@raftd/protocol';
import { FrameSocket, type Goodbye } from './frame-socket.js';
import { KeepAlive } from './keep-alive.js';
import type { Timers } from './ports.js';
import type { TransportSettings } from './settings.js';
import type { UnfinishedFrames } from './unfinished-frames.js';
import type { NamedCloseSocket } from './web-socket.js';

export interface DoorSocketOptions {
  readonly socket: NamedCloseSocket;
  /** What the socket reads from. */
  readonly stream: Duplex;
  readonly unfinished: UnfinishedFrames;
  readonly settings: TransportSettings;
  readonly timers: Timers;
  /** Who is at the other side, as an error names it. */
  readonly who: 'client' | 'peer';
  readonly goodbye: Goodbye;
  readonly onBytes: (bytes: Uint8Array) => void;
  /** The hello was accepted, or never will be. Once. */
  readonly onHandshakeDone: () => void;
  /** Once, last. */
  readonly onClosed: () => void;
}

type PauseReason = 'inbox' | 'relay';

/** A ping or pong with all that it may hold. */
const CONTROL_FRAME_BYTES_MAX = 131;

/** A connection at the listening side: frames, a time limit for the hello, and signs of life. */
export class DoorSocket {
  readonly #options: DoorSocketOptions;
  readonly #frames: FrameSocket;
  readonly #keepAlive: KeepAlive;
  #cancelHandshake: (() => void) | undefined;
  /** What came with the latest bytes. */
  #came: 'frame' | 'beat' | undefined;
  #unfinishedBytes = 0;
  readonly #pauses: Record<PauseReason, boolean> = { inbox: false, relay: false };

  constructor(options: DoorSocketOptions) {
    this.#options = options;
    const { socket, settings, timers, who } = options;
    this.#frames = new FrameSocket({
      socket,
      timers,
      closeTimeoutMs: settings.closeTimeoutMs,
      goodbye: options.goodbye,
      onOpen: () => undefined,
      onBytes: (bytes) => {
        this.#came = 'frame';
        this.#keepAlive.heard();
        options.onBytes(bytes);
      },
      onBeat: () => {
        this.#came ??= 'beat';
        this.#keepAlive.heard();
      },
      onClosed: () => this.#onClosed(),
    });
    // After the socket, which has made frames of all that it could.
    options.stream.on('data', (bytes: Buffer) => this.#onRead(bytes.length));
    // A peer pings what it dialled: here its silence alone tells. A client is pinged from here.
    const isPeer = who === 'peer';
    this.#keepAlive = new KeepAlive({
      everyMs: isPeer ? settings.peerPingMs : settings.clientPingMs,
      missesMax: isPeer ? settings.peerSilenceMissesMax : settings.pingMissesMax,
      timers,
      ping: () => (isPeer ? undefined : this.#frames.ping()),
      dead: () => this.terminate(errorBody('UNAVAILABLE', `the ${who} is silent`)),
    });
    this.#cancelHandshake = timers.after(settings.handshakeTimeoutMs, () => {
      this.refuse(errorBody('TIMEOUT', `no hello within ${settings.handshakeTimeoutMs} ms`));
    });
  }

  get isOpen(): boolean {
    return this.#frames.isOpen;
  }

  get isEnding(): boolean {
    return this.#frames.isEnding;
  }

  /** Reading resumes when every reason for a pause has been lifted. */
  pause(reason: PauseReason = 'inbox'): void {
    this.#pauses[reason] = true;
    this.#frames.pause();
  }

  resume(reason: PauseReason = 'inbox'): void {
    this.#pauses[reason] = false;
    if (!this.#pauses.inbox && !this.#pauses.relay) this.#frames.resume();
  }

  get version(): ProtocolVersion {
    return this.#frames.version;
  }

  send(bytes: Uint8Array): void {
    this.#frames.send(bytes);
  }

  bufferedBytes(): number {
    return this.#frames.bufferedBytes();
  }

  /** Says why and closes. */
  refuse(error: ErrorBody): void {
    this.#frames.refuse(error);
  }

  terminate(error: ErrorBody): void {
    this.#frames.terminate(error);
  }

  handshakeDone(): void {
    if (this.#cancelHandshake === undefined) return;
    this.#cancelHandshake();
    this.#cancelHandshake = undefined;
    this.#options.onHandshakeDone();
  }

  /** Peers that are let in are not counted: a storm of clients must not keep the cluster apart. */
  #onRead(bytes: number): void {
    const came = this.#came;
    this.#came = undefined;
    if (came === 'beat' && bytes <= CONTROL_FRAME_BYTES_MAX) return;
    const { who, unfinished } = this.#options;
    const isCounted = this.isOpen && (who === 'client' || this.#cancelHandshake !== undefined);
    this.#unfinishedBytes = came === 'frame' || !isCounted ? 0 : this.#unfinishedBytes + bytes;
    unfinished.update(this, this.#unfinishedBytes);
  }

  #onClosed(): void {
    this.handshakeDone();
    this.#options.unfinished.update(this, 0);
    this.#keepAlive.stop();
    this.#options.onClosed();
  }
}
