import type { WorldProfile } from '../../kernel/profile.js';
import { Rng } from '../../kernel/random.js';
import type { PermanentFault } from './converge.js';
import type { Command, Schedule, Target, WantedMember } from './schedule.js';

/**
 * The number of commands generated for one simulation run. There may be a few more, because some
 * commands are generated in groups.
 */
const COMMANDS = 220;

/** The percentage of runs that enable each theme. */
const THEME_PERCENT = 55;

/** Generates a schedule with membership changes, compactions and transfers from a seed. */
export function drawSchedule(seed: number): Schedule {
  const rng = new Rng(seed, 'themes');
  const themes = new Set<Theme>(THEMES.filter(() => rng.percent(THEME_PERCENT)));
  const next = new CommandGenerator(seed, themes);
  const commands: Command[] = [{ type: 'advance', ms: 700 }];
  while (commands.length < COMMANDS) commands.push(...next.next());
  return { profile: drawProfile(seed), commands };
}

function drawProfile(seed: number): WorldProfile {
  const rng = new Rng(seed, 'world');
  const nodeCount = rng.pick([3, 3, 3, 4, 5, 2, 1]);
  return {
    seed,
    nodeCount,
    spareCount: rng.whole(1, 2),
    heartbeatMs: 50,
    electionTimeoutMs: 300,
    leaseReads: rng.percent(50),
    latencyMs: rng.pick([
      [1, 3],
      [0, 1],
      [0, 20],
      [5, 60],
    ] as const),
    slowPercent: rng.pick([0, 0, 10]),
    slowMs: rng.pick([200, 1_500]),
    inOrder: rng.percent(50),
    lossPercent: rng.pick([0, 0, 3, 10]),
    duplicatePercent: rng.pick([0, 5, 25]),
    writeMs: rng.pick([
      [0, 1],
      [1, 10],
      [5, 60],
    ] as const),
    clockRateBound: rng.pick([0.01, 0.09]),
    clockSkews: Array.from({ length: 7 }, () => rng.pick([0, 0, -1, 1])),
    appendBytesMax: rng.pick([262_144, 80, 250]),
    inflightMessagesMax: rng.pick([256, 1, 3]),
    snapshotMs: rng.pick([
      [0, 2],
      [5, 50],
      [50, 400],
    ] as const),
    logTailBytesMax: rng.pick([1, 150, 1_000]),
  };
}

/**
 * Categories of simulator commands. Each run enables only some categories, so that the effects of
 * one do not always hide those of another.
 */
const THEMES = [
  'crashes',
  'freezes',
  'cuts',
  'order',
  'members',
  'joint-changes',
  'lost-disks',
  'snapshots',
  'transfers',
  'reads',
] as const;

type Theme = (typeof THEMES)[number];

/** The number of node positions that commands use. Positions are taken modulo the node count. */
const POSITIONS = 7;

/** Generates the next command, or a sequence that would rarely occur by chance. */
class CommandGenerator {
  readonly #rng: Rng;
  readonly #generators: readonly (readonly [weight: number, draw: () => readonly Command[]])[];

  constructor(seed: number, themes: ReadonlySet<Theme>) {
    this.#rng = new Rng(seed, 'commands');
    const drawn: [number, () => readonly Command[]][] = [
      [20, () => [this.#wait(1, 60)]],
      [8, () => [this.#wait(100, 900)]],
      [14, () => [this.#propose(this.#target())]],
      [5, () => [{ type: 'complete-write', node: this.#target() }]],
      [3, () => [{ type: 'recover', ms: this.#rng.whole(300, 1_200) }]],
    ];
    for (const theme of themes) drawn.push(...this.#ofTheme(theme));
    this.#generators = drawn;
  }

  next(): readonly Command[] {
    return this.#rng.weighted(this.#generators)();
  }

  #ofTheme(theme: Theme): readonly [number, () => readonly Command[]][] {
    const rng = this.#rng;
    switch (theme) {
      case 'crashes':
        return [
          [4, () => [{ type: 'crash', node: this.#target(), landed: rng.percent(50) }]],
          [7, () => [{ type: 'restart', node: this.#position() }]],
        ];
      case 'freezes':
        return [
          [2, () => [{ type: 'freeze', node: this.#target() }]],
          [3, () => [{ type: 'thaw', timersFirst: rng.percent(50) }]],
        ];
      case 'cuts':
        return [
          [3, () => [this.#isolate(this.#target())]],
          [2, () => [{ type: 'split', mask: rng.whole(1, 127), mode: 'drop' }]],
          [5, () => [{ type: 'heal' }]],
        ];
      case 'order':
        return [
          [8, () => [{ type: 'deliver', nth: rng.whole(0, 11) }]],
          [3, () => [{ type: 'drop', nth: rng.whole(0, 11) }]],
          [4, () => [{ type: 'replay', nth: rng.whole(0, 63), delayMs: rng.whole(0, 50) }]],
        ];
      case 'members':
        return [
          [8, () => [this.#change('leader', 1)]],
          [2, () => this.#competingMemberChanges()],
          [2, () => this.#memberRejoins()],
        ];
      case 'joint-changes':
        return [
          [6, () => [this.#change('leader', rng.whole(2, 4))]],
          [2, () => this.#interruptedJointChange()],
        ];
      case 'lost-disks':
        return [[4, () => [{ type: 'empty', node: this.#target() }]]];
      case 'snapshots':
        return [
          [12, () => [{ type: 'snapshot', node: this.#target() }]],
          [3, () => this.#followerNeedsSnapshot()],
          [2, () => this.#oldLeaderNeedsSnapshot()],
          [2, () => this.#entriesOvertakeSnapshot()],
        ];
      case 'transfers':
        return [
          [4, () => [{ type: 'transfer', from: 'leader', to: this.#successor() }]],
          [1, () => [{ type: 'step-down', node: 'leader' }]],
          [3, () => this.#transferUnderLoad()],
          [2, () => this.#lateTimeoutNow()],
        ];
      case 'reads':
        return [[10, () => [{ type: 'read', to: this.#reader(), kind: this.#readKind() }]]];
    }
  }

  // ---- scenarios ----

  /** A follower misses entries that the leader then compacts into a snapshot. */
  #followerNeedsSnapshot(): readonly Command[] {
    return [
      this.#isolate(this.#position()),
      ...this.#busy('leader', 3),
      { type: 'snapshot', node: 'leader' },
      this.#wait(20, 200),
      { type: 'heal' },
      this.#wait(1, 400),
    ];
  }

  /**
   * Like `#followerNeedsSnapshot`, but for an old leader that has entries that no other node has.
   */
  #oldLeaderNeedsSnapshot(): readonly Command[] {
    return [
      this.#propose('leader'),
      this.#isolate('leader'),
      this.#propose('leader'),
      this.#wait(400, 1_200),
      ...this.#busy('leader', 3),
      { type: 'snapshot', node: 'leader' },
      this.#wait(20, 200),
      { type: 'heal' },
      this.#wait(1, 400),
    ];
  }

  /** While a snapshot is in flight, a new leader that still has the entries sends them instead. */
  #entriesOvertakeSnapshot(): readonly Command[] {
    return [
      this.#isolate(this.#position()),
      ...this.#busy('leader', 2),
      { type: 'snapshot', node: 'leader' },
      this.#wait(20, 400),
      { type: 'heal' },
      this.#wait(1, 100),
      { type: 'crash', node: 'leader', landed: true },
      this.#wait(300, 500),
      ...this.#busy('leader', 3),
    ];
  }

  /** Two leaders change the membership, each from its own view (Ongaro, raft-dev 2015). */
  #competingMemberChanges(): readonly Command[] {
    return [
      this.#isolate('leader'),
      this.#change('leader', 1),
      this.#wait(300, 900),
      this.#change('leader', 1),
      this.#wait(1, 100),
      { type: 'heal' },
      this.#wait(1, 600),
    ];
  }

  /** A member is removed, wiped and added again while its old replies may be in flight. */
  #memberRejoins(): readonly Command[] {
    const node = this.#position();
    return [
      ...this.#busy('leader', 2),
      { type: 'change', to: 'leader', members: [{ node, role: 'gone' }] },
      this.#wait(1, 40),
      { type: 'empty', node },
      { type: 'restart', node },
      { type: 'change', to: 'leader', members: [{ node, role: 'voter' }] },
      this.#wait(1, 100),
    ];
  }

  /** The leader crashes or is isolated before its joint change completes. */
  #interruptedJointChange(): readonly Command[] {
    return [
      this.#change('leader', 3),
      this.#wait(1, 12),
      this.#rng.percent(50)
        ? { type: 'crash', node: 'leader', landed: true }
        : this.#isolate('leader'),
      this.#wait(300, 1_200),
    ];
  }

  /** Clients keep proposing and reading during a leadership transfer. */
  #transferUnderLoad(): readonly Command[] {
    return [
      this.#propose('leader'),
      { type: 'transfer', from: 'leader', to: this.#successor() },
      this.#propose('leader'),
      { type: 'read', to: 'leader', kind: this.#readKind() },
      this.#wait(1, 12),
      { type: 'read', to: 'old-leader', kind: 'lease' },
      this.#propose('leader'),
      this.#wait(1, 12),
    ];
  }

  /** A TimeoutNow message arrives long after the transfer was abandoned. */
  #lateTimeoutNow(): readonly Command[] {
    const to = this.#position();
    const again = (): Command => ({ type: 'replay', nth: this.#rng.whole(0, 63), delayMs: 0 });
    return [
      { type: 'recover', ms: 400 },
      { type: 'isolate', node: to, mode: 'drop' },
      { type: 'transfer', from: 'leader', to },
      this.#wait(330, 360),
      { type: 'heal' },
      ...this.#busy('leader', 2),
      ...Array.from({ length: 8 }, again),
      this.#wait(1, 60),
    ];
  }

  /** Generates `times` proposals to a node, each followed by a short wait. */
  #busy(to: Target, times: number): readonly Command[] {
    return Array.from({ length: times }, () => [this.#propose(to), this.#wait(1, 40)]).flat();
  }

  // ---- single commands ----

  #wait(lowMs: number, highMs: number): Command {
    return { type: 'advance', ms: this.#rng.whole(lowMs, highMs) };
  }

  #propose(to: Target): Command {
    const bytes = this.#rng.pick([4, 40, 300]);
    return { type: 'propose', to, count: this.#rng.whole(1, 5), bytes };
  }

  #isolate(node: Target): Command {
    return { type: 'isolate', node, mode: this.#rng.pick(['drop', 'hold']) };
  }

  /** Generates a membership command with `count` changes, each for a different member. */
  #change(to: Target, count: number): Command {
    const nodes = this.#rng.shuffled(POSITIONS).slice(0, count);
    const members = nodes.map((node): WantedMember => {
      const role = this.#rng.weighted([
        [5, 'voter'],
        [count === 1 ? 2 : 1, 'learner'],
        [4, 'gone'],
      ] as const);
      const isLeader = count === 1 && role === 'gone' && this.#rng.percent(20);
      return { node: isLeader ? 'leader' : node, role };
    });
    return { type: 'change', to, members };
  }

  #position(): number {
    return this.#rng.whole(0, POSITIONS - 1);
  }

  #target(): Target {
    return this.#rng.weighted<() => Target>([
      [3, () => 'leader'],
      [1, () => 'follower'],
      [2, () => this.#position()],
    ])();
  }

  #reader(): Target {
    return this.#rng.percent(30) ? 'old-leader' : this.#target();
  }

  #readKind(): 'quorum' | 'lease' {
    return this.#rng.pick(['quorum', 'lease']);
  }

  #successor(): Target | 'anybody' {
    return this.#rng.percent(30) ? 'anybody' : this.#position();
  }
}

const WAYS: readonly PermanentFault[] = ['down', 'frozen', 'isolated', 'mute', 'deaf'];

/**
 * Uses the seed to choose a minority of the initial members that stay faulty, and a fault for each.
 */
export function drawPermanentFaults({
  profile: { seed, nodeCount },
}: Schedule): Map<number, PermanentFault> {
  const count = seed % (Math.floor((nodeCount - 1) / 2) + 1);
  const broken = new Map<number, PermanentFault>();
  for (let at = 0; at < count; at += 1) {
    const way = WAYS[Math.floor(seed / 7 + at) % WAYS.length];
    if (way !== undefined) broken.set((Math.floor(seed / 3) + at) % nodeCount, way);
  }
  return broken;
}
