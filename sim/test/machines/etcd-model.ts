import {
  type Changes,
  type EtcdCompare,
  etcdLeaseNumber,
  type EtcdOperation,
  type EtcdOutput,
  type EtcdRange,
  type EtcdResult,
  type EtcdTxn,
  type KeyRange,
  type KeyRecord,
  type Revision,
} from '@raftd/coordinator';

type Keys = readonly KeyRecord[];
type Sortable = string | number | bigint;

const sign = (a: Sortable, b: Sortable): number => (a < b ? -1 : Number(a > b));
const sortable = (value: Sortable | Uint8Array): Sortable =>
  typeof value === 'object' ? String.fromCharCode(...value) : value;

function within(keys: Keys, { start, end }: KeyRange): Keys {
  return keys.filter(({ key }) => key >= start && (end === undefined || key < end));
}

function withRecord(keys: Keys, record: KeyRecord): Keys {
  return [...keys.filter(({ key }) => key !== record.key), record].sort((a, b) =>
    sign(a.key, b.key),
  );
}

/** A reference model of etcd transactions. It keeps a full copy of the keys at each revision. */
export class EtcdModel {
  readonly #versions: { readonly revision: number; readonly keys: Keys }[] = [];

  /** Applies the change events of any command to the model. */
  apply({ revision, events }: Changes): void {
    let keys = this.keysAt(revision);
    for (const event of events) {
      if (event.type === 'put') keys = withRecord(keys, event.record);
      if (event.type === 'delete') keys = keys.filter(({ key }) => key !== event.key);
    }
    this.#versions.push({ revision, keys });
  }

  keysAt(revision: number): Keys {
    return this.#versions.findLast((version) => version.revision <= revision)?.keys ?? [];
  }

  /** The result of a valid transaction on the state at `start`, and the keys after it. */
  run(txn: EtcdTxn, start: number): { readonly result: EtcdResult; readonly keys: Keys } {
    const before = this.keysAt(start);
    const next = (start + 1) as Revision;
    const branches: boolean[] = [];
    const outputs: EtcdOutput[] = [];
    let keys = before;
    let revision = start as Revision;
    const visit = (step: EtcdOperation): void => {
      if (step.type === 'txn') {
        branches.push(step.compares.every((compare) => holds(before, compare)));
        (branches.at(-1) ? step.success : step.failure).forEach(visit);
      } else if (step.type === 'range') {
        outputs.push({
          revision,
          ...select(step.revision === 0 ? keys : this.keysAt(step.revision), step),
        });
      } else {
        const old =
          step.type === 'put' ? keys.filter(({ key }) => key === step.key) : within(keys, step);
        keys = keys.filter((record) => !old.includes(record));
        if (step.type === 'put') {
          const kept = before.find(({ key }) => key === step.key) as KeyRecord;
          keys = withRecord(keys, {
            key: step.key,
            value: step.value ?? kept.value,
            createRevision: old[0]?.createRevision ?? next,
            modRevision: next,
            version: (old[0]?.version ?? 0) + 1,
            lease: step.keepLease ? kept.lease : step.lease,
          });
        }
        const count = step.type === 'put' ? 1 : old.length;
        if (count > 0) revision = next;
        outputs.push({ revision, records: step.previous ? old : [], count, truncated: undefined });
      }
    };
    visit(txn);
    return { result: { type: 'etcd-result', revision, branches, outputs }, keys };
  }
}

function holds(keys: Keys, compare: EtcdCompare): boolean {
  const records = within(keys, compare);
  if (records.length === 0 && compare.target === 'value') return false;
  const actual = records.map((record) =>
    compare.target === 'lease' ? etcdLeaseNumber(record.lease) : sortable(record[compare.target]),
  );
  const operand =
    compare.target === 'lease' ? etcdLeaseNumber(compare.operand) : sortable(compare.operand);
  const signs = { '=': [0], '!=': [-1, 1], '<': [-1], '>': [1] }[compare.operator];
  return (actual.length === 0 ? [0] : actual).every((value) =>
    signs.includes(sign(value, operand)),
  );
}

function select(keys: Keys, range: EtcdRange): Omit<EtcdOutput, 'revision'> {
  const all = within(keys, range);
  const direction = range.descending ? -1 : 1;
  const matches = (range.returns === 'count' ? [] : all)
    .filter(({ modRevision: at }) => at >= range.minMod && at <= (range.maxMod || at))
    .filter(({ createRevision: at }) => at >= range.minCreate && at <= (range.maxCreate || at))
    .sort((a, b) => direction * sign(sortable(a[range.sortBy]), sortable(b[range.sortBy])))
    .map((record) => (range.returns === 'keys' ? { ...record, value: new Uint8Array() } : record))
    .slice(range.skip);
  const records = matches.slice(0, range.limit || undefined);
  return {
    records,
    count: all.length,
    truncated: records.length < matches.length ? 'limit' : undefined,
  };
}
