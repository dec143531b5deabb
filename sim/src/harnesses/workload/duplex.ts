import type { DialOptions, Wire } from '@raftd/client';
import type { EventQueue } from '../../kernel/event-queue.js';
import { RandomStream } from '../../kernel/random.js';
import type { Listeners } from '../storm/listeners.js';
import type { StormPlan } from '../storm/plan.js';
import { Connection, type Link, PINGS_MISSED_MS } from './connection.js';
import { Latency } from './latency.js';
import type { Reader } from './one-way.js';

export interface DuplexOptions {
  readonly client: string;
  readonly address: string;
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  readonly listeners: Listeners;
}

/** The link between one client and one node, with its connections. */
export class Duplex implements Link {
  readonly eventQueue: EventQueue;
  readonly up: Latency;
  readonly down: Latency;
  readonly listeners: Listeners;
  readonly encoded: boolean;
  readonly fate: RandomStream;
  readonly connections: Set<Connection> = new Set();
  #isCut = false;
  #cuts = 0;
  #isCalm = false;

  constructor({ client, address, plan: { profile, seed }, eventQueue, listeners }: DuplexOptions) {
    this.eventQueue = eventQueue;
    this.listeners = listeners;
    this.encoded = profile.encoded;
    this.up = new Latency(profile, new RandomStream(seed, `cable/${client}/${address}/up`));
    this.down = new Latency(profile, new RandomStream(seed, `cable/${client}/${address}/down`));
    this.fate = new RandomStream(seed, `cable/${client}/${address}/fate`);
  }

  get isCut(): boolean {
    return this.#isCut;
  }

  dial(dial: DialOptions, reader: Reader): Wire {
    const connection = new Connection(this, dial, reader);
    this.connections.add(connection);
    return connection.client;
  }

  /** Cuts the link silently. Returns false if it was already cut. */
  cut(): boolean {
    if (this.#isCut) return false;
    this.#isCut = true;
    this.#cuts += 1;
    const cuts = this.#cuts;
    const missedMs = this.fate.between(...PINGS_MISSED_MS);
    this.eventQueue.at(this.eventQueue.nowMs + missedMs, () => {
      if (this.#isCut && this.#cuts === cuts) this.timeOut();
    });
    return true;
  }

  mend(): void {
    if (!this.#isCut) return;
    this.#isCut = false;
    for (const connection of [...this.connections]) connection.mended({ isCalm: this.#isCalm });
  }

  /** Resets all connections. Returns false if there were none. */
  reset(): boolean {
    for (const connection of [...this.connections]) connection.reset();
    return this.connections.size > 0;
  }

  /** Closes all connections as if their pings had timed out. */
  timeOut(): void {
    for (const connection of [...this.connections]) connection.timeOut();
  }

  closeAtServer(): void {
    for (const connection of [...this.connections]) connection.closeAtServer();
  }

  clientVanished(): void {
    for (const connection of [...this.connections]) connection.clientVanished();
  }

  becomeCalm(): void {
    this.#isCalm = true;
    this.up.becomeCalm();
    this.down.becomeCalm();
  }
}
