import {
  type ClientCall,
  type HistoryProbe,
  violationReporter,
  type StormChecker,
} from './checker.js';
import type { StormEvent, StormObserver } from '../../harnesses/storm/events.js';
import { hasUnboundedClocks, type StormProfile } from '../../harnesses/storm/plan.js';
import { permissionsEnforced } from './access.js';
import { RepliesMatchLog, errorsDocumented, ExactlyOnce } from './replies.js';
import { keyCommandsMatchModel } from './key-commands.js';
import { CanonicalLog, type HistoryContext } from './canonical-log.js';
import { clusterTimeAdvances, clusterTimeNotTooFast } from './cluster-time.js';
import {
  holdersHaveLeases,
  unrenewedLeasesExpire,
  leaseInstancesIsolated,
  renewalsHonored,
} from './leases.js';
import { GuardedWrites, resourceGuard } from './fencing.js';
import { MutualExclusion, StopBudget, winsGranted } from './holders.js';
import {
  interventionsExact,
  oneHolder,
  promotion,
  reclaimAffectsOnlySender,
  tokensIncrease,
  withdrawnNeverElected,
} from './elections.js';
import { Linearizability } from './linearizability.js';
import { leasesAdmitted, servedFairly, writesOrdered } from './overload.js';
import { ObserversGapless, WatchGapless } from './watches.js';
import { queriesFresh, ReadsFresh } from './reads.js';
import { CheckpointsPreserved } from './checkpoints.js';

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
  const broken = violationReporter(except);
  const log = new CanonicalLog(probe, broken);
  const context: HistoryContext = { probe, profile, log, broken };
  const readers: StormChecker[] = [
    new ExactlyOnce(context),
    tokensIncrease(context),
    clusterTimeNotTooFast(context),
    permissionsEnforced(context),
    leaseInstancesIsolated(context),
    renewalsHonored(context),
    unrenewedLeasesExpire(context),
    oneHolder(context),
    holdersHaveLeases(context),
    interventionsExact(context),
    reclaimAffectsOnlySender(context),
    promotion(context),
    withdrawnNeverElected(context),
    new GuardedWrites(context),
    new CheckpointsPreserved(context),
    keyCommandsMatchModel(context),
    new RepliesMatchLog(context),
    ...(!hasUnboundedClocks(profile)
      ? [new MutualExclusion(context), new StopBudget(context)]
      : []),
    winsGranted(context),
    resourceGuard(context),
    errorsDocumented(context),
    writesOrdered(context),
    leasesAdmitted(context),
    servedFairly(context),
    new ReadsFresh(context),
    queriesFresh(context),
    new WatchGapless(context),
    new ObserversGapless(context),
    new Linearizability(context),
  ];
  for (const reader of readers) log.read(reader);
  return [log, clusterTimeAdvances(context), pendingCalls(context, readers), ...readers];
}

/** Matches each returned call to its start, and passes both to the checkers. */
function pendingCalls(
  { log, probe }: HistoryContext,
  checkers: readonly StormChecker[],
): StormChecker {
  const pending = new Map<number, ClientCall>();
  return {
    ids: [],
    wants: ['operation-invoked', 'operation-returned'],
    observe: (event) => {
      if (event.type === 'operation-invoked') {
        const asked: ClientCall = {
          client: event.client,
          operation: event.operation,
          call: event.call,
          callMs: probe.trueMs,
          floorIndex: log.lastIndex,
          floorRevision: log.keys.lastRevision,
          floorClusterTimeMs: log.clusterTimeMs,
        };
        pending.set(event.operation, asked);
        for (const checker of checkers) checker.onCalled?.(asked);
      } else if (event.type === 'operation-returned') {
        const asked = pending.get(event.operation);
        if (asked === undefined) return;
        pending.delete(event.operation);
        for (const checker of checkers) checker.onReturned?.(asked, event.outcome);
      }
    },
  };
}

/** Dispatches each event to the checkers that subscribe to its type. */
export class HistoryObserver implements StormObserver {
  readonly wants: readonly StormEvent['type'][];
  readonly #checkers: readonly StormChecker[];
  readonly #byType = new Map<StormEvent['type'], StormChecker[]>();

  constructor(checkers: readonly StormChecker[]) {
    this.#checkers = checkers;
    for (const checker of checkers) {
      for (const type of checker.wants ?? []) {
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
    for (const checker of wanting) checker.observe?.(event);
  }

  /** Whether a watch still lacks events that it must deliver. */
  get hasUndeliveredEvents(): boolean {
    return this.#checkers.some((checker) => checker.hasUndeliveredEvents?.() ?? false);
  }

  finish(): void {
    for (const checker of this.#checkers) checker.finish?.();
  }
}
