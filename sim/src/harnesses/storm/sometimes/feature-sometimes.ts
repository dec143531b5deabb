import { commandCodec } from '@raftd/protocol';
import type { StormProbe } from '../cluster.js';
import type {
  Call,
  MachineApplied,
  OperationReturned,
  StormEvent,
  StormObserver,
} from '../events.js';
import type { StormProfile } from '../plan.js';
import type { Sometimes, SometimesTally } from './sometimes.js';

/** The most revisions that a node keeps in memory. Older ones are read from disk. */
const RECENT_MAX = 16;

/**
 * Counts the situations that involve permissions, the quota, the etcd API, reused lease ids,
 * semaphores and load.
 */
export class FeatureSometimes implements StormObserver {
  readonly wants = [
    'machine-applied',
    'operation-invoked',
    'operation-returned',
    'protected',
  ] as const;
  readonly #cluster: StormProbe;
  readonly #tally: SometimesTally;
  /** The pending calls, with the revision at their start. */
  readonly #calls = new Map<number, { readonly call: Call; readonly revision: number }>();
  /** The instance id with which each lease id was last granted. */
  readonly #instances = new Map<string, string>();
  /** The names of the configured semaphores that have not been removed. */
  readonly #semaphores = new Set<string>();
  /** Whether the storm never fills a disk. */
  readonly #hasSpace: boolean;
  #appliedIndex = 0;
  /** The latest revision that any node has applied. */
  #revision = 0;

  constructor(cluster: StormProbe, tally: SometimesTally, { faults }: StormProfile) {
    this.#hasSpace = !faults.includes('disk-full');
    this.#cluster = cluster;
    this.#tally = tally;
  }

  observe(event: StormEvent): void {
    if (event.type === 'operation-invoked') {
      this.#calls.set(event.operation, { call: event.call, revision: this.#revision });
    } else if (event.type === 'operation-returned') this.#onReturned(event);
    else if (event.type === 'protected') this.#tally.count(event.what);
    else if (event.type === 'machine-applied' && event.index > this.#appliedIndex) {
      this.#appliedIndex = event.index;
      this.#revision = event.changes?.revision ?? this.#revision;
      if (event.payload.length > 0) this.#onApplied(event);
    }
  }

  #onReturned({ operation, outcome }: OperationReturned): void {
    const { call, revision = 0 } = this.#calls.get(operation) ?? {};
    this.#calls.delete(operation);
    const code = outcome.type === 'failed' ? outcome.code : undefined;
    // Count only the `fill` operation, because a nearly full disk causes the same error code as the
    // quota.
    const isFill = call?.type === 'other' && call.name === 'fill';
    this.#count('state quota reached', isFill && this.#hasSpace && code === 'QUOTA_EXCEEDED');
    if (call?.type === 'past-range') {
      this.#count(
        'past revision read from the disk',
        !code && call.revision < revision - RECENT_MAX,
      );
      this.#count('past revision compacted', code === 'INVALID_ARGUMENT');
    }
    this.#count(
      'read denied after a permission change',
      call?.type === 'get' && code === 'PERMISSION_DENIED',
    );
  }

  #onApplied({ node, payload, result }: MachineApplied): void {
    const { command } = commandCodec.decode(payload);
    const machine = this.#cluster.machineOf(node);
    const code = result.type === 'refused' ? result.refusal.code : undefined;
    this.#count(
      'command denied after a permission change',
      command.type === 'put' && code === 'PERMISSION_DENIED',
    );
    this.#count('state trimmed', command.type === 'trim');
    this.#count('etcd transaction applied', command.type === 'etcd-txn' && !code);
    if (command.type === 'lease-grant' && !code) {
      const instance = command.instances?.[0]?.instance;
      this.#count('lease id reused', (this.#instances.get(command.lease) ?? instance) !== instance);
      if (instance !== undefined) this.#instances.set(command.lease, instance);
    }
    for (const { outcome, lease } of result.type === 'lease-renew' ? result.renewals : []) {
      const isTaken = machine?.state.leases.has(lease) === true;
      this.#count('renewal finds a later lease with its id', outcome === 'not-found' && isTaken);
    }
    if (command.type === 'semaphore-configure' && !code) {
      this.#tally.count('semaphore stores its permits');
      this.#semaphores.add(command.election);
    }
    for (const name of this.#semaphores) {
      const isGone = machine?.state.elections.has(name) === false;
      this.#count('unused semaphore removed', isGone && this.#semaphores.delete(name));
    }
  }

  #count(name: Sometimes, hasHappened: boolean): void {
    if (hasHappened) this.#tally.count(name);
  }
}
