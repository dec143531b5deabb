import { warnProcess } from '../process/own-process.js';
import type { Cancel, ClientPorts } from '../base/ports.js';

/** Work that waits through an outage, so that no error tells the program of it. */
interface Work {
  readonly name: string;
  readonly ttlMs: number | undefined;
  /** Set for a job. Called with the reasons for an outage, and without them at its end. */
  readonly notify?: (why?: string) => void;
}

/** An outage is reported after the shortest TTL of the work, but within these bounds. */
const [AFTER_MIN_MS, AFTER_MAX_MS] = [3_000, 10_000];
/** The length of an outage is counted in checks, so that a blocked event loop adds little. */
const CHECK_EVERY_MS = 1_000;

/** Warns once for each outage of the cluster in which the client's work waits. */
export class OutageWarning {
  readonly #ports: ClientPorts;
  readonly #isWaiting: () => boolean;
  readonly #work = new Set<Work>();
  /** The present outage: the latest failure of each address, and who has heard of it. */
  #outage: { reasons: Map<string, string>; told: Set<Work>; hasWarned?: true } | undefined;
  #cancelCheck: Cancel | undefined;

  /** `isWaiting` says whether the client waits for a connection or an answer. */
  constructor(ports: ClientPorts, isWaiting: () => boolean) {
    this.#ports = ports;
    this.#isWaiting = isWaiting;
  }

  add(work: Work): Disposable {
    this.#work.add(work);
    return { [Symbol.dispose]: () => this.#work.delete(work) };
  }

  /** Notes a failed connection or attempt, which starts an outage. */
  failed(address: string, reason: string): void {
    this.#outage ??= { reasons: new Map(), told: new Set() };
    this.#outage.reasons.set(address, reason.includes(address) ? reason : `${address}: ${reason}`);
    if (this.#work.size > 0) this.#cancelCheck ??= this.#checkAt(CHECK_EVERY_MS);
  }

  /** Ends the outage. Called whenever a Raft leader answers. */
  end(): void {
    const told = this.#outage?.told;
    this.#cancelCheck?.();
    this.#outage = this.#cancelCheck = undefined;
    if (told) for (const work of told) if (this.#work.has(work)) work.notify?.();
  }

  /** Emits a process warning, unless the present outage has had one. */
  warn(code: string, message: string): void {
    if (!this.#outage?.hasWarned) warnProcess(code, message);
    if (this.#outage) this.#outage.hasWarned = true;
  }

  #checkAt(lastedMs: number): Cancel {
    return this.#ports.timers.after(CHECK_EVERY_MS, () => this.#check(lastedMs), { ref: false });
  }

  #check(lastedMs: number): void {
    this.#cancelCheck = this.#isWaiting() ? this.#checkAt(lastedMs + CHECK_EVERY_MS) : undefined;
    if (!this.#outage || !this.#cancelCheck || lastedMs < AFTER_MIN_MS) return;
    const { reasons, told } = this.#outage;
    const all = [...this.#work];
    if (all.every(({ ttlMs = Infinity }) => lastedMs < Math.min(ttlMs, AFTER_MAX_MS))) return;
    const why = [...reasons.values()].join('; ');
    const message = `all work of this client waits until the raftd cluster answers: ${why}`;
    if (told.size === 0) this.#ports.log.warn({ event: 'cluster_unreachable' }, message);
    for (const work of all) if (!told.has(work) && told.add(work)) work.notify?.(why);
    // A job has a warning of its own, which also stands for its election.
    const jobs = new Set(all.map(({ name, notify }) => notify && name));
    if (all.some(({ name }) => !jobs.has(name))) this.warn('RAFTD_CLUSTER_UNREACHABLE', message);
  }
}
