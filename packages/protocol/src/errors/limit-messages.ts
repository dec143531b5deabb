/** User-facing messages for state machine limits, keyed by setting name. */
const LIMITS: ReadonlyMap<string, (limit: number) => string> = new Map([
  ['keysPerEntryMax', (limit) => `one request can change at most ${limit} keys: split it up`],
  [
    'txnReplyBytesMax',
    (limit) => `a transaction can read at most ${limit} bytes: get fewer keys at once`,
  ],
  ['prefix', (limit) => `at most ${limit} key prefixes can be bound to an election: unbind one`],
  ['users and roles', (limit) => `users and roles can take at most ${limit} bytes: remove some`],
]);

/** The error message for a LIMIT_EXCEEDED refusal. */
export function limitMessage(field: string, limit: number): string {
  return LIMITS.get(field)?.(limit) ?? `${field} exceeds its limit of ${limit}`;
}

const CAPACITIES: ReadonlyMap<string, string> = new Map([
  ['leasesMax', 'leases: revoke some or let them expire'],
  ['keysPerLeaseMax', 'keys with this lease: use another lease'],
  ['electionsMax', 'elections: retry once vacant ones have been removed'],
  ['candidatesPerElectionMax', 'candidates in this election: wait until some have left'],
  ['withdrawalsPerLeaseMax', 'campaigns that have used this lease: use another lease'],
  ['fencesMax', 'resources with a stored fencing token: reuse a resource name'],
  ['sessionsMax', 'sessions: close some clients or wait for idle sessions to expire'],
]);

/** The error message for a CAPACITY_REACHED refusal. `what` is the name of the limit. */
export function capacityMessage(what: string, limit: number): string {
  const many = CAPACITIES.get(what);
  if (many === undefined) return `${what} has reached its limit of ${limit}`;
  return `there are already ${limit} ${many}`;
}
