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
import type { Landed } from '../plan.js';
import { type DiskContent, StormDisk } from './storm-disk.js';
import type { NodeListener } from '../net/connection-ends.js';
import type { PeerSide } from '../net/wire.js';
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
type Doom = 'none' | 'damaged' | 'foreign' | 'removed';

/** The fatal errors after which `raftd` refuses to start on the same data. */
const DOOMS: ReadonlyMap<string, Doom> = new Map([
  ['WRONG_IDENTITY', 'foreign'],
  ['SNAPSHOT_UNUSABLE', 'damaged'],
  ['REMOVED', 'removed'],
]);

/** Whether the process starts with `--peers` or joins a cluster. */
type Entry =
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
  readonly #around: NodeDependencies;
  readonly #draws: RandomStream;
  /** The contents of replaced disks, by incarnation. */
  readonly #formerDisks = new Map<string, DiskProbe>();
  #log: LogMirror;
  #entry: Entry;
  /** The members on the command line. A joining node lists only itself. */
  #members: readonly MemberAddress[];
  #life: NodeIncarnation | undefined;
  #joining: { vanish(): void } | undefined;
  #isStopping = false;
  /** Whether a start was requested during shutdown. */
  #isAwaited = false;
  #wasPoweredOff = false;
  /** The previous incarnation, if the disk was wiped since the last run. */
  #wiped: string | undefined;
  #doom: Doom = 'none';
  #frozenAtMs = 0;

  constructor(id: NodeId, position: number, around: NodeDependencies) {
    const { seed, eventQueue, profile, driverFaults } = around;
    this.id = id;
    this.position = position;
    this.#around = around;
    this.#log = new LogMirror(around.founding, around.committed);
    this.#members = around.founding.members;
    const isFounding = position < profile.nodeCount;
    this.#entry = isFounding ? { type: 'peers' } : { type: 'spare' };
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
      onFault: around.onFault,
    });
  }

  // ---- read-only state ----

  get peerSide(): PeerSide | undefined {
    return this.#life?.peerSide;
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
    return this.#life?.view;
  }

  get listener(): NodeListener | undefined {
    return this.#life;
  }

  get machine(): Coordinator | undefined {
    return this.#life?.machine;
  }

  get elapsedMs(): number {
    return this.process.clock.elapsedMs;
  }

  get isReady(): boolean {
    return this.#life?.isReady === true;
  }

  get isUp(): boolean {
    return this.process.isUp;
  }

  /** Whether the node can never start again with its current data and identity. */
  get isDoomed(): boolean {
    return this.#doom !== 'none';
  }

  /** Whether acknowledged data is lost, or would be after a restart. */
  get isLost(): boolean {
    const { isDamaged, hasDamagedSnapshot } = this.disk;
    return this.#wiped !== undefined || this.isDoomed || isDamaged || hasDamagedSnapshot;
  }

  /** Whether this is a spare host that has not been started yet. */
  get isSpare(): boolean {
    return this.#entry.type === 'spare';
  }

  /** Whether the node is still joining the cluster. */
  get isJoining(): boolean {
    return this.#entry.type === 'join' && !this.disk.hasIdentity;
  }

  leaseHeld(): boolean {
    return this.#life?.leaseHeld() ?? false;
  }

  // ---- actions; each returns whether it had an effect ----

  start(): boolean {
    this.#isAwaited = this.#isStopping;
    if (this.isUp || this.isDoomed || this.isSpare) return false;
    // A node that has `--join` and an empty disk joins again.
    if (this.#wiped !== undefined && this.#entry.type === 'join') this.#beginNewLife();
    if (this.disk.isFull) {
      // LevelDB creates files when it opens, so it cannot start on a full disk.
      const message = 'ENOSPC: the data directory cannot be opened';
      this.#around.onFault('disk-full');
      this.#around.observe({ type: 'node-ended', node: this.id, code: 'DISK_FULL', message });
      return false;
    }
    const { isDamaged, hasTornTail } = this.disk;
    const recovered = this.disk.open();
    if (recovered.type === 'refused') {
      this.#doom = 'damaged';
      this.#around.observe({ type: 'node-refused', node: this.id, code: recovered.code });
      if (!isDamaged) this.#around.onDefect(`${this.id} refused: ${recovered.fact}`);
      return false;
    }
    if (isDamaged) this.#around.onBroken('I13', `${this.id} started on a damaged disk`);
    if (hasTornTail) this.#around.observe({ type: 'tail-cut', node: this.id });
    if (this.#wasPoweredOff) this.process.clock.reboot(this.#bootOffsetMs());
    this.#wasPoweredOff = false;
    if (this.process.life > 0) this.#around.observe({ type: 'restarted', node: this.id });
    const { content } = recovered;
    this.process.start(() => {
      if (this.#entry.type === 'join' && content.cluster === undefined) {
        this.#askIn(content, this.#entry);
      } else this.#run(content);
    });
    return true;
  }

  /** Starts with an empty disk, like `raftd --join`, or `--rejoin` for a former member. */
  join(): void {
    this.crash('nothing');
    const isNew = this.isSpare;
    this.#entry = { type: 'join', rejoin: !isNew };
    this.#members = [{ id: this.id, address: addressOf(this.id) }];
    if (!isNew) this.#beginNewLife();
    this.start();
  }

  #beginNewLife(): void {
    this.#formerDisks.set(this.#wiped ?? this.incarnation, this.disk.replace());
    this.#log = new LogMirror(this.#around.founding, this.#around.committed);
    this.#wiped = undefined;
    this.#doom = 'none';
    const { id: node, incarnation } = this;
    this.#around.observe({ type: 'emptied', node, incarnation });
  }

  /** Simulates SIGTERM: transfers leadership, settles pending requests and exits. */
  stop(): boolean {
    const life = this.#life;
    if (life === undefined || this.#isStopping || this.process.isFrozen) return false;
    this.#isStopping = true;
    this.process.deliver(() => {
      life.stop(() => {
        if (this.#life !== life) return;
        const message = 'stopped on request';
        this.#around.observe({ type: 'node-ended', node: this.id, code: 'STOPPED', message });
        const isAwaited = this.#isAwaited;
        this.#end('nothing');
        if (isAwaited) this.start();
      });
    });
    return true;
  }

  /** Simulates a power failure. */
  crash(landed: Landed): boolean {
    if (!this.isUp) return false;
    this.#wasPoweredOff = true;
    this.#end(landed);
    return true;
  }

  freeze(): boolean {
    if (!this.isUp || this.process.isFrozen) return false;
    this.#frozenAtMs = this.#around.eventQueue.nowMs;
    this.process.freeze();
    this.#around.observe({ type: 'frozen', node: this.id });
    return true;
  }

  thaw(options: { readonly timersFirst: boolean }): boolean {
    if (!this.process.isFrozen) return false;
    const frozenMs = this.#around.eventQueue.nowMs - this.#frozenAtMs;
    this.#around.observe({ type: 'thawed', node: this.id, frozenMs });
    this.process.thaw(options);
    return true;
  }

  corrupt(fraction: number): boolean {
    this.crash('nothing');
    return !this.isDoomed && this.disk.corrupt(fraction);
  }

  corruptSnapshot({ part, crash }: { readonly part: number; readonly crash: boolean }): boolean {
    if (this.isDoomed || !this.disk.corruptSnapshot(part)) return false;
    if (crash) this.crash('nothing');
    return true;
  }

  wipe(): void {
    this.crash('nothing');
    this.#wiped ??= this.incarnation;
    this.disk.wipe();
  }

  /** Called from within the server, which does nothing more afterwards. */
  onFatal(error: Error): void {
    const code = error instanceof NodeFault ? error.code : 'INTERNAL';
    this.#around.observe({ type: 'node-ended', node: this.id, code, message: error.message });
    this.#demandReason(code, `${this.id} exited with ${code}: ${error.message}`);
    this.#doom = DOOMS.get(code) ?? this.#doom;
    this.#end('nothing');
  }

  /** Checks that an injected fault or a membership change explains the exit. */
  #demandReason(code: string, sentence: string): void {
    const { isMember, nodeOptions, onBroken, onDefect } = this.#around;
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
    this.#life = new NodeIncarnation(this, content, this.#members, this.#around);
    this.#life.start();
  }

  #askIn(content: DiskContent, { rejoin }: Extract<Entry, { readonly type: 'join' }>): void {
    const { id, incarnation } = this;
    const change = { type: 'join', id, address: addressOf(id), incarnation, rejoin } as const;
    const request = { type: 'member-change', change } as const;
    this.#joining = this.#around.administrators.askFrom(this, request, (answer) => {
      this.#joining = undefined;
      if (answer.type !== 'members') throw new Error(`${id}: unexpected reply ${answer.type}`);
      const { cluster } = answer;
      const { life } = this.process;
      this.disk.write({ type: 'identity', identity: cluster }, (error) => {
        if (this.process.life !== life || !this.isUp) return;
        if (error !== undefined)
          this.onFatal(new NodeFault('STORAGE_FAILED', error.message, error));
        else this.process.defer(() => this.#run({ ...content, cluster }));
      });
    });
  }

  #end(landed: Landed): void {
    const life = this.#life;
    this.#life = undefined;
    this.#isStopping = false;
    this.#joining?.vanish();
    this.#joining = undefined;
    this.process.kill();
    const loss = this.disk.cut(landed);
    if (loss.landed?.type === 'log') {
      const { write } = loss.landed;
      this.#around.observe({ type: 'write-done', node: this.id, write });
    }
    this.#around.observe({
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
