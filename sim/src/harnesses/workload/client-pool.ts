import { assertNever } from '../../assert-never.js';
import { type ClientCommand, ClientHost, type PoolDependencies } from './client-host.js';
import type { ClientTarget, FaultKind, NodeTarget, StormCommand } from '../storm/plan.js';
import { IdGenerator, type Worker } from './worker.js';
import { Resources } from './resource.js';

/**
 * The times at which to resume paused elections, counted from when the simulator repairs the faults
 * at the end of a run. A pause could otherwise block a client forever. The elections are resumed
 * only if some client is still waiting for a call to finish.
 */
const LIFT_PAUSES_AFTER_MS: readonly number[] = [1, 5_000, 15_000, 45_000];

/** All clients of a storm. They run the real library, and can be frozen, killed or cut off. */
export class ClientPool {
  /** The external resources that the clients write to with their fencing tokens. */
  readonly resources: Resources = new Resources();
  readonly #dependencies: PoolDependencies;
  readonly #hosts: readonly ClientHost[];

  constructor(dependencies: PoolDependencies) {
    this.#dependencies = dependencies;
    const { clientCount } = dependencies.plan.profile;
    const idGenerator = new IdGenerator();
    const { resources } = this;
    this.#hosts = Array.from({ length: clientCount }, (_, position) => {
      return new ClientHost({ position, dependencies, idGenerator, resources });
    });
  }

  /** Starts every client for the first time. */
  start(): void {
    if (this.#dependencies.plan.profile.clientSkews.some((skew) => skew !== 0)) {
      this.#reportFault('clock-rate', 'clients');
    }
    for (const host of this.#hosts) host.start();
  }

  /** Runs a plan command on the client that it targets, if there is such a client. */
  perform(command: ClientCommand): void {
    const host = this.#hostOf(command.client);
    if (host === undefined) return;
    switch (command.type) {
      case 'operate':
        host.operate(command.operation);
        return;
      case 'cut-client':
        this.#cut(host, command.node);
        return;
      case 'mend-client':
        for (const cable of host.links) cable.repair();
        return;
      case 'reset-client':
        this.#reset(host);
        return;
      case 'freeze-client':
        if (!host.process.isUp || host.process.isFrozen) return;
        host.freeze();
        this.#reportFault('freeze-client');
        return;
      case 'thaw-client':
        if (host.process.isFrozen) host.thaw(command);
        return;
      case 'kill-client':
        if (!host.process.isUp) return;
        host.kill();
        this.#reportFault('client-death');
        return;
      case 'start-client':
        if (!host.process.isUp) host.start();
        return;
      case 'jump-client-clock':
        host.process.clock.jumpWall(command.byMs);
        this.#reportFault('clock-jump');
        return;
      default:
        assertNever(command);
    }
  }

  /**
   * Thaws all live clients, reconnects them to the nodes in `core` and stops random faults. Killed
   * clients are not restarted.
   */
  heal(core: readonly string[]): void {
    for (const host of this.#hosts) {
      host.stopFaults();
      host.balancer?.keep(core);
      for (const address of core) host.link(address).repair();
      if (host.process.isFrozen) host.thaw({ timersFirst: true });
      host.windDown();
    }
    this.#resumePausedElections();
  }

  /**
   * Resumes the elections that the plan pauses. The client that paused an election normally resumes
   * it, but that client may have been killed, or its pause request may arrive after its resume.
   */
  #resumePausedElections(): void {
    const { eventQueue, plan } = this.#dependencies;
    const paused = new Set(plan.commands.flatMap(({ command }) => pausedBy(command)));
    for (const afterMs of paused.size > 0 ? LIFT_PAUSES_AFTER_MS : []) {
      eventQueue.at(eventQueue.nowMs + afterMs, () => {
        if (this.isIdle) return;
        const host = this.#hosts.find(({ running }) => running !== undefined);
        for (const election of paused) host?.operate({ type: 'resume-election', election });
      });
    }
  }

  /** Runs `work` in the first client, which is started if it was killed. */
  attempt(work: (worker: Worker) => Promise<void>): void {
    this.#hosts[0]?.attempt(work);
  }

  /** Ends all watches and observers, once no more events can occur. */
  endWatches(): void {
    for (const host of this.#hosts) host.endWatches();
  }

  /**
   * Whether no live client has a pending operation. A watch counts as pending only after it was
   * told to end.
   */
  get isIdle(): boolean {
    return this.#hosts.every(({ running }) => running?.isIdle ?? true);
  }

  /** Describes the pending operations. */
  pending(): readonly string[] {
    return this.#hosts.flatMap(({ running }) => running?.pending ?? []);
  }

  /**
   * Returns the host that a command targets. Positions are taken modulo the client count. `holder`
   * is the latest winner that still considers itself the holder.
   */
  #hostOf(target: ClientTarget): ClientHost | undefined {
    if (target !== 'holder') return this.#hosts[target % this.#hosts.length];
    let holder: ClientHost | undefined;
    let latest = 0n;
    for (const host of this.#hosts) {
      const token = host.running?.holdings.at(-1)?.leadership.token ?? 0n;
      if (token <= latest) continue;
      latest = token;
      holder = host;
    }
    return holder;
  }

  #cut(host: ClientHost, node: NodeTarget | 'all'): void {
    const address = node === 'all' ? undefined : this.#dependencies.addressOf(node);
    if (node !== 'all' && address === undefined) return;
    let isNew = false;
    for (const cable of address === undefined ? host.links : [host.link(address)]) {
      if (cable.cut()) isNew = true;
    }
    if (isNew) this.#reportFault('client-cut');
  }

  #reset(host: ClientHost): void {
    let isReset = false;
    for (const cable of host.links) {
      if (cable.reset()) isReset = true;
    }
    if (isReset) this.#reportFault('client-cut');
  }

  #reportFault(kind: FaultKind, of?: string): void {
    const whose = of === undefined ? {} : { of };
    this.#dependencies.observe({ type: 'fault-injected', kind, ...whose });
  }
}

function pausedBy(command: StormCommand): readonly number[] {
  if (command.type !== 'operate' || command.operation.type !== 'intervene') return [];
  return command.operation.by === 'pause' ? [command.operation.election] : [];
}
