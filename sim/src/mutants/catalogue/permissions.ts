import type { Mutant } from '../bug.js';

function mutant(
  id: string,
  title: string,
  caughtBy: readonly string[],
  [file, anchor, replacement]: readonly [string, string, string],
): Mutant {
  const edits = [{ file: `packages/coordinator/src/${file}`, anchor, replacement }];
  return { id, title, class: 'a', edits, caughtBy, by: ['permissions'] };
}

/** Deliberate bugs in the handling of users and roles, and of who may use a session or lease. */
export const PERMISSION_BUGS: readonly Mutant[] = [
  mutant(
    'P300',
    'keeps a permission that was revoked',
    ['A1', 'A2'],
    ['auth/changes.ts', '!granted.delete(text)', '!granted.has(text)'],
  ),
  mutant(
    'P301',
    'accepts a token or password that was revoked',
    ['A1'],
    ['auth/auth-table.ts', 'this.secrets.get(secret)?.user !== user.name', "secret === ''"],
  ),
  mutant(
    'P302',
    'lets a transaction compare keys that its sender may not read',
    ['A2'],
    ['auth/rules.ts', 'first(compares, ', 'first(compares.slice(1), '],
  ),
  mutant(
    'P303',
    "returns cached replies from another user's session",
    ['A3'],
    ['auth/sender.ts', 'owner === entry.user ?', 'owner !== undefined ?'],
  ),
  mutant(
    'P304',
    "lets any user use another user's lease",
    ['A3'],
    ['auth/ownership.ts', 'return lease.user === rights.user;', 'return true;'],
  ),
  mutant(
    'P305',
    'checks only the start of a range',
    ['A1', 'A2'],
    ['auth/rights.ts', 'endsWithin(prefix, end) ?', 'endsWithin(prefix, end && start) ?'],
  ),
  mutant(
    'P306',
    'returns a cached value after the read permission was revoked',
    ['A2'],
    ['auth/rules.ts', "rights.has('read', part.record.key)", 'true'],
  ),
  mutant(
    'P307',
    'turns authentication off when it loads a snapshot',
    ['A1', 'A2', 'L5'],
    [
      'snapshot/state-builder.ts',
      'new AuthTable(record.auth)',
      'new AuthTable({ ...record.auth, enabled: false })',
    ],
  ),
  mutant(
    'P308',
    "uses only the first of a user's roles",
    ['A4'],
    [
      'auth/auth-table.ts',
      'this.#rolesOf(user).flatMap(',
      'this.#rolesOf(user).slice(0, 1).flatMap(',
    ],
  ),
];
