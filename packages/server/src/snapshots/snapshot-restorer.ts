import type { Snapshot } from '@raftd/raft';
import { NodeFault } from '../faults.js';
import type { Logger, Ports, StateMachine, Storage } from '../ports.js';
import type { SnapshotReader, StateRestore } from './snapshot-ports.js';

interface Restoring {
  readonly snapshot: Snapshot;
  reader: SnapshotReader | undefined;
}

export interface RestorerHandlers {
  /** The state machine is now at the snapshot's index. */
  onRestored(snapshot: Snapshot): void;
  /** The snapshot is unreadable, so the node must exit. */
  onFault(fault: NodeFault): void;
}

/**
 * Restores the state machine at startup or after a download. It works part by part, so the node
 * keeps responding to peers.
 */
export class SnapshotRestorer {
  readonly #machine: StateMachine;
  readonly #storage: Storage;
  readonly #log: Logger;
  readonly #handlers: RestorerHandlers;
  #restoring: Restoring | undefined;

  constructor(ports: Pick<Ports, 'machine' | 'storage' | 'log'>, handlers: RestorerHandlers) {
    this.#machine = ports.machine;
    this.#storage = ports.storage;
    this.#log = ports.log;
    this.#handlers = handlers;
  }

  /** Starts a restore, canceling any that is in progress. */
  restore(snapshot: Snapshot): void {
    this.stop();
    const restoring: Restoring = { snapshot, reader: undefined };
    this.#restoring = restoring;
    this.#storage.snapshots.open(snapshot, (error, reader) => {
      if (this.#restoring !== restoring) reader?.close();
      else if (reader === undefined) this.#fail(error ?? new Error('the file is missing'));
      else {
        restoring.reader = reader;
        this.#addNext(restoring, reader, this.#machine.beginRestore());
      }
    });
  }

  stop(): void {
    this.#restoring?.reader?.close();
    this.#restoring = undefined;
  }

  #addNext(restoring: Restoring, reader: SnapshotReader, restore: StateRestore): void {
    reader.next((error, part) => {
      if (this.#restoring !== restoring) return;
      if (error !== undefined) {
        this.#fail(error);
        return;
      }
      // Start reading the next part now, so that the read overlaps with decoding this part.
      if (part !== undefined) this.#addNext(restoring, reader, restore);
      try {
        if (part === undefined) restore.finish();
        else restore.add(part);
      } catch (cause) {
        this.#fail(cause instanceof Error ? cause : new Error(String(cause)));
        return;
      }
      if (part === undefined) this.#finish(restoring);
    });
  }

  #finish({ snapshot }: Restoring): void {
    this.stop();
    this.#log.info(
      { event: 'snapshot_restored', index: snapshot.index },
      'restored the state from a snapshot',
    );
    this.#handlers.onRestored(snapshot);
  }

  #fail(cause: Error): void {
    const index = this.#restoring?.snapshot.index;
    this.stop();
    const message =
      `the snapshot at log index ${index} cannot be restored: ${cause.message}; if the error ` +
      'persists, start this node with --rejoin to copy the data from the cluster, or, if it is ' +
      'the only node, restore a backup with raftctl snapshot restore';
    this.#handlers.onFault(new NodeFault('SNAPSHOT_UNUSABLE', message, cause));
  }
}
