import type { StormEvent, StormObserver } from '../../harnesses/storm/events.js';
import type { StormProfile } from '../../harnesses/storm/profile.js';
import { hasUnboundedClocks } from '../../harnesses/storm/unbounded-clocks.js';
import { AnswersAsApplied } from './answers-as-applied.js';
import { appliedRight } from './applied-right.js';
import { CanonicalLog, type EntryReader } from './canonical-log.js';
import type { HistoryProbe, StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { reporter } from './checker.js';
import { clusterTimeAdvances } from './cluster-time-advances.js';
import { clusterTimeTrue } from './cluster-time.js';
import { errorsDocumented } from './errors-documented.js';
import { ExactlyOnce } from './exactly-once.js';
import { grantsLive } from './grants-live.js';
import { GuardedWrites } from './guarded-writes.js';
import { HeldInTrueTime } from './held-in-true-time.js';
import { interventionsExact } from './interventions.js';
import { leaseFrees } from './lease-frees.js';
import { leasesKept } from './leases.js';
import { Linearizability } from './linearizability.js';
import { ObserversGapless } from './observers-gapless.js';
import { QueriesFresh } from './queries-fresh.js';
import { oneHolder } from './one-holder.js';
import { ProgressKept } from './progress-kept.js';
import { promotion } from './promotion.js';
import { ReadsFresh } from './reads-fresh.js';
import { reclaimsOwn } from './reclaims.js';
import { resourceGuard } from './resource-guard.js';
import { StopBudget } from './stop-budget.js';
import { tokensIncrease } from './tokens.js';
import { WatchGapless } from './watch-gapless.js';
import { winsGranted } from './wins-granted.js';
import { withdrawnGone } from './withdrawn-gone.js';

export type { HistoryProbe, StormChecker } from './checker.js';

/**
 * The checkers of the applied log and of client results. Causes are checked before effects, so that
 * the most specific checker reports a bug. The order is: the log, requests, tokens, leases,
 * holders, writes with fencing tokens, client results, and linearizability.
 *
 * `except` lists the invariants to skip.
 */
export function historyCheckers(
  probe: HistoryProbe,
  profile: StormProfile,
  except: readonly string[] = [],
): readonly StormChecker[] {
  const broken = reporter(except);
  const log = new CanonicalLog(probe, broken);
  const context: HistoryContext = { probe, profile, log, broken };
  const readers: (StormChecker & EntryReader)[] = [
    new ExactlyOnce(context),
    tokensIncrease(context),
    clusterTimeTrue(context),
    leasesKept(context),
    leaseFrees(context),
    oneHolder(context),
    grantsLive(context),
    interventionsExact(context),
    reclaimsOwn(context),
    promotion(context),
    withdrawnGone(context),
    new GuardedWrites(context),
    new ProgressKept(context),
    appliedRight(context),
    new AnswersAsApplied(context),
    ...(!hasUnboundedClocks(profile) ? [new HeldInTrueTime(context), new StopBudget(context)] : []),
    winsGranted(context),
    resourceGuard(context),
    errorsDocumented(context),
    new ReadsFresh(context),
    new QueriesFresh(context),
    new WatchGapless(context),
    new ObserversGapless(context),
    new Linearizability(context),
  ];
  for (const reader of readers) log.read(reader);
  return [log, clusterTimeAdvances(context), ...readers];
}

/** Dispatches each event to the checkers that subscribe to its type. */
export class HistoryObserver implements StormObserver {
  readonly wants: readonly StormEvent['type'][];
  readonly #checkers: readonly StormChecker[];
  readonly #byType = new Map<StormEvent['type'], StormChecker[]>();

  constructor(checkers: readonly StormChecker[]) {
    this.#checkers = checkers;
    for (const checker of checkers) {
      for (const type of checker.wants) {
        const wanting = this.#byType.get(type);
        if (wanting === undefined) this.#byType.set(type, [checker]);
        else wanting.push(checker);
      }
    }
    this.wants = [...this.#byType.keys()];
  }

  observe(event: StormEvent): void {
    const wanting = this.#byType.get(event.type);
    if (wanting === undefined) return;
    for (const checker of wanting) checker.observe(event);
  }

  /** Whether a watch still lacks events that it must deliver. */
  get isUnshown(): boolean {
    return this.#checkers.some((checker) => checker.isUnshown?.() ?? false);
  }

  finish(): void {
    for (const checker of this.#checkers) checker.finish();
  }
}
