import type { Coordinator } from '@raftd/coordinator';
import type { MemberAddress } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import { NodeFault } from '@raftd/server';
import { CLOCK_RATE_BOUND, ProcessClock } from '../../../kernel/clock.js';
import type { DiskProbe, NodeProbe } from '../../../kernel/cluster-probe.js';
import type { CoreView } from '../../../kernel/core-view.js';
import { LogMirror } from '../../../kernel/log-mirror.js';
import { SimProcess } from '../../../kernel/process.js';
import { RandomStream } from '../../../kernel/random.js';
import type { PersistedPart } from '../plan.js';
import { type DiskContent, StormDisk } from './storm-disk.js';
import type { NodeListener } from '../net/connection-ends.js';
import type { PeerProcess } from '../net/wire.js';
import { addressOf } from './identity.js';
import {
  type IncarnationHost,
  type NodeDependencies,
  NodeIncarnation,
} from './node-incarnation.js';

/**
 * The largest offset between the monotonic clocks of two hosts. Each clock counts from the boot of
 * its host.
 */
const BOOT_OFFSET_MS = 100_000;
/** The largest initial offset of a host's wall clock from true time. */
const WALL_OFFSET_MS = 500;

/** Why a node cannot restart with its current identity. */
type RestartBlocker = 'none' | 'damaged' | 'foreign' | 'removed';

/** The fatal errors after which `raftd` refuses to start on the same data. */
const RESTART_BLOCKERS: ReadonlyMap<string, RestartBlocker> = new Map([
  ['WRONG_IDENTITY', 'foreign'],
  ['SNAPSHOT_UNUSABLE', 'damaged'],
  ['REMOVED', 'removed'],
]);

/** Whether the process starts with `--peers` or joins a cluster. */
type StartMode =
  | { readonly type: 'peers' }
  | { readonly type: 'join'; readonly rejoin: boolean }
  /** A spare host that has not been started yet. */
  | { readonly type: 'spare' };

/** One host of the cluster. Its disk and clock outlive the processes that run on it. */
export class StormNode implements NodeProbe, IncarnationHost {
  readonly id: NodeId;
  readonly position: number;
  readonly process: SimProcess;
  readonly disk: StormDisk;
  /** Whether its clocks run fast or slow. */
  readonly isSkewed: boolean;
  readonly #dependencies: NodeDependencies;
  readonly #draws: RandomStream;
  /** The contents of replaced disks, by incarnation. */
  readonly #formerDisks = new Map<string, DiskProbe>();
  #log: LogMirror;
  #startMode: StartMode;
  /** The members on the command line. A joining node lists only itself. */
  #members: readonly MemberAddress[];
  /** The server that is currently running, if any. */
  #running: NodeIncarnation | undefined;
  /** The pending request to join the cluster, if any. */
  #joining: { kill(): void } | undefined;
  #isStopping = false;
  /** Whether a start was requested during shutdown. */
  #startsAfterStop = false;
  /** Whether the last run ended in a power failure, so that the next start reboots the clock. */
  #wasPoweredOff = false;
  /** The previous incarnation, if the disk was wiped since the last run. */
  #wiped: string | undefined;
  #restartBlocker: RestartBlocker = 'none';
  #frozenAtMs = 0;

  constructor(id: NodeId, position: number, dependencies: NodeDependencies) {
    const { seed, eventQueue, profile, driverFaults } = dependencies;
    this.id = id;
    this.position = position;
    this.#dependencies = dependencies;
    this.#log = new LogMirror(dependencies.initialConfiguration, dependencies.committed);
    this.#members = dependencies.initialConfiguration.members;
    const isFounding = position < profile.nodeCount;
    this.#startMode = isFounding ? { type: 'peers' } : { type: 'spare' };
    this.#draws = new RandomStream(seed, `machine/${id}`);
    const skew = profile.nodeSkews[position] ?? 0;
    this.isSkewed = skew !== 0;
    const clock = new ProcessClock(eventQueue.clock, {
      // Raft assumes the same drift bound, so a skew of 1 is the largest drift that it allows.
      rate: 1 + CLOCK_RATE_BOUND * skew,
      bootOffsetMs: this.#bootOffsetMs(),
      wallOffsetMs: this.#draws.between(-WALL_OFFSET_MS, WALL_OFFSET_MS),
    });
    this.process = new SimProcess(id, eventQueue, clock);
    this.disk = new StormDisk({
      id,
      eventQueue,
      draws: new RandomStream(seed, `disk/${id}`),
      fileDraws: new RandomStream(seed, `files/${id}`),
      writeMs: profile.writeMs,
      faults: driverFaults,
      onFault: dependencies.onFault,
    });
  }

  // ---- read-only state ----

  get peerProcess(): PeerProcess | undefined {
    return this.#running?.peerProcess;
  }

  get log(): LogMirror {
    return this.#log;
  }

  get incarnation(): string {
    return this.disk.incarnation;
  }

  /** Returns an incarnation's disk. A wiped disk shows its old data until the next log write. */
  diskOf(incarnation: string): DiskProbe {
    return this.#formerDisks.get(incarnation) ?? this.disk;
  }

  get view(): CoreView | undefined {
    return this.#running?.view;
  }

  get listener(): NodeListener | undefined {
    return this.#running;
  }

  get machine(): Coordinator | undefined {
    return this.#running?.machine;
  }

  get elapsedMs(): number {
    return this.process.clock.elapsedMs;
  }

  get isReady(): boolean {
    return this.#running?.isReady === true;
  }

  get isUp(): boolean {
    return this.process.isUp;
  }

  /** Whether the node can never start again with its current data and identity. */
  get cannotRestart(): boolean {
    return this.#restartBlocker !== 'none';
  }

  /** Whether acknowledged data is lost, or would be after a restart. */
  get isLost(): boolean {
    const { isDamaged, hasDamagedSnapshot } = this.disk;
    return this.#wiped !== undefined || this.cannotRestart || isDamaged || hasDamagedSnapshot;
  }

  /** Whether this is a spare host that has not been started yet. */
  get isSpare(): boolean {
    return this.#startMode.type === 'spare';
  }

  /** Whether the node is still joining the cluster. */
  get isJoining(): boolean {
    return this.#startMode.type === 'join' && !this.disk.hasIdentity;
  }

  leaseHeld(): boolean {
    return this.#running?.leaseHeld() ?? false;
  }

  // ---- actions; each returns whether it had an effect ----

  start(): boolean {
    this.#startsAfterStop = this.#isStopping;
    if (this.isUp || this.cannotRestart || this.isSpare) return false;
    // A node that has `--join` and an empty disk joins again.
    if (this.#wiped !== undefined && this.#startMode.type === 'join') this.#replaceIdentity();
    if (this.disk.isFull) {
      // LevelDB creates files when it opens, so it cannot start on a full disk.
      const message = 'ENOSPC: the data directory cannot be opened';
      this.#dependencies.onFault('disk-full');
      this.#dependencies.observe({ type: 'node-ended', node: this.id, code: 'DISK_FULL', message });
      return false;
    }
    const { isDamaged, hasTornTail } = this.disk;
    const recovered = this.disk.open();
    if (recovered.type === 'refused') {
      this.#restartBlocker = 'damaged';
      this.#dependencies.observe({ type: 'node-refused', node: this.id, code: recovered.code });
      if (!isDamaged) this.#dependencies.onDefect(`${this.id} refused: ${recovered.fact}`);
      return false;
    }
    if (isDamaged) this.#dependencies.onBroken('I13', `${this.id} started on a damaged disk`);
    if (hasTornTail) this.#dependencies.observe({ type: 'tail-cut', node: this.id });
    if (this.#wasPoweredOff) this.process.clock.reboot(this.#bootOffsetMs());
    this.#wasPoweredOff = false;
    if (this.process.runNumber > 0)
      this.#dependencies.observe({ type: 'restarted', node: this.id });
    const { content } = recovered;
    this.process.start(() => {
      if (this.#startMode.type === 'join' && content.cluster === undefined) {
        this.#requestJoin(content, this.#startMode);
      } else this.#run(content);
    });
    return true;
  }

  /** Starts with an empty disk, like `raftd --join`, or `--rejoin` for a former member. */
  join(): void {
    this.crash('nothing');
    const isNew = this.isSpare;
    this.#startMode = { type: 'join', rejoin: !isNew };
    this.#members = [{ id: this.id, address: addressOf(this.id) }];
    if (!isNew) this.#replaceIdentity();
    this.start();
  }

  #replaceIdentity(): void {
    this.#formerDisks.set(this.#wiped ?? this.incarnation, this.disk.replace());
    this.#log = new LogMirror(
      this.#dependencies.initialConfiguration,
      this.#dependencies.committed,
    );
    this.#wiped = undefined;
    this.#restartBlocker = 'none';
    const { id: node, incarnation } = this;
    this.#dependencies.observe({ type: 'emptied', node, incarnation });
  }

  /** Simulates SIGTERM: transfers leadership, settles pending requests and exits. */
  stop(): boolean {
    const life = this.#running;
    if (life === undefined || this.#isStopping || this.process.isFrozen) return false;
    this.#isStopping = true;
    this.process.deliver(() => {
      life.stop(() => {
        if (this.#running !== life) return;
        const message = 'stopped on request';
        this.#dependencies.observe({ type: 'node-ended', node: this.id, code: 'STOPPED', message });
        const isAwaited = this.#startsAfterStop;
        this.#end('nothing');
        if (isAwaited) this.start();
      });
    });
    return true;
  }

  /** Simulates a power failure. */
  crash(landed: PersistedPart): boolean {
    if (!this.isUp) return false;
    this.#wasPoweredOff = true;
    this.#end(landed);
    return true;
  }

  freeze(): boolean {
    if (!this.isUp || this.process.isFrozen) return false;
    this.#frozenAtMs = this.#dependencies.eventQueue.nowMs;
    this.process.freeze();
    this.#dependencies.observe({ type: 'frozen', node: this.id });
    return true;
  }

  thaw(options: { readonly timersFirst: boolean }): boolean {
    if (!this.process.isFrozen) return false;
    const frozenMs = this.#dependencies.eventQueue.nowMs - this.#frozenAtMs;
    this.#dependencies.observe({ type: 'thawed', node: this.id, frozenMs });
    this.process.thaw(options);
    return true;
  }

  /** Crashes the node and corrupts the record at `fraction` of its log. */
  corrupt(fraction: number): boolean {
    this.crash('nothing');
    return !this.cannotRestart && this.disk.corrupt(fraction);
  }

  corruptSnapshot({ part, crash }: { readonly part: number; readonly crash: boolean }): boolean {
    if (this.cannotRestart || !this.disk.corruptSnapshot(part)) return false;
    if (crash) this.crash('nothing');
    return true;
  }

  /** Crashes the node and erases its disk. */
  wipe(): void {
    this.crash('nothing');
    this.#wiped ??= this.incarnation;
    this.disk.wipe();
  }

  /** Called from within the server, which does nothing more afterwards. */
  onFatal(error: Error): void {
    const code = error instanceof NodeFault ? error.code : 'INTERNAL';
    this.#dependencies.observe({ type: 'node-ended', node: this.id, code, message: error.message });
    this.#assertExitExplained(code, `${this.id} exited with ${code}: ${error.message}`);
    this.#restartBlocker = RESTART_BLOCKERS.get(code) ?? this.#restartBlocker;
    this.#end('nothing');
  }

  /** Checks that an injected fault or a membership change explains the exit. */
  #assertExitExplained(code: string, sentence: string): void {
    const { isMember, nodeOptions, onBroken, onDefect } = this.#dependencies;
    switch (code) {
      case 'STORAGE_FAILED':
        return;
      case 'REMOVED':
        if (isMember(this)) onBroken('I16', sentence);
        return;
      case 'SNAPSHOT_UNUSABLE':
        if (!this.disk.hasDamagedSnapshot) onBroken('I17', sentence);
        return;
      case 'WRONG_IDENTITY':
        if (this.#wiped === undefined && nodeOptions === undefined) onDefect(sentence);
        return;
      default:
        onDefect(sentence);
    }
  }

  #run(content: DiskContent): void {
    this.#running = new NodeIncarnation(this, content, this.#members, this.#dependencies);
    this.#running.start();
  }

  #requestJoin(
    content: DiskContent,
    { rejoin }: Extract<StartMode, { readonly type: 'join' }>,
  ): void {
    const { id, incarnation } = this;
    const change = { type: 'join', id, address: addressOf(id), incarnation, rejoin } as const;
    const request = { type: 'member-change', change } as const;
    this.#joining = this.#dependencies.administrators.sendFrom(this, request, (answer) => {
      this.#joining = undefined;
      if (answer.type !== 'members') throw new Error(`${id}: unexpected reply ${answer.type}`);
      const { cluster } = answer;
      const { runNumber } = this.process;
      this.disk.write({ type: 'identity', identity: cluster }, (error) => {
        if (this.process.runNumber !== runNumber || !this.isUp) return;
        if (error !== undefined)
          this.onFatal(new NodeFault('STORAGE_FAILED', error.message, error));
        else this.process.defer(() => this.#run({ ...content, cluster }));
      });
    });
  }

  #end(landed: PersistedPart): void {
    const life = this.#running;
    this.#running = undefined;
    this.#isStopping = false;
    this.#joining?.kill();
    this.#joining = undefined;
    this.process.kill();
    const loss = this.disk.powerFail(landed);
    if (loss.landed?.type === 'log') {
      const { write } = loss.landed;
      this.#dependencies.observe({ type: 'write-done', node: this.id, write });
    }
    this.#dependencies.observe({
      type: 'crashed',
      node: this.id,
      lostWrites: loss.lostWrites,
      landedWrites: loss.landed === undefined ? 0 : 1,
    });
    life?.end();
  }

  #bootOffsetMs(): number {
    return Math.floor(this.#draws.between(0, BOOT_OFFSET_MS));
  }
}
