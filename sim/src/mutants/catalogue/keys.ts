import { mutant, type Mutant } from '../bug.js';

const COMPARES = 'packages/coordinator/src/keys/compares.ts';
const KV = 'packages/coordinator/src/keys/kv.ts';
const QUERIES = 'packages/coordinator/src/commands/queries.ts';
const TXN = 'packages/coordinator/src/keys/txn.ts';

/** Bugs in keys, leased keys, range pages and lease queries. */
export const QUERY_BUGS: readonly Mutant[] = [
  mutant('P33', 'a', 'leaves keys behind when their lease ends, without a lease', {
    file: 'packages/coordinator/src/leases/leases.ts',
    anchor: '  deleteLeaseKeys(state, entry, lease, reason);\n',
    replacement: `  for (const key of lease.keys) {
    const record = state.keys.get(key);
    if (record !== undefined) state.keys.set(key, { ...record, lease: undefined });
  }
`,
    caughtBy: ['L11'],
    quickSeed: 2,
  }),
  mutant('P34', 'a', 'treats every transaction comparison as true', {
    file: 'packages/coordinator/src/keys/txn.ts',
    anchor: 'const succeeded = command.compares.every((compare) => holds(state, compare));',
    replacement: 'const succeeded = command.compares.every(() => true);',
    caughtBy: ['I15', 'I12', 'linearizability'],
    quickSeed: 2,
  }),
  mutant('P35', 'a', 'leaves the version of a key as it was when it is put again', {
    file: KV,
    anchor: '    version: previous === undefined ? 1 : previous.version + 1,',
    replacement: '    version: previous === undefined ? 1 : previous.version,',
    caughtBy: ['I15', 'C25', 'I12', 'linearizability'],
  }),
  mutant('P37', 'a', 'does not attach a key to its lease, so the key outlives it', {
    file: KV,
    anchor: '    if (lease !== undefined) state.leases.get(lease)?.keys.add(key);\n',
    replacement: '',
    caughtBy: ['L11'],
    quickSeed: 6,
  }),
  mutant('P38', 'b', 'reports the last renewal sequence as the renewal count', {
    file: QUERIES,
    anchor: '    attempt: lease.attempt,',
    replacement: '    attempt: lease.renewals,',
    caughtBy: ['I12'],
  }),
  mutant('P39', 'a', 'reports the full TTL as the remaining time', {
    file: QUERIES,
    anchor: '    remainingMs: lease.expiresAtMs - state.clusterTimeMs,',
    replacement: '    remainingMs: lease.ttlMs,',
    caughtBy: ['I12'],
    quickSeed: 7,
  }),
  mutant('P80', 'a', 'reads later pages of a range from live keys instead of a copy', {
    file: 'packages/coordinator/src/keys/cursors.ts',
    anchor: 'keys: pinned?.keys ?? keys.clone()',
    replacement: 'keys: pinned?.keys ?? keys',
    caughtBy: ['I12', 'linearizability'],
    quickSeed: 10,
  }),
];

/** Bugs that make a key command return the same wrong result on every replica. */
export const ANSWER_BUGS: readonly Mutant[] = [
  mutant('P100', 'a', 'compares the create revision instead of the mod revision', {
    file: COMPARES,
    anchor: 'isOrdered((record?.modRevision ?? 0) - compare.operand',
    replacement: 'isOrdered((record?.createRevision ?? 0) - compare.operand',
    caughtBy: ['I15'],
    quickSeed: 6,
  }),
  mutant('P101', 'a', 'evaluates > as >=', {
    file: COMPARES,
    anchor: 'return difference > 0;',
    replacement: 'return difference >= 0;',
    caughtBy: ['I15'],
    quickSeed: 9,
  }),
  mutant('P102', 'b', 'compares values by their length first', {
    file: COMPARES,
    anchor: '  const shared = Math.min(a.length, b.length);',
    replacement: `  if (a.length !== b.length) return a.length - b.length;
  const shared = Math.min(a.length, b.length);`,
    caughtBy: ['I15'],
  }),
  mutant('P103', 'a', 'omits the results of the else branch of a transaction', {
    file: TXN,
    anchor: 'succeeded, results };',
    replacement: 'succeeded, results: succeeded ? results : [] };',
    caughtBy: ['I15'],
    quickSeed: 2,
  }),
  mutant('P104', 'b', 'reports a partial range delete as complete', {
    file: KV,
    anchor: '  return { deleted, more };\n}',
    replacement: '  return { deleted, more: false };\n}',
    caughtBy: ['I15'],
  }),
  mutant('P105', 'a', 'leaves a key on the lease that it had when it is put without one', {
    file: KV,
    anchor: '  if (previous?.lease !== lease) {',
    replacement: '  if (lease !== undefined && previous?.lease !== lease) {',
    caughtBy: ['L11'],
    quickSeed: 2,
  }),
  mutant('P106', 'a', 'hands its caller the results of a transaction in the reverse order', {
    file: 'packages/client/src/keys/txn.ts',
    anchor: 'results: results.map(toResult) };',
    replacement: 'results: results.map(toResult).toReversed() };',
    caughtBy: ['I14', 'I12', 'linearizability'],
  }),
  mutant('P107', 'b', 'never tells its caller that a range delete was partial', {
    file: 'packages/client/src/keys/kv.ts',
    anchor: '  return { revision, deleted, more };',
    replacement: '  return { revision, deleted, more: more && false };',
    caughtBy: ['I14'],
  }),
];

/** Deliberate bugs in the handling of users and roles, and of who may use a session or lease. */
export const PERMISSION_BUGS: readonly Mutant[] = [
  mutant('P300', 'a', 'keeps a permission that was revoked', {
    file: 'packages/coordinator/src/auth/changes.ts',
    anchor: '!granted.delete(text)',
    replacement: '!granted.has(text)',
    caughtBy: ['A1', 'A2'],
    by: ['permissions'],
  }),
  mutant('P301', 'a', 'accepts a token or password that was revoked', {
    file: 'packages/coordinator/src/auth/auth-table.ts',
    anchor: 'this.secrets.get(secret)?.user !== user.name',
    replacement: "secret === ''",
    caughtBy: ['A1'],
    by: ['permissions'],
  }),
  mutant('P302', 'a', 'lets a transaction compare keys that its sender may not read', {
    file: 'packages/coordinator/src/auth/rules.ts',
    anchor: 'first(compares, ',
    replacement: 'first(compares.slice(1), ',
    caughtBy: ['A2'],
    by: ['permissions'],
  }),
  mutant('P303', 'a', "returns cached replies from another user's session", {
    file: 'packages/coordinator/src/auth/sender.ts',
    anchor: 'owner === entry.user ?',
    replacement: 'owner !== undefined ?',
    caughtBy: ['A3'],
    by: ['permissions'],
  }),
  mutant('P304', 'a', "lets any user use another user's lease", {
    file: 'packages/coordinator/src/auth/ownership.ts',
    anchor: 'return lease.user === rights.user;',
    replacement: 'return true;',
    caughtBy: ['A3'],
    by: ['permissions'],
  }),
  mutant('P305', 'a', 'checks only the start of a range', {
    file: 'packages/coordinator/src/auth/rights.ts',
    anchor: 'endsWithin(span.end, end))',
    replacement: 'endsWithin(span.end, end && start))',
    caughtBy: ['A1', 'A2'],
    by: ['permissions'],
  }),
  mutant('P330', 'a', 'treats a permission for one key as one for a prefix', {
    file: 'packages/coordinator/src/auth/rights.ts',
    anchor: 'if (end === undefined) return { start, end: endOfPrefix(start) };',
    replacement: 'if (!end) return { start, end: endOfPrefix(start) };',
    caughtBy: ['A1', 'A2'],
    by: ['permissions'],
  }),
  mutant('P331', 'a', 'keeps the write permission for keys that were set to read', {
    file: 'packages/coordinator/src/auth/changes.ts',
    anchor: "['read', 'write'] as const",
    replacement: "['read'] as const",
    quickSeed: 23,
    caughtBy: ['A1', 'A2'],
    by: ['permissions'],
  }),
  mutant('P332', 'a', 'returns the previous value of an etcd write without the read permission', {
    file: 'packages/coordinator/src/etcd/accesses.ts',
    anchor: 'reads: operation.previous',
    replacement: 'reads: false',
    caughtBy: ['A2'],
    by: ['permissions'],
  }),
  mutant('P333', 'a', 'lets a user delete forbidden keys by revoking its etcd lease', {
    file: 'packages/coordinator/src/auth/ownership.ts',
    anchor: "rights.denied('write', '')",
    replacement: 'undefined',
    quickSeed: 6,
    caughtBy: ['A1'],
    by: ['permissions'],
  }),
  mutant('P334', 'a', "renews another user's etcd lease whatever its keys are", {
    file: 'packages/coordinator/src/auth/ownership.ts',
    anchor: "rights.hasAny('write') && mayWriteKeys(rights, state, lease)",
    replacement: "rights.hasAny('write')",
    quickSeed: 8,
    caughtBy: ['A3'],
    by: ['permissions'],
  }),
  mutant('P306', 'a', 'returns a cached value after the read permission was revoked', {
    file: 'packages/coordinator/src/auth/rules.ts',
    anchor: "rights.has('read', part.record.key)",
    replacement: 'true',
    caughtBy: ['A2'],
    by: ['permissions'],
  }),
  mutant('P307', 'a', 'turns authentication off when it loads a snapshot', {
    file: 'packages/coordinator/src/snapshot/state-builder.ts',
    anchor: 'new AuthTable(record.auth)',
    replacement: 'new AuthTable({ ...record.auth, enabled: false })',
    caughtBy: ['A1', 'A2', 'L5'],
    by: ['permissions'],
  }),
  mutant('P308', 'a', "uses only the first of a user's roles", {
    file: 'packages/coordinator/src/auth/auth-table.ts',
    anchor: 'this.#rolesOf(user).flatMap(',
    replacement: 'this.#rolesOf(user).slice(0, 1).flatMap(',
    caughtBy: ['A4'],
    by: ['permissions'],
  }),
];
