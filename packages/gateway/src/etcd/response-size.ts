import type { KeyRecord } from '@raftd/protocol';
import type { Call } from '../call.js';
import type { LocalNode } from '../local-node.js';
import { ITEM_BYTES } from '../memory-limit.js';
import { EtcdError } from './errors.js';

const MIB = 1024 * 1024;

/** The response size limit. It is needed because a whole response is kept in memory. */
const RESPONSE_MIB_MAX = 64;

/** Estimates the memory that a record takes: its key, its value and a fixed overhead. */
export function recordBytes(record: Pick<KeyRecord, 'key'> & Partial<KeyRecord>): number {
  return ITEM_BYTES + record.key.length + (record.valueBytes ?? record.value?.length ?? 0);
}

/** Returns an error if `bytes` exceeds RESPONSE_MIB_MAX or half of the gateway's memory limit. */
export function sizeRefusal(node: LocalNode, bytes: number, advice: string): EtcdError | undefined {
  const limit = Math.min(RESPONSE_MIB_MAX, Math.floor(node.options.memoryBytesMax / MIB / 2));
  if (bytes <= limit * MIB) return undefined;
  return new EtcdError('ResourceExhausted', `raftd: the response exceeds ${limit} MiB; ${advice}`);
}

/** Tracks the size of an etcd response that is assembled from several raftd replies. */
export class ResponseSize {
  readonly #call: Call;
  /** What the error for an oversized response tells the client to do instead. */
  readonly #advice: string;
  #bytes = 0;

  constructor(call: Call, advice: string) {
    this.#call = call;
    this.#advice = advice;
  }

  /** Adds to the size. Throws if the response is too large or its client has disconnected. */
  add(bytes: number): void {
    const { backend, memory, signal } = this.#call;
    this.#bytes += bytes;
    memory.add(bytes);
    signal().throwIfAborted();
    const refusal = sizeRefusal(backend.node, this.#bytes, this.#advice);
    if (refusal !== undefined) throw refusal;
  }

  /** Stops counting the added bytes against the call's memory. */
  release(): void {
    this.#call.memory.add(-this.#bytes);
  }
}
