import { RandomStream } from '../../kernel/random.js';
import type { FaultKind, StormPlan, StormProfile, TimedCommand } from '../storm/plan.js';
import type { StormFailure } from '../storm/recorder.js';

/** The result of running one of the smaller plans that the shrinker tries. */
export interface Trial {
  readonly failure: StormFailure | undefined;
  readonly events: number;
}

interface ShrinkBudget {
  /** The maximum number of candidate plans to run. */
  readonly runsMax: number;
  /** The total number of events in all trials, which bounds the time. */
  readonly eventsMax: number;
}

/**
 * The most bisection steps in the search for the shortest failing run. Seven steps find its length
 * to about 1% of the original length.
 */
const HALVES_MAX = 7;

/** A plan with this few commands is short enough to read. */
const FEW_COMMANDS = 4;
/** The sizes of the random subsets of commands to try, in percent of the plan. */
const SHARES_KEPT_PERCENT: readonly number[] = [50, 70, 85, 95];
/** The number of random subsets to try for each size. */
const DRAWS_MAX = 20;

/** The default limits, which take about half a minute on one CPU core. */
const DEFAULT_SHRINK_BUDGET: ShrinkBudget = { runsMax: 3_000, eventsMax: 3_000_000 };

/** The smallest failing plan that the shrinker found, and the effort that it took. */
export interface Shrunk {
  readonly plan: StormPlan;
  readonly failure: StormFailure;
  readonly commandsBefore: number;
  readonly commandsAfter: number;
  /** The number of candidate plans that were run. */
  readonly runs: number;
  /** The total number of events in those runs. */
  readonly events: number;
  /** True if no single command can be removed. False if the budget ran out first. */
  readonly isMinimal: boolean;
}

/**
 * Shrinks a failing plan while the same checker still fails (delta debugging). Each use of
 * randomness has its own stream, so the remaining commands tend to behave as before.
 */
export async function shrinkPlan(
  plan: StormPlan,
  failure: StormFailure,
  run: (plan: StormPlan) => Promise<Trial>,
  budget: ShrinkBudget = DEFAULT_SHRINK_BUDGET,
): Promise<Shrunk> {
  const shrinker = new Shrinker(plan, failure, run, budget);
  await shrinker.shrink();
  return shrinker.result(plan.commands.length);
}

class Shrinker {
  readonly #run: (plan: StormPlan) => Promise<Trial>;
  readonly #budget: ShrinkBudget;
  readonly #random: RandomStream;
  #plan: StormPlan;
  #failure: StormFailure;
  #runs = 0;
  #events = 0;
  #isMinimal = false;

  constructor(
    plan: StormPlan,
    failure: StormFailure,
    run: (plan: StormPlan) => Promise<Trial>,
    budget: ShrinkBudget,
  ) {
    this.#plan = plan;
    this.#failure = failure;
    this.#run = run;
    this.#budget = budget;
    this.#random = new RandomStream(plan.seed, 'shrinking');
  }

  async shrink(): Promise<void> {
    await this.#endAtFailure();
    await this.#endEarlier();
    await this.#leaveOutGroups();
    await this.#leaveOutCommands();
    while ((await this.#simplifyProfile()) || (await this.#leaveOutRandomSubsets())) {
      await this.#endAtFailure();
      await this.#leaveOutCommands();
    }
  }

  result(commandsBefore: number): Shrunk {
    return {
      plan: this.#plan,
      failure: this.#failure,
      commandsBefore,
      commandsAfter: this.#plan.commands.length,
      runs: this.#runs,
      events: this.#events,
      isMinimal: this.#isMinimal,
    };
  }

  /** Drops the liveness phase and the commands after a safety failure. */
  async #endAtFailure(): Promise<void> {
    const { atMs, checker } = this.#failure;
    const stormMs = Math.ceil(atMs) + 1;
    if (checker !== 'liveness' && stormMs < this.#plan.profile.stormMs) {
      const profile = { ...this.#plan.profile, stormMs };
      if (await this.#tryCandidate({ ...this.#plan, profile, liveness: undefined })) return;
    }
    if (checker !== 'liveness' && this.#plan.liveness !== undefined) {
      await this.#tryCandidate({ ...this.#plan, liveness: undefined });
    }
    const lastMs = Math.ceil(this.#plan.commands.at(-1)?.atMs ?? 0) + 1;
    if (lastMs < this.#plan.profile.stormMs) {
      await this.#tryCandidate({
        ...this.#plan,
        profile: { ...this.#plan.profile, stormMs: lastMs },
      });
    }
  }

  /** Bisects the run's length, because some checkers report only at the end. */
  async #endEarlier(): Promise<void> {
    if (this.#failure.checker === 'liveness') return;
    let tooEarlyMs = 0;
    for (let half = 0; half < HALVES_MAX; half += 1) {
      const { stormMs } = this.#plan.profile;
      const middleMs = Math.ceil((tooEarlyMs + stormMs) / 2);
      if (middleMs >= stormMs) return;
      const commands = this.#plan.commands.filter(({ atMs }) => atMs < middleMs);
      const profile = { ...this.#plan.profile, stormMs: middleMs };
      const candidate = { ...this.#plan, profile, commands, liveness: undefined };
      if (!(await this.#tryCandidate(candidate))) tooEarlyMs = middleMs;
    }
  }

  /** Tries to remove each group of `groupsOf`, because most commands do not affect the failure. */
  async #leaveOutGroups(): Promise<void> {
    for (const group of new Set(this.#plan.commands.flatMap(groupsOf))) {
      const rest = this.#plan.commands.filter((command) => !groupsOf(command).includes(group));
      if (rest.length < this.#plan.commands.length) await this.#tryCommands(rest);
    }
  }

  /** Removes chunks of commands, halving the chunk size until no single command can be removed. */
  async #leaveOutCommands(): Promise<void> {
    this.#isMinimal = false;
    let size = Math.ceil(this.#plan.commands.length / 2);
    while (size >= 1 && this.#hasBudget()) {
      const before = this.#plan.commands.length;
      await this.#leaveOutChunks(size);
      const isSmaller = this.#plan.commands.length < before;
      if (size > 1) {
        size = Math.ceil(Math.min(size, this.#plan.commands.length) / 2);
      } else if (!isSmaller) {
        this.#isMinimal = this.#hasBudget();
        return;
      }
    }
    this.#isMinimal = this.#plan.commands.length === 0;
  }

  async #leaveOutChunks(size: number): Promise<void> {
    let start = 0;
    while (start < this.#plan.commands.length && this.#hasBudget()) {
      const { commands } = this.#plan;
      const rest = [...commands.slice(0, start), ...commands.slice(start + size)];
      if (!(await this.#tryCommands(rest))) start += size;
    }
  }

  async #simplifyProfile(): Promise<boolean> {
    let isSimpler = false;
    for (const simplify of simplerProfiles) {
      for (const candidate of simplify(this.#plan)) {
        if (!(await this.#tryCandidate(candidate))) continue;
        isSimpler = true;
        break;
      }
    }
    return isSimpler;
  }

  /** Tries random subsets, because commands often matter only for their effect on timing. */
  async #leaveOutRandomSubsets(): Promise<boolean> {
    if (this.#plan.commands.length <= FEW_COMMANDS) return false;
    for (const share of SHARES_KEPT_PERCENT) {
      for (let draw = 0; draw < DRAWS_MAX; draw += 1) {
        const some = this.#plan.commands.filter(() => this.#random.percent(share));
        if (await this.#tryCommands(some)) return true;
      }
    }
    return false;
  }

  #tryCommands(commands: readonly TimedCommand[]): Promise<boolean> {
    return this.#tryCandidate({ ...this.#plan, commands });
  }

  /** Keeps the candidate if the same checker still fails. */
  async #tryCandidate(candidate: StormPlan): Promise<boolean> {
    if (!this.#hasBudget()) return false;
    const { failure, events } = await this.#run(candidate);
    this.#runs += 1;
    this.#events += events;
    if (failure?.checker !== this.#failure.checker) return false;
    this.#failure = failure;
    this.#plan = { ...candidate, commands: untilFailure(candidate, failure) };
    return true;
  }

  #hasBudget(): boolean {
    return this.#runs < this.#budget.runsMax && this.#events < this.#budget.eventsMax;
  }
}

/** Groups commands by kind, and calls by kind and by client. */
function groupsOf({ command }: TimedCommand): readonly string[] {
  if (command.type !== 'operate') return [command.type];
  return ['operate', `client ${command.client}`, `call ${command.operation.type}`];
}

/** Drops the commands after the failure. */
function untilFailure(plan: StormPlan, failure: StormFailure): readonly TimedCommand[] {
  if (failure.checker === 'liveness') return plan.commands;
  return plan.commands.filter(({ atMs }) => atMs <= failure.atMs);
}

/** Returns variants of a plan with one setting simplified, simplest first. */
type Simplify = (plan: StormPlan) => readonly StormPlan[];

const simplerProfiles: readonly Simplify[] = [
  fewerNodes,
  fewerClients,
  fewerFaults,
  (plan) => change(plan, { lossPercent: 0 }),
  (plan) => change(plan, { duplicatePercent: 0 }),
  (plan) => change(plan, { slowPercent: 0 }),
  (plan) => change(plan, { nodeSkews: plan.profile.nodeSkews.map(() => 0) }),
  (plan) => change(plan, { clientSkews: plan.profile.clientSkews.map(() => 0) }),
  (plan) => change(plan, { equalTimeouts: false }),
  (plan) => change(plan, { encoded: false }),
  untightened,
  uncompacted,
];

function fewerNodes(plan: StormPlan): readonly StormPlan[] {
  const { nodeCount } = plan.profile;
  return countsBelow(nodeCount)
    .filter((count) => isWhole(plan, count))
    .flatMap((count) =>
      change(plan, { nodeCount: count, nodeSkews: plan.profile.nodeSkews.slice(0, count) }),
    );
}

/**
 * Whether all nodes that the liveness phase repairs still exist with `nodeCount` nodes. Otherwise
 * they might not be a majority.
 */
function isWhole({ liveness }: StormPlan, nodeCount: number): boolean {
  if (liveness === undefined) return true;
  const positions = [...liveness.core, ...liveness.broken.map(({ node }) => node)];
  return positions.every((position) => position < nodeCount);
}

function fewerClients(plan: StormPlan): readonly StormPlan[] {
  return countsBelow(plan.profile.clientCount).flatMap((count) =>
    change(plan, { clientCount: count, clientSkews: plan.profile.clientSkews.slice(0, count) }),
  );
}

function fewerFaults(plan: StormPlan): readonly StormPlan[] {
  const { faults } = plan.profile;
  if (faults.length === 0) return [];
  const without = (kind: FaultKind): readonly FaultKind[] => faults.filter((it) => it !== kind);
  return [
    ...change(plan, { faults: [] }),
    ...faults.flatMap((kind) => change(plan, { faults: without(kind) })),
  ];
}

function untightened({ profile, ...plan }: StormPlan): readonly StormPlan[] {
  const { tight, ...rest } = profile;
  return tight === undefined ? [] : [{ ...plan, profile: rest }];
}

function uncompacted({ profile, ...plan }: StormPlan): readonly StormPlan[] {
  const { snapshots, ...rest } = profile;
  return snapshots === undefined ? [] : [{ ...plan, profile: rest }];
}

function countsBelow(count: number): readonly number[] {
  return Array.from({ length: Math.max(0, count - 1) }, (_, at) => at + 1);
}

/** Returns the changed plan, or none if the change has no effect. */
function change(plan: StormPlan, changes: Partial<StormProfile>): readonly StormPlan[] {
  const profile: StormProfile = { ...plan.profile, ...changes };
  const isSame = JSON.stringify(profile) === JSON.stringify(plan.profile);
  return isSame ? [] : [{ ...plan, profile }];
}
