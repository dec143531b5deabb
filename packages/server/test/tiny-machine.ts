import type {
  CarriedLease,
  CommandResult,
  KeyRecord,
  Operation,
  Query,
  QueryResult,
  Refusal,
} from '@raftd/protocol';
import { commandCodec } from '@raftd/protocol';
import type { StateMachine, StateRestore, StateSnapshot } from '../src/index.js';

/** A snapshot's parts, as JSON: the head, then one part per key and per cached reply. */
type Part =
  | {
      readonly type: 'head';
      readonly index: number;
      readonly revision: number;
      readonly clusterTimeMs: number;
      readonly featureLevel: number;
      readonly initialized: boolean;
    }
  | { readonly type: 'key'; readonly record: KeyRecord; readonly value: readonly number[] }
  | { readonly type: 'reply'; readonly request: string; readonly result: CommandResult };

/** A minimal state machine with puts, gets and deduplication. */
export class TinyMachine implements StateMachine {
  revision = 0;
  clusterTimeMs = 0;
  featureLevel = 0;
  initialized = false;
  /** The result of `needsTime()`. */
  wantsTime = false;
  /** Makes `apply` throw. */
  broken = false;
  /** Overrides the reported state size. */
  size: number | undefined;
  /** If set, every client command is rejected before it is logged. */
  refusal: Refusal | undefined;
  appliedIndex = 0;
  /** Snapshots that were taken and not released. */
  frozen = 0;
  /** The applied entries, in order. */
  readonly applied: {
    readonly index: number;
    readonly clusterTimeMs: number;
    readonly empty: boolean;
  }[] = [];
  #keys = new Map<string, KeyRecord>();
  #replies = new Map<string, CommandResult>();

  apply(index: number, clusterTimeMs: number, payload: Uint8Array): Applied {
    if (this.broken) throw new Error('unknown command');
    if (index !== this.appliedIndex + 1) throw new Error(`${index} after ${this.appliedIndex}`);
    this.appliedIndex = index;
    this.clusterTimeMs = Math.max(this.clusterTimeMs, clusterTimeMs);
    this.applied.push({ index, clusterTimeMs, empty: payload.length === 0 });
    if (payload.length === 0) return DONE;
    const { stamp, command } = commandCodec.decode(payload);
    switch (command.type) {
      case 'initialize':
        this.initialized = true;
        this.featureLevel = command.featureLevel;
        return DONE;
      case 'raise-feature-level':
        this.featureLevel = command.level;
        return DONE;
      case 'check-state':
        return { ...DONE, checksState: true };
      case 'txn':
        return { result: this.#read(command.success), changes: undefined };
      case 'put':
        break;
      default:
        return DONE;
    }
    // Like the coordinator, treat a session that was opened long ago as expired.
    if (this.clusterTimeMs - (stamp?.openedAtMs ?? 0) >= SESSION_TTL_MS) return EXPIRED;
    const request = `${stamp?.session}/${stamp?.sequence}`;
    const known = this.#replies.get(request);
    if (known !== undefined) return { result: known, changes: undefined };
    this.revision += 1;
    const revision = this.revision as KeyRecord['modRevision'];
    const before = this.#keys.get(command.key);
    const record: KeyRecord = {
      key: command.key,
      value: command.value,
      createRevision: before?.createRevision ?? revision,
      modRevision: revision,
      version: (before?.version ?? 0) + 1,
      lease: undefined,
    };
    this.#keys.set(command.key, record);
    const result: CommandResult = { type: 'put', revision, version: record.version };
    this.#replies.set(request, result);
    return { result, changes: { revision, events: [{ type: 'put', record }] } };
  }

  /** Only the reads of a transaction are supported. */
  #read(operations: readonly Operation[]): CommandResult {
    const results = operations.map((operation) => {
      if (operation.type !== 'get') throw new Error(`${operation.type} is nothing to read`);
      return { type: 'get', record: this.#keys.get(operation.key) } as const;
    });
    const revision = this.revision as KeyRecord['modRevision'];
    return { type: 'txn', revision, succeeded: true, results };
  }

  query(query: Query): QueryResult {
    if (query.type !== 'get') return { type: 'cursor-expired' };
    const revision = this.revision as KeyRecord['modRevision'];
    return { type: 'get', revision, record: this.#keys.get(query.key) };
  }

  due(): readonly Uint8Array[] {
    return this.initialized ? [] : [INITIALIZE];
  }

  raiseFeatureLevel(level: number): Uint8Array | undefined {
    return commandCodec.encode({
      stamp: undefined,
      command: { type: 'raise-feature-level', level },
    });
  }

  connectionsLost(leases: readonly CarriedLease[]): Uint8Array {
    return commandCodec.encode({ stamp: undefined, command: { type: 'shorten-leases', leases } });
  }

  needsTime(): boolean {
    return this.wantsTime;
  }

  unavailable(): Refusal | undefined {
    return this.refusal;
  }

  checkState(): Uint8Array | undefined {
    if (this.featureLevel < 2) return undefined;
    return commandCodec.encode({ stamp: undefined, command: { type: 'check-state' } });
  }

  get sizeBytes(): number {
    return this.size ?? this.#keys.size * 100;
  }

  /** Makes the state diverge, for state check tests. */
  corrupt(): void {
    this.revision += 1_000;
  }

  snapshot(): StateSnapshot {
    const parts = this.#parts().map((part) => new TextEncoder().encode(JSON.stringify(part)));
    let isOpen = true;
    this.frozen += 1;
    const release = (): void => {
      if (isOpen) this.frozen -= 1;
      isOpen = false;
    };
    const next = (): Uint8Array | undefined => {
      const part = isOpen ? parts.shift() : undefined;
      if (part === undefined) release();
      return part;
    };
    return { index: this.appliedIndex, next, release };
  }

  beginRestore(): StateRestore {
    const parts: Part[] = [];
    return {
      add: (part) => void parts.push(JSON.parse(new TextDecoder().decode(part)) as Part),
      finish: () => {
        this.#keys = new Map();
        this.#replies = new Map();
        for (const part of parts) this.#restore(part);
      },
    };
  }

  #parts(): readonly Part[] {
    const { appliedIndex: index, revision, clusterTimeMs, featureLevel, initialized } = this;
    const keys = [...this.#keys.values()].map((record): Part => {
      return { type: 'key', record, value: [...record.value] };
    });
    const replies = [...this.#replies].map(([request, result]): Part => {
      return { type: 'reply', request, result };
    });
    const head = { index, revision, clusterTimeMs, featureLevel, initialized };
    return [{ type: 'head', ...head }, ...keys, ...replies];
  }

  #restore(part: Part): void {
    switch (part.type) {
      case 'head':
        this.appliedIndex = part.index;
        this.revision = part.revision;
        this.clusterTimeMs = part.clusterTimeMs;
        this.featureLevel = part.featureLevel;
        this.initialized = part.initialized;
        return;
      case 'key':
        this.#keys.set(part.record.key, { ...part.record, value: Uint8Array.from(part.value) });
        return;
      case 'reply':
        this.#replies.set(part.request, part.result);
        return;
    }
  }
}

type Applied = ReturnType<StateMachine['apply']>;

export const SESSION_TTL_MS = 600_000;

const EXPIRED = {
  result: { type: 'refused', refusal: { code: 'SESSION_EXPIRED' } },
  changes: undefined,
} as const;

const DONE = { result: { type: 'done' }, changes: undefined } as const;

const INITIALIZE = commandCodec.encode({
  stamp: undefined,
  command: {
    type: 'initialize',
    tokenBase: 1n as never,
    settings: {
      keysPerEntryMax: 1,
      keysPerLeaseMax: 1,
      leasesMax: 1,
      leaseTtlMinMs: 1,
      leaseTtlMaxMs: 1,
      electionsMax: 1,
      candidatesPerElectionMax: 1,
      fencesMax: 1,
      sessionsMax: 1,
      sessionTtlMs: 1,
      sessionWindow: 1,
      sessionReplyBytesMax: 1,
      withdrawalsPerLeaseMax: 1,
      txnReplyBytesMax: 1,
    },
    featureLevel: 1,
  },
});
