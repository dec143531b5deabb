import {
  encodeHistoryInSteps,
  errorBody,
  type MemberAddress,
  type SnapshotRequest,
} from '@raftd/protocol';
import { type LogIndex, NO_TERM } from '@raftd/raft';
import type { Ports, SnapshotStream } from '../ports.js';
import type { Span, StoredHistory } from './stored-history.js';

// A node asks a peer for history with a snapshot request whose term is 0, which no snapshot has.
// The request's index is a revision, and the answer is the block that holds it. The first part is
// the revision before the block, in decimal digits. A release without stored history answers
// SNAPSHOT_GONE.

const PART_BYTES = 256 * 1024;
/** Each peer is asked this many times in a row without success before the node gives up. */
const ROUNDS = 3;
const RETRY_MS = 500;

type TransferPorts = Pick<Ports, 'peers' | 'timers' | 'checksum'>;

/** Whether a snapshot request asks for a block of history, which it marks with term 0. */
export function isHistoryRequest({ position }: SnapshotRequest): boolean {
  return position.term === NO_TERM;
}

/** Sends a peer the block of history that holds the requested revision. */
export function serveHistory(
  stored: StoredHistory,
  { checksum }: Pick<Ports, 'checksum'>,
  { position: { index: revision } }: SnapshotRequest,
  stream: SnapshotStream,
): void {
  const serve = (span: Span | undefined): void => {
    if (span === undefined || (span.changes.at(-1)?.revision ?? 0) < revision) {
      stream.fail(errorBody('SNAPSHOT_GONE', `revision ${revision} is not in the history`));
      return;
    }
    // Copy the changes, because the newest span still grows while it is encoded.
    stored.run(encodeHistoryInSteps([...span.changes]), (bytes) => sendAll(span.after, bytes));
  };
  const sendAll = (after: number, bytes: Uint8Array): void => {
    const parts: Uint8Array[] = [Buffer.from(String(after))];
    for (let at = 0; at < bytes.length; at += PART_BYTES) {
      parts.push(bytes.subarray(at, at + PART_BYTES));
    }
    const send = (part: number, sum: number): void => {
      const next = parts[part];
      if (next === undefined) stream.end(part, sum);
      else stream.send(part, next, () => send(part + 1, checksum(next, sum)));
    };
    send(0, 0);
  };
  const open = stored.openSpan(revision);
  if (open !== undefined || revision <= stored.after) serve(open);
  else stored.read(revision, serve);
}

/**
 * Copies missing history from other members, newest block first. A node lacks history after it
 * installs a snapshot, finds a damaged block, or starts on data without a history.
 */
export class HistoryFetcher {
  readonly #stored: StoredHistory;
  readonly #ports: TransferPorts;
  readonly #peers: () => readonly MemberAddress[];
  /** The number of failed requests since the last success, or undefined if nothing is missing. */
  #failures: number | undefined;
  /** Selects the peer to ask. */
  #rotation = 0;
  /** Cancels the request in progress or the retry timer. No request starts while it is set. */
  #cancel: (() => void) | undefined;

  /** `peers` returns the other members, or none while this node is catching up. */
  constructor(stored: StoredHistory, ports: TransferPorts, peers: () => readonly MemberAddress[]) {
    this.#stored = stored;
    this.#ports = ports;
    this.#peers = peers;
    stored.onShortened = () => {
      this.#failures = 0;
    };
  }

  /** Starts the next request if one is due. */
  observe(): void {
    if (this.#failures === undefined || this.#cancel !== undefined) return;
    if (!this.#stored.isShort) {
      this.#failures = undefined;
      return;
    }
    const peers = this.#peers();
    const from = peers[this.#rotation % peers.length];
    if (from === undefined) return;
    if (this.#failures >= ROUNDS * peers.length) this.#failures = undefined;
    else if (this.#stored.isBusy) this.#retryLater();
    else this.#fetch(from);
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = () => undefined;
  }

  #fetch(from: MemberAddress): void {
    const parts: Uint8Array[] = [];
    let checksum = 0;
    const fetch = this.#ports.peers.fetchSnapshot({
      from,
      position: { index: this.#stored.after as LogIndex, term: NO_TERM },
      fromPart: 0,
      onPart: (_part, bytes, taken) => {
        parts.push(bytes);
        checksum = this.#ports.checksum(bytes, checksum);
        taken();
      },
      onEnd: (result) => {
        const isWhole = result.type === 'complete' && result.checksum === checksum;
        const after = Number(Buffer.from(parts[0] ?? []).toString());
        if (!isWhole || !Number.isSafeInteger(after) || after < 0) return this.#fetched(false);
        const steps = this.#stored.prepend(after, Buffer.concat(parts.slice(1)));
        this.#stored.run(steps, (isAdded) => this.#fetched(isAdded));
      },
    });
    this.#cancel = () => fetch.cancel();
  }

  #fetched(isAdded: boolean): void {
    this.#cancel = undefined;
    this.#failures = isAdded ? 0 : (this.#failures ?? 0) + 1;
    if (isAdded) return this.observe();
    this.#rotation += 1;
    this.#retryLater();
  }

  #retryLater(): void {
    this.#cancel = this.#ports.timers.after(RETRY_MS, () => {
      this.#cancel = undefined;
      this.observe();
    });
  }
}
