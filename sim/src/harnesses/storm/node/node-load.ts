import type { Coordinator } from '@raftd/coordinator';
import type { ClientRequest, ErrorBody, ServerToClientFrame, TurnClock } from '@raftd/protocol';
import type { ClientConnection, ClientHandlers, Logger, Server, ServerLimits } from '@raftd/server';
import type { CoreView } from '../../../kernel/core-view.js';
import { SILENT, type SimProcess } from '../../../kernel/process.js';
import type { StormEvent } from '../events.js';
import type { LoadProfile } from '../plan.js';
import type { Protection } from '../sometimes/sometimes.js';

/**
 * Maps each overload refusal to its counter. A refusal is recognized by a field in its details, or
 * else by a part of its message.
 */
const REFUSALS: readonly (readonly [string, Protection])[] = [
  ['renewalShare', 'leader refuses a new lease'],
  ['heldCommands', 'leader queue full during a leader change'],
  ['heldBytes', 'leader queue full'],
  ['pendingBytesPerUser', 'user backlog full'],
  ['queryBytes', 'too many pending queries'],
  ['pipelinedRequests', 'too many requests on a connection'],
  ['waiting to be committed', 'uncommitted entries at their limit'],
  ['log is full', 'log full until a snapshot'],
  ['must wait for another write', 'write refused until an earlier one arrives'],
  ['a later write', 'late write refused after a later one'],
];

/**
 * The longest time by which work may delay the next event loop iteration. Longer delays are already
 * tested by freezing nodes.
 */
const TURN_DELAY_MAX_MS = 10;

/**
 * How long past renewal rates are kept. A refusal is sent at the end of its event loop iteration,
 * when the leases that caused it may already have ended.
 */
const RECENT_MS = 100;

/** Returns the server limits that a load profile overrides. */
export function serverLimitsUnder(load: LoadProfile | undefined): Partial<ServerLimits> {
  if (load === undefined) return {};
  const shareMax = (load.stepMs * load.nodeRenewalsMax) / 1_000;
  return { ...load.server, renewals: { shareMax, renewalsMin: 1 } };
}

interface LoadedNode {
  readonly node: string;
  readonly process: SimProcess;
  readonly machine: Coordinator;
  readonly view: CoreView | undefined;
}

/**
 * Makes one node's work take simulated time, and reports each protection against overload that the
 * node uses.
 */
export class NodeLoad {
  /** The server's logger. It prints nothing, but reports the `disk_stalled` warning as an event. */
  readonly log: Logger;
  readonly #node: LoadedNode;
  readonly #load: LoadProfile | undefined;
  readonly #observe: (event: StormEvent) => void;
  #pendingDelayMs = 0;
  /** The renewals per second that the leases needed before each recent entry. */
  #recentRenewalRates: { readonly atMs: number; readonly perSecond: number }[] = [];

  constructor(
    node: LoadedNode,
    load: LoadProfile | undefined,
    observe: (event: StormEvent) => void,
  ) {
    this.#node = node;
    this.#load = load;
    this.#observe = observe;
    const warn: Logger['warn'] = (fields) => {
      if (Reflect.get(fields, 'event') === 'disk_stalled')
        this.#report('leader hands over for its slow disk');
    };
    this.log = { ...SILENT, warn };
  }

  /**
   * Returns the clock with which the server measures one kind of work. It advances by `stepMs` at
   * each reading, so each step of work appears to take that long.
   */
  readonly stopwatch = (work: 'entries' | 'renewals' | 'replies' | 'watches'): TurnClock => {
    const stepMs = this.#load?.stepMs ?? 0;
    let readings = 0;
    const monotonicMs = (): number => stepMs * (readings += 1);
    if (work === 'renewals' || stepMs === 0) return { monotonicMs };
    const onSpent = (): void => {
      this.#pendingDelayMs += stepMs;
      this.#report(`turn budget spent on ${work}`);
    };
    return { monotonicMs, onSpent };
  };

  /**
   * Returns and resets the delay of the next event loop iteration. The delay grows whenever work
   * uses up its time budget.
   */
  takeDelayMs(): number {
    const delayMs = Math.min(this.#pendingDelayMs, TURN_DELAY_MAX_MS);
    this.#pendingDelayMs = 0;
    return delayMs;
  }

  /** Records the current renewal rate. Call it before the state machine applies a command. */
  beforeEntry(): void {
    if (this.#load === undefined) return;
    const atMs = this.#node.process.clock.elapsedMs;
    this.#recentRenewalRates = this.#recentRenewalRates.filter(
      (one) => one.atMs >= atMs - RECENT_MS,
    );
    this.#recentRenewalRates.push({ atMs, perSecond: this.#renewalsPerSecond() });
  }

  /** Passes a connection to the server, and watches its requests and replies for overload. */
  accept(server: Server, connection: ClientConnection): ClientHandlers {
    const handlers = server.acceptClient({
      remote: connection.remote,
      bufferedBytes: () => connection.bufferedBytes(),
      setPaused: (isPaused) => connection.setPaused?.(isPaused),
      close: (error) => connection.close(error),
      send: (frame) => {
        this.#onSent(frame, isRelay);
        connection.send(frame);
      },
    });
    let isRelay = false;
    let isForRenewals = false;
    return {
      ...handlers,
      onHello: (hello) => {
        isRelay = (hello.target ?? this.#node.node) !== this.#node.node;
        isForRenewals = hello.isForRenewals === true;
        handlers.onHello(hello);
      },
      onRequests: (requests) => {
        const queued = server.queuedCommands();
        if (!isRelay) for (const request of requests) this.#onReceived(request, isForRenewals);
        handlers.onRequests(requests);
        if (server.queuedCommands() > queued) this.#report('command waits in the leader');
      },
    };
  }

  #onReceived(request: ClientRequest, isForRenewals: boolean): void {
    const stamp = request.type === 'command' ? request.logged.stamp : undefined;
    if (stamp === undefined || this.#load === undefined) return;
    if (isForRenewals) return this.#report('renewal on its own connection');
    this.#observe({ type: 'command-received', stamp, lastIndex: this.#node.view?.lastIndex ?? 0 });
  }

  #onSent(frame: ServerToClientFrame, isRelay: boolean): void {
    if (frame.type !== 'replies' || isRelay) return;
    for (const { body } of frame.replies) if (body.type === 'error') this.#onError(body.error);
  }

  #onError({ code, message, details }: ErrorBody): void {
    const what = REFUSALS.find(
      ([sign]) => details['field'] === sign || message.includes(sign),
    )?.[1];
    if (what === 'leader refuses a new lease') {
      const recent = this.#recentRenewalRates.map(({ perSecond }) => perSecond);
      const renewalsPerSecond = Math.max(this.#renewalsPerSecond(), ...recent);
      this.#observe({ type: 'protected', by: this.#node.node, what, renewalsPerSecond });
    } else if (what !== undefined) this.#report(what);
    else if (code === 'OVERLOADED' && !/reads|pendingReads/.test(message)) {
      throw new Error(`OVERLOADED for no known limit: ${message}`);
    }
  }

  #renewalsPerSecond(): number {
    let perSecond = 0;
    for (const { ttlMs } of this.#node.machine.state.leases.values()) perSecond += 4_000 / ttlMs;
    return perSecond;
  }

  #report(what: Protection): void {
    this.#observe({ type: 'protected', by: this.#node.node, what });
  }
}
