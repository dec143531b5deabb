import type { Welcome } from '@raftd/protocol';
import type { Instant } from '../time/instant.js';
import type { Cancel } from '../base/ports.js';
import { type CorePorts, elapsedMs } from '../time/timekeeper.js';
import { backOffMs } from './back-off.js';

/**
 * A reading of the state machine's clock (cluster time) from a node's handshake, and the local time
 * at which it arrived.
 */
export interface TimeSample {
  readonly timeMs: number;
  readonly at: Instant;
}

export interface WelcomeSource {
  /**
   * Reconnects to a node in order to learn the cluster time (the state machine's clock) from its
   * handshake. `nodeIndex` selects the node in round-robin order.
   */
  ask(nodeIndex: number): void;
  /** Whether a call is still waiting for a node to report the cluster's current time. */
  wanted(): boolean;
}

/**
 * The maximum age of a reading of the cluster's clock. A session opened with an older reading could
 * expire early.
 */
const AGE_MAX_MS = 60_000;

/**
 * Tracks the cluster time (the state machine's clock), which is needed to open a session. A lagging
 * node reports an old time or none, so this class keeps the latest time from any node, and polls
 * the nodes while it has no sample.
 */
export class ClusterTime {
  readonly #ports: CorePorts;
  readonly #source: WelcomeSource;
  /** The cluster time from a node's welcome, and when it arrived. */
  #reported: TimeSample | undefined;
  /**
   * The start time of the latest expired session. A new session must start at a later cluster time,
   * or the cluster would treat it as expired too.
   */
  #expiredMs = -1;
  #nextNodeIndex = 0;
  #cancelPause: Cancel | undefined;

  constructor(ports: CorePorts, source: WelcomeSource) {
    this.#ports = ports;
    this.#source = source;
  }

  onWelcome({ clusterTimeMs: timeMs }: Welcome, at: Instant): void {
    if (timeMs === undefined || timeMs <= this.#expiredMs) return;
    const reported = this.#reported;
    if (reported !== undefined && timeMs < reported.timeMs && isFresh(reported, at)) return;
    this.#reported = { timeMs, at };
    this.#nextNodeIndex = 0;
    this.#cancelPause?.();
    this.#cancelPause = undefined;
  }

  /** Returns a recent time sample. If there is none, requests one and returns undefined. */
  read(now: Instant): TimeSample | undefined {
    if (this.#reported !== undefined && isFresh(this.#reported, now)) return this.#reported;
    this.#reported = undefined;
    this.#ask();
    return undefined;
  }

  /** Records that samples up to cluster time `timeMs` are too old to use. */
  markExpired(timeMs: number): void {
    this.#expiredMs = Math.max(this.#expiredMs, timeMs);
    if (this.#reported !== undefined && this.#reported.timeMs <= this.#expiredMs)
      this.#reported = undefined;
  }

  /** Asks one node after another for the time, with back-off, while it is wanted. */
  #ask(): void {
    if (this.#cancelPause !== undefined) return;
    const pauseMs = backOffMs(this.#nextNodeIndex, this.#ports.random);
    const again = (): void => {
      this.#cancelPause = undefined;
      if (this.#source.wanted()) this.#ask();
    };
    this.#cancelPause = this.#ports.timers.after(pauseMs, again, { ref: false });
    this.#nextNodeIndex += 1;
    this.#source.ask(this.#nextNodeIndex - 1);
  }
}

function isFresh(reported: TimeSample, now: Instant): boolean {
  return elapsedMs(reported.at, now) <= AGE_MAX_MS;
}
