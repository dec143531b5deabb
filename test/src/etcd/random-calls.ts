import { Random } from '../random.js';
import { base64, type Message } from './clients.js';

/** At most 12, because etcd's order of ties is unspecified in longer lists. */
const KEYS = ['\0', 'a', 'a\0', 'a/1', 'a/2', 'ab', 'b', 'c', 'd', '\xfe', '\xff\xff'];
const VALUES = ['', '0', '1', '10', '\0\xff', 'long '.repeat(30)];
const LEASES = ['1', '2', '-3', '9223372036854775807'];

/**
 * Generates valid and invalid etcd requests. Comments that start with "Difference" mark the cases
 * that it avoids. docs/reference/etcd.md lists each of them.
 */
export class RandomCalls extends Random {
  /** The store's current revision. Generated revisions are near it. */
  revision = 1;

  call(): readonly [method: string, request: Message] {
    const roll = this.below(100);
    const ID = this.pick(LEASES);
    if (roll < 25) return ['Range', this.#range(true)];
    if (roll < 50) return ['Put', this.#put()];
    if (roll < 55) return ['DeleteRange', { ...this.#keys(), prev_kv: this.#chance(50) }];
    if (roll < 80) return ['Txn', this.#txn(this.#chance(70), 0)];
    if (roll < 82) return ['Compact', { revision: this.#near(), physical: true }];
    if (roll < 87) return ['LeaseGrant', { ID, TTL: this.pick([3_600, 86_400, 9e9, 1e10]) }];
    if (roll < 89) return ['LeaseRevoke', { ID }];
    if (roll < 92) return ['LeaseKeepAlive', { ID }];
    if (roll < 96) return ['LeaseTimeToLive', { ID, keys: this.#chance(70) }];
    return roll < 98 ? ['LeaseLeases', {}] : ['Watch', this.#watch()];
  }

  #watch(): Message {
    const filters = [0, 1].filter(() => this.#chance(20));
    const start_revision = this.#chance(60) ? Math.max(0, this.#near()) : 0;
    return {
      ...this.#keys(),
      start_revision,
      filters,
      prev_kv: this.#chance(50),
      watch_id: this.pick([0, 0, 7]),
    };
  }

  #range(mayBePast: boolean): Message {
    const limit = this.pick([0, 0, 0, 1, 2, 5, -1]);
    const sort_order = this.below(3);
    const filter = (): number => (this.#chance(10) ? this.#near() : 0);
    return {
      ...this.#keys(),
      limit,
      sort_order,
      // Difference: with a sort target but no order, etcd applies the limit before it sorts.
      sort_target: sort_order === 0 && limit > 0 ? 0 : this.below(5),
      revision: mayBePast && this.#chance(35) ? Math.max(0, this.#near()) : 0,
      serializable: this.#chance(30),
      keys_only: this.#chance(15),
      count_only: this.#chance(10),
      min_mod_revision: filter(),
      max_mod_revision: filter(),
      min_create_revision: filter(),
      max_create_revision: filter(),
    };
  }

  #put(): Message {
    const ignore_value = this.#chance(8);
    return {
      key: this.#key(),
      value: ignore_value && this.#chance(80) ? '' : base64(this.pick(VALUES)),
      lease: this.#chance(25) ? this.pick(LEASES) : '0',
      prev_kv: this.#chance(40),
      ignore_value,
      ignore_lease: this.#chance(8),
    };
  }

  #txn(writes: boolean, depth: number): Message {
    if (this.below(200) === 0)
      return { compare: Array.from({ length: 129 }, () => this.#compare()) };
    const branch = (): Message[] => {
      let hasNested = false;
      return Array.from({ length: this.below(4) }, () => {
        const roll = this.below(200);
        if (roll === 0) return {};
        // Difference: etcd misses some overlapping writes in sibling transactions and open ranges.
        if (roll < 30 && depth < 3 && !(writes && hasNested)) {
          hasNested = true;
          return { request_txn: this.#txn(writes, depth + 1) };
        }
        // Difference: a transaction that writes cannot read a past revision.
        if (roll < 90 || !writes) return { request_range: this.#range(!writes) };
        if (roll < 180) return { request_put: this.#put() };
        return { request_delete_range: { ...this.#keys(false), prev_kv: this.#chance(50) } };
      });
    };
    return {
      compare: Array.from({ length: this.below(3) }, () => this.#compare()),
      success: branch(),
      failure: branch(),
    };
  }

  #compare(): Message {
    const operands = [
      { version: this.below(4) },
      { create_revision: this.pick([0, this.#near()]) },
      { mod_revision: this.#near() },
      { value: base64(this.pick(VALUES)) },
      { lease: this.pick(['0', ...LEASES]) },
    ];
    const target = this.below(5);
    return {
      ...this.#keys(),
      result: this.below(4),
      target,
      ...(this.#chance(5) ? this.pick(operands) : operands[target]),
    };
  }

  #keys(mayBeOpen = true): Message {
    const end = this.pick(['', mayBeOpen ? '\0' : '', this.pick(KEYS.slice(1))]);
    // Difference: in some reads, etcd takes an explicitly encoded empty end for no upper bound.
    return { key: this.#key(), range_end: base64(end) || undefined };
  }

  #key(): string {
    return this.#chance(1) ? '' : base64(this.pick(KEYS));
  }

  #near(): number {
    return this.revision + 2 - this.below(25);
  }

  #chance(percent: number): boolean {
    return this.below(100) < percent;
  }
}
