import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { WorldEvent, WorldObserver } from '../../kernel/events.js';
import { acknowledgedDurable, commitDurable, durableBeforeSent } from './durability.js';
import {
  stateMachineSafety,
  appliedInOrder,
  commitMonotonic,
  commitOwnTerm,
  committedImmutable,
  leaderCompleteness,
  snapshotMatchesLog,
} from './commitment.js';
import { bounded, type Bounds } from './bounded.js';
import { configurationFollowsLog, quorumsIntersect } from './membership.js';
import {
  electionQuorum,
  electionSafety,
  preVoteHarmless,
  roleConsistent,
  termMonotonic,
  noRequestsDuringTransfer,
  voteOnce,
  voteUpToDate,
} from './elections.js';
import { emptyHistory, type History, type Invariant } from './invariant.js';
import {
  leaderAppendOnly,
  leaderStartsClean,
  logMatching,
  logOrdered,
  progressAccurate,
  truncationJustified,
} from './replication.js';
import {
  leaseCovered,
  leaseExclusive,
  leaseGivenUp,
  leaseReadFresh,
  promiseKept,
  readConfirmed,
  readFresh,
} from './reads.js';

/**
 * Returns all invariants. If one step violates several, the first is reported, so the most
 * informative ones come first.
 */
export function allInvariants(history: History, bounds: Bounds): readonly Invariant[] {
  return [
    electionSafety(history),
    snapshotMatchesLog(),
    logMatching(),
    leaderCompleteness(history),
    committedImmutable(history),
    stateMachineSafety(),
    readFresh(history),
    leaseReadFresh(history),
    leaseExclusive(history),
    leaseGivenUp(),
    configurationFollowsLog(),
    quorumsIntersect(),
    voteOnce(),
    promiseKept(),
    readConfirmed(),
    leaseCovered(bounds.clockRateBound),
    electionQuorum(),
    voteUpToDate(),
    commitDurable(history),
    commitOwnTerm(),
    acknowledgedDurable(history),
    durableBeforeSent(),
    termMonotonic(),
    commitMonotonic(),
    appliedInOrder(),
    logOrdered(),
    leaderAppendOnly(),
    truncationJustified(),
    progressAccurate(history),
    leaderStartsClean(),
    roleConsistent(),
    preVoteHarmless(),
    noRequestsDuringTransfer(),
    bounded(bounds),
  ];
}

export interface CheckerOptions {
  /** The ids of the invariants to skip. */
  readonly except?: readonly string[] | undefined;
  /** Whether clocks stay within the drift bound (default). If not, lease invariants are skipped. */
  readonly isDriftBounded?: boolean;
}

/** Checks the invariants on every event and throws at the first violation. */
export class Checkers implements WorldObserver {
  readonly history: History = emptyHistory();
  readonly wants: readonly Handled[] = HANDLED;
  readonly #cluster: ClusterProbe;
  /** The invariants that handle each event type. */
  readonly #byEventType: Readonly<Record<Handled, readonly Invariant[]>>;
  /**
   * The `onStepped` handlers. `stepped` is the most frequent event, so its handlers are collected
   * once to avoid a lookup per event.
   */
  readonly #stepChecks: readonly NonNullable<Invariant['onStepped']>[];

  constructor(cluster: ClusterProbe, bounds: Bounds, options: CheckerOptions = {}) {
    const { except = [], isDriftBounded = true } = options;
    this.#cluster = cluster;
    const invariants = allInvariants(this.history, bounds).filter(
      ({ id, needsBoundedDrift }) =>
        !except.includes(id) && (isDriftBounded || needsBoundedDrift !== true),
    );
    const having = (handler: HandlerName): readonly Invariant[] =>
      invariants.filter((invariant) => invariant[handler] !== undefined);
    this.#stepChecks = invariants.flatMap(({ onStepped }) => onStepped ?? []);
    this.#byEventType = {
      stepped: having('onStepped'),
      sent: having('onSent'),
      'write-started': having('onWriteStarted'),
      'write-done': having('onWriteDone'),
      applied: having('onApplied'),
      'read-answered': having('onReadAnswered'),
      crashed: having('onCrashed'),
      'snapshot-taken': having('onSnapshotTaken'),
      restored: having('onRestored'),
      emptied: having('onDiskWiped'),
    };
  }

  observe(event: WorldEvent): void {
    if (event.type === 'stepped') {
      for (const check of this.#stepChecks) check(event, this.#cluster);
      return;
    }
    const concerned = this.#byEventType[event.type as Handled] as readonly Invariant[] | undefined;
    if (concerned === undefined) return;
    for (const invariant of concerned) dispatchEvent(invariant, event, this.#cluster);
  }
}

type HandlerName = Exclude<keyof Invariant, 'id' | 'needsBoundedDrift'>;

/** The event types that an invariant can handle. */
const HANDLED = [
  'stepped',
  'sent',
  'write-started',
  'write-done',
  'applied',
  'read-answered',
  'crashed',
  'snapshot-taken',
  'restored',
  'emptied',
] as const;

type Handled = (typeof HANDLED)[number];

/** Calls the invariant's handler for this event, if it has one. */
export function dispatchEvent(
  invariant: Invariant,
  event: WorldEvent,
  cluster: ClusterProbe,
): void {
  switch (event.type) {
    case 'stepped':
      invariant.onStepped?.(event, cluster);
      return;
    case 'sent':
      invariant.onSent?.(event, cluster);
      return;
    case 'write-started':
      invariant.onWriteStarted?.(event, cluster);
      return;
    case 'write-done':
      invariant.onWriteDone?.(event, cluster);
      return;
    case 'applied':
      invariant.onApplied?.(event, cluster);
      return;
    case 'read-answered':
      invariant.onReadAnswered?.(event, cluster);
      return;
    case 'crashed':
      invariant.onCrashed?.(event, cluster);
      return;
    case 'snapshot-taken':
      invariant.onSnapshotTaken?.(event, cluster);
      return;
    case 'restored':
      invariant.onRestored?.(event, cluster);
      return;
    case 'emptied':
      invariant.onDiskWiped?.(event, cluster);
      return;
    default:
  }
}
