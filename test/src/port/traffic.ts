import { connect, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls, type SecureContext } from 'node:tls';
import { Random } from '../random.js';
import { type Conversation, CONVERSATIONS } from './conversations.js';
import { httpHead } from './frames.js';
import { mutate } from './mutate.js';

export interface TrafficOptions {
  readonly seed: number;
  /** Ports on 127.0.0.1. */
  readonly ports: readonly number[];
  readonly token: string;
  /** With and without a client certificate. */
  readonly tls?: { readonly user: SecureContext; readonly anonymous: SecureContext } | undefined;
}

const CONCURRENT = 48;
const STALLED_MAX = 300;
const ANSWER_WAIT_MS = 15_000;

/**
 * After this many connections, all senders wait until each node has answered a new one. Most do not
 * wait for an answer, and would otherwise pile up in the kernel's queue. A follower's connection to
 * the leader then times out in that queue, and so do the valid requests that need it.
 */
const CONNECTIONS_PER_PAUSE = 16;

/** These fit into the kernel's queue, so all of them reach a node. */
const BURST_CONNECTIONS = 480;

const ENDINGS = ['wait', 'wait', 'wait', 'close', 'reset', 'half-close', 'stall'] as const;

const ignore = (): void => undefined;

/**
 * Opens connections that each hold one conversation. The seed and a connection's number decide what
 * it sends, how the bytes are mutated and split, and where and how it ends.
 */
export class Traffic {
  /** By protocol, how many valid conversations expected an answer, and how many got it. */
  readonly answers: Record<string, { expected: number; received: number }> = {};
  opened = 0;
  readonly #options: TrafficOptions;
  readonly #stalled = new Set<Duplex>();
  readonly #tlsHello = captureTlsHello();

  constructor(options: TrafficOptions) {
    this.#options = options;
  }

  /** Runs until `isDone`, and then closes the stalled connections. */
  async run(isDone: () => boolean): Promise<void> {
    await this.#send(isDone, false);
  }

  /** Opens connections without a pause. That may overload a node, so `answers` omits them. */
  async burst(): Promise<void> {
    const last = this.opened + BURST_CONNECTIONS;
    await this.#send(() => this.opened >= last, true);
    await this.#untilAccepted();
  }

  async #untilAccepted(): Promise<void> {
    await Promise.all(this.#options.ports.map(ping));
  }

  async #send(isDone: () => boolean, isBurst: boolean): Promise<void> {
    let pause = Promise.resolve();
    const work = async (): Promise<void> => {
      while (!isDone()) {
        this.opened += 1;
        const random = new Random(this.#options.seed + Math.imul(this.opened, 0x9e3779b1));
        if (!isBurst && this.opened % CONNECTIONS_PER_PAUSE === 0)
          pause = pause.then(() => this.#untilAccepted());
        await pause;
        await this.#connection(random, isBurst ? {} : this.answers);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENT }, work));
    for (const socket of this.#stalled) socket.destroy();
    this.#stalled.clear();
  }

  async #connection(random: Random, answers: Traffic['answers']): Promise<void> {
    const { ports, tls, token } = this.#options;
    const login = random.pick(['none', 'token', 'token', tls ? 'certificate' : 'token']);
    const mutation = random.pick(['none', 'none', 'inner', 'outer']);
    const protocol = random.pick([
      ...Object.keys(CONVERSATIONS),
      'json',
      'grpc',
      'grpc',
      'tlsHello',
    ]);
    const inner = (bytes: Buffer): Buffer =>
      mutation === 'inner' && random.below(3) > 0 ? mutate(random, bytes) : bytes;
    const context = { random, token: login === 'token' ? token : undefined, inner };
    const conversation: Conversation = CONVERSATIONS[protocol]?.(context) ?? {
      stages: [await this.#tlsHello],
    };
    const ending = random.pick(ENDINGS);
    const stages = plan(random, conversation.stages, mutation === 'outer', ending !== 'wait');
    // A port that requires TLS also gets some plain text.
    const isPlain = tls === undefined || protocol === 'tlsHello' || random.below(20) === 0;
    const secureContext = isPlain ? undefined : login === 'certificate' ? tls.user : tls.anonymous;
    const link = new Link(random.pick(ports), secureContext, conversation.isHttp2 === true);
    await link.ready;
    await link.send(random, stages);
    const isValid = mutation === 'none' && login !== 'none' && isPlain === (tls === undefined);
    if (ending === 'wait' && isValid && conversation.answer !== undefined) {
      const isAnswered = await link.waitFor(conversation.answer, ANSWER_WAIT_MS);
      const counts = (answers[protocol] ??= { expected: 0, received: 0 });
      counts.expected += 1;
      counts.received += Number(isAnswered);
    } else if (ending === 'stall') return this.#stall(link.stream);
    else {
      if (ending === 'half-close') link.stream.end();
      await link.waitFor(undefined, random.pick(ending === 'wait' ? [20, 300] : [0, 0, 2, 20]));
    }
    link.close(ending === 'reset');
  }

  /** Leaves the connection open without reading, until newer ones take its place. */
  #stall(stream: Duplex): void {
    this.#stalled.add(stream.pause());
    for (const oldest of this.#stalled) {
      if (this.#stalled.size <= STALLED_MAX) return;
      this.#stalled.delete(oldest);
      oldest.destroy();
    }
  }
}

async function ping(port: number): Promise<void> {
  const link = new Link(port, undefined, false);
  link.stream.write(httpHead('GET /livez', {}));
  await link.waitFor('HTTP/1.1', ANSWER_WAIT_MS);
  link.close(true);
}

/** Mutates one stage, stops early, and joins stages as a client does that does not wait. */
function plan(
  random: Random,
  original: readonly Buffer[],
  mutates: boolean,
  mayStop: boolean,
): readonly Buffer[] {
  const changed = mutates ? random.below(original.length) : -1;
  const stages = original.map((bytes, at) => (at === changed ? mutate(random, bytes) : bytes));
  if (mayStop && random.below(3) > 0) {
    const [last] = stages.splice(random.below(stages.length));
    if (last && random.below(2) === 0) stages.push(last.subarray(0, random.below(last.length)));
  }
  const joinedFrom = Math.min(random.pick([0, 1, 2, 8]), stages.length);
  return [...stages.slice(0, joinedFrom), Buffer.concat(stages.slice(joinedFrom))];
}

/** One connection to a node. It ignores errors, because the node may close it at any time. */
class Link {
  readonly stream: Socket;
  readonly ready: Promise<unknown>;
  readonly #tcp: Socket;
  #received = '';
  #onChange = ignore;

  constructor(port: number, secureContext: SecureContext | undefined, isHttp2: boolean) {
    const host = '127.0.0.1';
    const socket = connect({ host, port, noDelay: true }).on('error', ignore);
    const ALPNProtocols = [isHttp2 ? 'h2' : 'http/1.1'];
    this.#tcp = socket;
    this.stream = secureContext
      ? connectTls({ socket: indirect(socket), host, secureContext, ALPNProtocols })
      : socket;
    this.stream.on('error', ignore).on('close', () => this.#onChange());
    this.stream.on('data', (bytes: Buffer) => {
      this.#received += bytes.toString('latin1');
      this.#onChange();
    });
    this.ready = new Promise((resolve) =>
      this.stream.once(secureContext ? 'secureConnect' : 'connect', resolve).once('close', resolve),
    );
  }

  /** Sends each stage in up to three parts, and gives the node a moment to answer it. */
  async send(random: Random, stages: readonly Buffer[]): Promise<void> {
    for (const [at, stage] of stages.entries()) {
      let rest = stage;
      for (let splits = random.pick([0, 0, 1, 2]); splits > 0; splits -= 1) {
        const length = random.below(random.pick([Math.min(rest.length, 12), rest.length]));
        this.stream.write(rest.subarray(0, length));
        rest = rest.subarray(length);
        await sleep(1);
      }
      this.stream.write(rest);
      const known = this.#received.length;
      if (at < stages.length - 1) await this.#until(() => this.#received.length > known, 10);
    }
  }

  /** Waits for `text` or the end of the connection. Resolves with whether the text arrived. */
  waitFor(text: string | undefined, timeoutMs: number): Promise<boolean> {
    return this.#until(() => text !== undefined && this.#received.includes(text), timeoutMs);
  }

  close(resets: boolean): void {
    // A socket that is shutting down cannot be reset.
    if (resets && !this.#tcp.destroyed && !this.stream.writableEnded) this.#tcp.resetAndDestroy();
    this.stream.destroy();
  }

  async #until(holds: () => boolean, timeoutMs: number): Promise<boolean> {
    if (timeoutMs === 0) return holds();
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, timeoutMs);
      this.#onChange = () => {
        if (!holds() && !this.stream.destroyed) return;
        clearTimeout(timer);
        resolve();
      };
      this.#onChange();
    });
    return holds();
  }
}

/** The first bytes that a TLS client sends. */
function captureTlsHello(): Promise<Buffer> {
  return new Promise((resolve) => {
    connectTls({ socket: new Duplex({ read: ignore, write: resolve }) }).on('error', ignore);
  });
}

/** Keeps TLS from taking over the socket's handle. Node.js can crash if that handle is reset. */
function indirect(socket: Socket): Duplex {
  const stream = new Duplex({
    read: () => void socket.resume(),
    write: (bytes: Buffer, _, done) => void socket.write(bytes, () => done()),
    final: (done) => void socket.end(() => done()),
    destroy: (_, done) => {
      socket.destroy();
      done(null);
    },
  });
  socket.on('data', (bytes) => stream.push(bytes) || socket.pause());
  socket.on('close', () => stream.destroy());
  return stream;
}
