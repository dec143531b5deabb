import type { Welcome } from '@raftd/protocol';
import { backOffMs } from './back-off.js';
import type { Cancel } from '../ports.js';
import { type CorePorts, elapsedMs } from '../timekeeper.js';
import type { Instant } from '../instant.js';

/** The cluster time that a node reported in its handshake, and when it was received. */
export interface TimeSample {
  readonly timeMs: number;
  readonly at: Instant;
}

export interface WelcomeSource {
  /** Reconnects to get a node's cluster time. Each value of `turn` selects a different node. */
  ask(turn: number): void;
  /** Whether a call is still waiting for the cluster time. */
  wanted(): boolean;
}

/** Older samples are not used: a session's start time must be recent relative to its lifetime. */
const AGE_MAX_MS = 60_000;

/**
 * Tracks the cluster time needed to open a session. A lagging node reports an old time or none, so
 * this keeps the latest time from any node and polls the nodes if it has none.
 */
export class ClusterTime {
  readonly #ports: CorePorts;
  readonly #source: WelcomeSource;
  #reported: TimeSample | undefined;
  /** Sessions opened at or before this time have expired. */
  #spentMs = -1;
  #turn = 0;
  #cancelPause: Cancel | undefined;

  constructor(ports: CorePorts, source: WelcomeSource) {
    this.#ports = ports;
    this.#source = source;
  }

  onWelcome({ clusterTimeMs: timeMs }: Welcome, at: Instant): void {
    if (timeMs === undefined || timeMs <= this.#spentMs) return;
    const reported = this.#reported;
    if (reported !== undefined && timeMs < reported.timeMs && isFresh(reported, at)) return;
    this.#reported = { timeMs, at };
    this.#turn = 0;
    this.#cancelPause?.();
    this.#cancelPause = undefined;
  }

  /** If no recent sample exists, requests one and returns undefined. */
  read(now: Instant): TimeSample | undefined {
    if (this.#reported !== undefined && isFresh(this.#reported, now)) return this.#reported;
    this.#reported = undefined;
    this.#ask();
    return undefined;
  }

  spend(timeMs: number): void {
    this.#spentMs = Math.max(this.#spentMs, timeMs);
    if (this.#reported !== undefined && this.#reported.timeMs <= this.#spentMs)
      this.#reported = undefined;
  }

  #ask(): void {
    if (this.#cancelPause !== undefined) return;
    const pauseMs = backOffMs(this.#turn, this.#ports.random);
    const again = (): void => {
      this.#cancelPause = undefined;
      if (this.#source.wanted()) this.#ask();
    };
    this.#cancelPause = this.#ports.timers.after(pauseMs, again, { ref: false });
    this.#turn += 1;
    this.#source.ask(this.#turn - 1);
  }
}

function isFresh(reported: TimeSample, now: Instant): boolean {
  return elapsedMs(reported.at, now) <= AGE_MAX_MS;
}
