import {
  type ByteString,
  type CampaignId,
  type ClientCommand,
  type EtcdCompare,
  etcdLeaseId,
  type EtcdOperation,
  type EtcdRange,
  type EtcdTxn,
  type KeyRange,
  type LeaseId,
} from '@raftd/coordinator';
import type { Rng } from '../../kernel/random.js';

const KEYS = ['a', 'aa', 'ab', 'b', 'c', 'd', 'e'] as ByteString[];
/** The lease ids that the generated commands use: two of the etcd API and two others. */
export const FUZZED_LEASES: readonly LeaseId[] = [
  etcdLeaseId(1n),
  etcdLeaseId(-2n),
  'native' as LeaseId,
  'http:1' as LeaseId,
];

/** Generates etcd API commands, mixed with raftd's own commands on the same keys and leases. */
export class FuzzEtcd {
  readonly #rng: Rng;
  readonly #revision: number;

  /** `revision` is the store's revision. The revisions in generated commands are close to it. */
  constructor(rng: Rng, revision: number) {
    this.#rng = rng;
    this.#revision = revision;
  }

  command(): ClientCommand {
    const rng = this.#rng;
    if (rng.percent(60)) return { type: 'etcd-txn', txn: this.txn(60) };
    const lease = rng.pick(FUZZED_LEASES);
    const candidate = { candidate: 'c', metadata: this.#value(), shared: false, priority: 0 };
    return rng.weighted<ClientCommand>([
      [8, { type: 'put', key: rng.pick(KEYS), value: this.#value(), lease: undefined, guards: [] }],
      [8, { type: 'lease-grant', lease, ttlMs: 1_000 }],
      [1, { type: 'lease-revoke', lease }],
      [3, { type: 'lease-release', lease }],
      [
        3,
        {
          type: 'campaign',
          election: 'e',
          lease,
          campaignId: `${lease}/c` as CampaignId,
          ...candidate,
        },
      ],
      [
        1,
        { type: 'election-bind', election: 'e', prefix: 'e' as ByteString, bound: rng.percent(30) },
      ],
      [1, { type: 'etcd-enable' }],
      [2, { type: 'etcd-compact', revision: this.#nearbyRevision() }],
      [
        1,
        {
          type: 'etcd-advance',
          revision: rng.percent(20) ? Number.MAX_SAFE_INTEGER : this.#nearbyRevision() + 5,
        },
      ],
    ]);
  }

  /** Generates a transaction in which about `writePercent` percent of the operations write. */
  txn(writePercent: number): EtcdTxn {
    const some = <T>(max: number, make: () => T): T[] =>
      Array.from({ length: this.#rng.whole(0, max) }, make);
    const branch = (): EtcdOperation[] => some(3, () => this.#operation(writePercent));
    return {
      type: 'txn',
      compares: some(2, () => this.#compare()),
      success: branch(),
      failure: branch(),
    };
  }

  #operation(writePercent: number): EtcdOperation {
    const rng = this.#rng;
    if (rng.percent(8)) return this.txn(writePercent);
    if (!rng.percent(writePercent)) return this.#range();
    const previous = rng.percent(40);
    if (rng.percent(15)) return { type: 'delete-range', ...this.#keys(), previous };
    const value = rng.percent(10) ? undefined : this.#value();
    return {
      type: 'put',
      key: rng.pick(KEYS),
      value,
      lease: this.#lease(),
      keepLease: rng.percent(10),
      previous,
    };
  }

  #range(): EtcdRange {
    const rng = this.#rng;
    const maybe = (percent: number): number => (rng.percent(percent) ? this.#nearbyRevision() : 0);
    return {
      type: 'range',
      ...this.#keys(),
      revision: maybe(30),
      skip: Number(rng.percent(10)),
      limit: rng.pick([0, 0, 1, 2]),
      sortBy: rng.pick(['key', 'key', 'key', 'version', 'createRevision', 'modRevision', 'value']),
      descending: rng.percent(30),
      returns: rng.pick(['records', 'records', 'keys', 'count']),
      minMod: maybe(10),
      maxMod: maybe(10),
      minCreate: maybe(10),
      maxCreate: maybe(10),
    };
  }

  #compare(): EtcdCompare {
    const rng = this.#rng;
    const shared = { ...this.#keys(), operator: rng.pick(['=', '!=', '<', '>'] as const) };
    return rng.pick<EtcdCompare>([
      { ...shared, target: 'value', operand: this.#value() },
      { ...shared, target: 'lease', operand: this.#lease() },
      { ...shared, target: 'version', operand: rng.whole(0, 2) },
      {
        ...shared,
        target: rng.pick(['createRevision', 'modRevision'] as const),
        operand: this.#nearbyRevision(),
      },
    ]);
  }

  #keys(): KeyRange {
    const start = this.#rng.pick(KEYS);
    return this.#rng.pick([
      { start, end: `${start}\0` as ByteString },
      { start, end: this.#rng.pick(KEYS) },
      { start, end: undefined },
    ]);
  }

  #lease(): LeaseId | undefined {
    return this.#rng.percent(30) ? this.#rng.pick(FUZZED_LEASES) : undefined;
  }

  #value(): Uint8Array {
    return Uint8Array.of(this.#rng.whole(0, 3));
  }

  #nearbyRevision(): number {
    return Math.max(0, this.#revision + this.#rng.whole(-8, 1));
  }
}
