import type { Mutant } from '../bug.js';

const KV = 'packages/coordinator/src/keys/kv.ts';
const QUERIES = 'packages/coordinator/src/commands/queries.ts';

/** Bugs in keys, leased keys, range pages and lease queries. */
export const QUERY_BUGS: readonly Mutant[] = [
  {
    id: 'P33',
    title: 'leaves keys behind when their lease ends, without a lease',
    class: 'a',
    edits: [
      {
        file: 'packages/coordinator/src/leases/leases.ts',
        anchor: '  for (const key of keys) deleteKey(state, entry, key, reason);\n',
        replacement: `  for (const key of keys) {
    const record = state.keys.get(key);
    if (record !== undefined) state.keys.set(key, { ...record, lease: undefined });
  }
`,
      },
    ],
    caughtBy: ['L11'],
    by: ['storm'],
  },
  {
    id: 'P34',
    title: 'treats every transaction comparison as true',
    class: 'a',
    edits: [
      {
        file: 'packages/coordinator/src/keys/txn.ts',
        anchor: 'const succeeded = command.compares.every((compare) => holds(state, compare));',
        replacement: 'const succeeded = command.compares.every(() => true);',
      },
    ],
    caughtBy: ['I15', 'I12', 'linearizability'],
    by: ['storm'],
  },
  {
    id: 'P35',
    title: 'leaves the version of a key as it was when it is put again',
    class: 'a',
    edits: [
      {
        file: KV,
        anchor: '    version: previous === undefined ? 1 : previous.version + 1,',
        replacement: '    version: previous === undefined ? 1 : previous.version,',
      },
    ],
    caughtBy: ['I15', 'C25', 'I12', 'linearizability'],
    by: ['storm'],
  },
  {
    id: 'P37',
    title: 'does not attach a key to its lease, so the key outlives it',
    class: 'a',
    edits: [
      {
        file: KV,
        anchor: '    if (lease !== undefined) state.leases.get(lease)?.keys.add(key);\n',
        replacement: '',
      },
    ],
    caughtBy: ['L11'],
    by: ['storm'],
  },
  {
    id: 'P38',
    title: 'reports the last renewal sequence as the renewal count',
    class: 'b',
    edits: [
      {
        file: QUERIES,
        anchor: '    attempt: lease.attempt,',
        replacement: '    attempt: lease.renewals,',
      },
    ],
    caughtBy: ['I12'],
    by: ['storm'],
    only: 'I12',
  },
  {
    id: 'P39',
    title: 'reports the full TTL as the remaining time',
    class: 'a',
    edits: [
      {
        file: QUERIES,
        anchor: '    remainingMs: lease.expiresAtMs - state.clusterTimeMs,',
        replacement: '    remainingMs: lease.ttlMs,',
      },
    ],
    caughtBy: ['I12'],
    by: ['storm'],
  },
  {
    id: 'P80',
    title: 'reads later pages of a range from live keys instead of a copy',
    class: 'a',
    edits: [
      {
        file: 'packages/coordinator/src/keys/cursors.ts',
        anchor: 'keys: pinned?.keys ?? keys.clone()',
        replacement: 'keys: pinned?.keys ?? keys',
      },
    ],
    caughtBy: ['I12', 'linearizability'],
    by: ['storm'],
  },
];
