/** An interval in which every `assertHeld()` call of this worker passed. */
export interface Hold {
  readonly worker: string;
  readonly election: string;
  readonly token: bigint;
  /** All times use the host's monotonic clock, which its processes share. */
  readonly firstNs: bigint;
  readonly lastNs: bigint;
}

/** A guarded write that the cluster refused with FENCED. */
export interface Refusal {
  readonly election: string;
  readonly token: bigint;
  readonly startedNs: bigint;
}

/** A grant or an accepted guarded write, with its position in commit order. */
export interface Committed {
  readonly type: 'grant' | 'write';
  readonly election: string;
  readonly token: bigint;
  readonly revision: number;
}

/** A fault injected into the leading worker. */
export interface Strike {
  readonly startNs: bigint;
  readonly endNs: bigint;
  /** Whether it ended the worker's process. */
  readonly isFatal?: boolean;
}

export interface Evidence {
  readonly holds: readonly Hold[];
  readonly refusals: readonly Refusal[];
  readonly committed: readonly Committed[];
  readonly strikes: readonly Strike[];
}

/** The outcome of one election after its leader's fault. */
export interface HandOver {
  /** The longest time for which two workers held the election, or 0. */
  readonly overlapNs: bigint;
  /** From the old leader's last successful check to the new one's first. Negative on overlap. */
  readonly gapNs: bigint;
  readonly staleAccepted: number;
  readonly staleRefused: number;
  /** From the fault to the successor's first successful check, or 0 if no fault preceded it. */
  readonly tookMs: number;
  /** Whether the old leader ended, or was refused after the fault. Only such trials count. */
  readonly counts: boolean;
}

/**
 * The longest time for which two workers held one election. Intervals include both ends, so a
 * single successful check counts as one nanosecond.
 */
export function longestOverlapNs(holds: readonly Hold[]): bigint {
  let longestNs = 0n;
  for (const [at, one] of holds.entries()) {
    for (const other of holds.slice(at + 1)) {
      if (one.worker === other.worker || one.election !== other.election) continue;
      const fromNs = one.firstNs > other.firstNs ? one.firstNs : other.firstNs;
      const toNs = one.lastNs < other.lastNs ? one.lastNs : other.lastNs;
      const overlapNs = toNs - fromNs + 1n;
      if (overlapNs > longestNs) longestNs = overlapNs;
    }
  }
  return longestNs;
}

/** Returns the writes that were accepted after a newer token had been granted. */
export function staleWrites(committed: readonly Committed[]): readonly Committed[] {
  const grants = committed.filter(({ type }) => type === 'grant');
  return committed.filter(({ type, election, token, revision }) => {
    const isOutdone = (grant: Committed): boolean =>
      grant.election === election && grant.token > token && grant.revision < revision;
    return type === 'write' && grants.some(isOutdone);
  });
}

/** Returns undefined if the first leader had no successor. */
export function handOverOf(election: string, evidence: Evidence): HandOver | undefined {
  const isHere = (one: { readonly election: string }): boolean => one.election === election;
  const holds = evidence.holds.filter(isHere).toSorted((one, other) => {
    return Number(one.token - other.token) || Number(one.firstNs - other.firstNs);
  });
  const old = holds[0];
  const last = holds.findLast(({ token }) => token === old?.token);
  const successor = holds.find(({ token }) => old !== undefined && token > old.token);
  if (old === undefined || last === undefined || successor === undefined) return undefined;
  const strike = evidence.strikes.findLast(({ startNs }) => startNs < successor.firstNs);
  const refusals = evidence.refusals.filter((one) => isHere(one) && one.token === old.token);
  return {
    overlapNs: longestOverlapNs(holds),
    gapNs: successor.firstNs - last.lastNs,
    staleAccepted: staleWrites(evidence.committed.filter(isHere)).length,
    staleRefused: refusals.length,
    tookMs: strike === undefined ? 0 : Number(successor.firstNs - strike.startNs) / 1e6,
    counts:
      strike?.isFatal === true ||
      refusals.some(({ startedNs }) => strike !== undefined && startedNs > strike.endNs),
  };
}
