import { historyCheckers, HistoryObserver } from '../../checkers/history/index.js';
import { Checkers } from '../../checkers/invariants/checkers.js';
import type { DriverFault } from '../../kernel/disk.js';
import { EventQueue } from '../../kernel/event-queue.js';
import { ClientPool } from '../workload/client-pool.js';
import { StormCluster, type StormProbe } from './cluster.js';
import { createDrain, nextEventLoopIteration } from './drain.js';
import type { StormObserver } from './events.js';
import { checkLiveness } from './liveness.js';
import type { ChangeOptions, CreateCore, NodeRule } from './node/node-incarnation.js';
import { perform } from './perform.js';
import { coreLimitsOf, type StormPlan, type StormProfile } from './plan.js';
import { Recorder, type StormResult } from './recorder.js';
import { ClientSometimes, ElectionSometimes } from './sometimes/client-sometimes.js';
import { FeatureSometimes } from './sometimes/feature-sometimes.js';
import { CoreSometimes, MemberSometimes, SnapshotSometimes } from './sometimes/raft-sometimes.js';
import { SometimesTally } from './sometimes/sometimes.js';

export interface StormOptions {
  /** Additional observers, which receive events before the checkers. */
  readonly observers?: ((cluster: StormProbe) => readonly StormObserver[]) | undefined;
  /** Checkers to leave out, by id. */
  readonly except?: readonly string[] | undefined;
  /** Deliberate bugs in the code that drives Raft, for testing the checkers. */
  readonly driverFaults?: readonly DriverFault[] | undefined;
  /** Replaces the nodes' Raft instances, to test the checkers with faulty ones. */
  readonly createCore?: CreateCore | undefined;
  /** Changes a node's options at each start. */
  readonly nodeOptions?: ChangeOptions | undefined;
}

/** The ids of the invariants that each simulated node checks on its own. */
export const NODE_RULES: readonly NodeRule[] = ['I13', 'I16', 'I17'];

/** Runs one storm. The same plan always gives the same result. */
export async function runStorm(plan: StormPlan, options: StormOptions = {}): Promise<StormResult> {
  const storm = new Storm(plan, options);
  await storm.run();
  return storm.result();
}

class Storm {
  readonly #plan: StormPlan;
  readonly #cluster: StormCluster;
  readonly #clientPool: ClientPool;
  readonly #recorder: Recorder;
  readonly #history: HistoryObserver;
  readonly #tally = new SometimesTally();
  /** Waits until the pending promises of client code have settled. */
  readonly #drain = createDrain();
  /** Whether client code has run since promises last settled. */
  #hasClientCodeRun = false;
  /** The time from the repair until the repaired quorum had a leader, in election timeouts. */
  #recoveryElections: number | undefined;

  constructor(plan: StormPlan, options: StormOptions) {
    const { driverFaults, createCore, nodeOptions, except = [] } = options;
    this.#plan = plan;
    const eventQueue = new EventQueue();
    const recorder = new Recorder(() => eventQueue.nowMs);
    const cluster = new StormCluster({
      plan,
      eventQueue,
      observe: recorder.observe,
      onDefect: (sentence) => {
        recorder.fail('assertion', sentence);
      },
      onBroken: (rule, sentence) => {
        if (!except.includes(rule)) recorder.fail(rule, sentence);
      },
      createCore,
      nodeOptions,
      ...(driverFaults === undefined ? {} : { driverFaults }),
    });
    this.#cluster = cluster;
    this.#recorder = recorder;
    // Observers come before checkers, so that a trace includes the failing event.
    for (const observer of options.observers?.(cluster) ?? []) recorder.attach(observer);
    const bounds = coreLimitsOf(plan.profile);
    recorder.attach(
      new Checkers(cluster, bounds, { except, isDriftBounded: keepsBound(plan.profile) }),
    );
    this.#history = new HistoryObserver(historyCheckers(cluster, plan.profile, except));
    recorder.attach(this.#history);
    recorder.attach(new CoreSometimes(cluster, this.#tally));
    recorder.attach(new ClientSometimes(cluster, this.#tally));
    recorder.attach(new ElectionSometimes(this.#tally));
    recorder.attach(new FeatureSometimes(cluster, this.#tally, plan.profile));
    recorder.attach(new MemberSometimes(cluster, this.#tally));
    recorder.attach(new SnapshotSometimes(this.#tally));
    this.#clientPool = new ClientPool({
      plan,
      eventQueue,
      addresses: cluster.addresses,
      listenerAt: (address) => cluster.listenerAt(address),
      addressOf: (target) => {
        const node = cluster.resolve(target);
        return node === undefined ? undefined : cluster.addresses[node.position];
      },
      observe: cluster.observe,
      onClientCodeRun: () => {
        this.#hasClientCodeRun = true;
      },
    });
  }

  async run(): Promise<void> {
    const { profile, liveness } = this.#plan;
    this.#cluster.observe({ type: 'phase', phase: 'storm' });
    this.#begin();
    this.#planCommands();
    if (await this.#advance(profile.stormMs)) {
      if (liveness !== undefined) {
        await checkLiveness({
          cluster: this.#cluster,
          clientPool: this.#clientPool,
          profile,
          plan: liveness,
          advance: (toMs) => this.#advance(toMs),
          hasUndeliveredEvents: () => this.#history.hasUndeliveredEvents,
          leaderChanges: () => this.#recorder.leaderChanges,
          onElected: (elections) => {
            this.#recoveryElections = elections;
          },
          fail: (checker, sentence) => {
            this.#recorder.fail(checker, sentence);
          },
        });
      }
    }
    this.#recorder.finish();
    // Attribute unhandled rejections to this run.
    await nextEventLoopIteration();
  }

  result(): StormResult {
    const { failure, faults, leaderChanges, operations, traceHash } = this.#recorder;
    return {
      seed: this.#plan.seed,
      failure,
      simulatedMs: this.#cluster.trueMs,
      events: this.#cluster.eventQueue.eventsRun,
      leaderChanges,
      operations,
      faults,
      recoveryElections: this.#recoveryElections,
      sometimes: this.#tally.counts,
      traceHash,
    };
  }

  #begin(): void {
    try {
      this.#cluster.start();
      this.#clientPool.start();
    } catch (error) {
      this.#recorder.recordError(error);
    }
  }

  #planCommands(): void {
    for (const { atMs, command } of this.#plan.commands) {
      if (atMs >= this.#plan.profile.stormMs) continue;
      this.#cluster.eventQueue.at(atMs, () => {
        perform(this.#cluster, this.#clientPool, command);
      });
    }
  }

  /** Runs all events up to a time. Returns false after a failure. */
  async #advance(toMs: number): Promise<boolean> {
    const { eventQueue } = this.#cluster;
    for (;;) {
      if (this.#hasClientCodeRun) {
        this.#hasClientCodeRun = false;
        try {
          await this.#drain();
        } catch (error) {
          this.#recorder.recordError(error);
        }
      }
      if (this.#recorder.failure !== undefined) return false;
      if (this.#step(toMs)) continue;
      eventQueue.clock.moveTo(Math.max(eventQueue.nowMs, toMs));
      return this.#recorder.failure === undefined;
    }
  }

  /** Runs the next event. Returns false if none is due by `toMs`. */
  #step(toMs: number): boolean {
    try {
      return this.#cluster.eventQueue.step(toMs);
    } catch (error) {
      this.#recorder.recordError(error);
      return true;
    }
  }
}

/** Whether the clock drift is within the bound that leader leases assume. */
function keepsBound({ nodeSkews }: StormProfile): boolean {
  return nodeSkews.every((skew) => Math.abs(skew) <= 1);
}
