// Nodes that were started without `--peers` are a cluster each. If the endpoints name two clusters,
// workers would spread over them, and each cluster would grant the same locks.

import type { ErrorBody, Welcome } from '@raftd/protocol';
import { type Cancel, type ClientPorts, timeoutAfterReading } from '../base/ports.js';
import type { Connection } from './connection.js';

/** How much longer than the first handshake the client waits for the other endpoints. */
const WAIT_MS = 200;

interface CheckEvents {
  /** Called when the client may start to work. */
  onPassed(): void;
  onFound(error: ErrorBody): void;
}

/** Asks the other endpoints for their cluster once, when the client has found its own. */
export class SecondClusterCheck {
  readonly #ports: ClientPorts;
  readonly #seeds: readonly string[];
  readonly #connectTimeoutMs: number;
  readonly #events: CheckEvents;
  #isWaiting = false;
  readonly #cancels: Cancel[] = [];

  constructor(
    ports: ClientPorts,
    seeds: readonly string[],
    connectTimeoutMs: number,
    events: CheckEvents,
  ) {
    this.#ports = ports;
    this.#seeds = seeds;
    this.#connectTimeoutMs = connectTimeoutMs;
    this.#events = events;
  }

  /** Whether the client must send nothing yet. An answer that comes later still counts. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Starts the check, unless the members of the cluster can account for all endpoints. */
  start(first: Connection, own: Welcome): void {
    this.stop();
    const { members } = own;
    if (this.#seeds.length <= members.length || !serves(own)) return;
    // Single nodes in containers may all advertise the same address.
    const known = members.length === 1 ? [] : members.map(({ address }) => address);
    const asked = new Set(this.#seeds.filter((it) => it !== first.address && !known.includes(it)));
    if (asked.size === 0) return;
    this.#isWaiting = true;
    const { clock, timers } = this.#ports;
    const waitMs = WAIT_MS + clock.monotonicMs() - first.startedAtMs;
    const giveUpMs = Math.max(waitMs, this.#connectTimeoutMs);
    this.#cancels.push(
      timeoutAfterReading(timers, waitMs, () => this.#pass(), { ref: false }),
      timeoutAfterReading(timers, giveUpMs, () => this.#finish(), { ref: false }),
    );
    for (const address of [...asked]) {
      this.#ask(address, (found) => {
        if (!asked.delete(address)) return;
        if (found !== undefined && found.clusterId !== own.clusterId && serves(found))
          this.#events.onFound(twoClusters(first.address, address, own, found));
        else if (asked.size === 0) this.#finish();
      });
    }
    this.#cancels.unshift(() => asked.clear());
  }

  stop(): void {
    this.#isWaiting = false;
    for (const cancel of this.#cancels.splice(0)) cancel();
  }

  #ask(address: string, onAnswer: (welcome?: Welcome) => void): void {
    const ignore = (): void => undefined;
    const wire = this.#ports.dial({
      address,
      hello: { type: 'client-hello', clusterId: undefined },
      handlers: {
        onWelcome: onAnswer,
        onClose: () => onAnswer(),
        onReplies: ignore,
        onEvents: ignore,
        onWatchEnded: ignore,
      },
    });
    this.#cancels.push(() => wire.close());
  }

  #pass(): void {
    if (!this.#isWaiting) return;
    this.#isWaiting = false;
    this.#events.onPassed();
  }

  #finish(): void {
    this.#pass();
    this.stop();
  }
}

/** Whether the node's cluster has a leader, or is that node alone and so will have one. */
function serves({ leader, members, nodeId }: Welcome): boolean {
  return leader !== undefined || (members.length === 1 && members[0]?.id === nodeId);
}

function twoClusters(first: string, address: string, own: Welcome, found: Welcome): ErrorBody {
  const message =
    `the endpoints ${first} and ${address} belong to different clusters, which would grant the ` +
    'same locks; list only one cluster, or start new nodes with the same --peers';
  const details = { expected: own.clusterId, found: found.clusterId, address };
  return { code: 'WRONG_CLUSTER', message, details };
}
