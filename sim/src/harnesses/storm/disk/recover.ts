import type { ClusterIdentity, Entry, HardState } from '@raftd/raft';
import type { DiskWrite } from '../../../kernel/disk.js';

/** The contents of a data directory at startup, as the real storage would find them. */
export interface DiskImage extends DiskContent {
  /** The number of the last batch in the log, according to the seal record that ends it. */
  readonly sealedBatch: number;
  /** The number of the last acknowledged batch, according to the mark file. */
  readonly markedBatch: number;
  /** A partly written batch, which recovery discards. */
  readonly torn: DiskWrite | undefined;
  /** The first record with a wrong checksum. 0 is the owner record. */
  readonly damagedIndex: number | undefined;
}

export interface DiskContent {
  readonly incarnation: string;
  readonly cluster: ClusterIdentity | undefined;
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
}

export type Recovered =
  | { readonly type: 'opened'; readonly content: DiskContent }
  | { readonly type: 'refused'; readonly code: 'DATA_DAMAGED'; readonly fact: string };

/**
 * Models the recovery of `openLevelStorage`. A torn batch is lost whole, because LevelDB drops its
 * write-ahead record. Entries beyond the watermark were never acknowledged and are kept. A log that
 * ends before it, or a bad checksum, means lost data: the node must not vote (I13).
 */
export function recover(image: DiskImage): Recovered {
  const { damagedIndex, sealedBatch, markedBatch } = image;
  if (sealedBatch < markedBatch) {
    return damaged(
      `the log ends with batch ${sealedBatch}, but the last recorded batch is ${markedBatch}`,
    );
  }
  if (damagedIndex !== undefined) return damaged(`record ${damagedIndex} has a wrong checksum`);
  const { incarnation, cluster, hardState, entries } = image;
  return { type: 'opened', content: { incarnation, cluster, hardState, entries } };
}

function damaged(fact: string): Recovered {
  return { type: 'refused', code: 'DATA_DAMAGED', fact };
}
