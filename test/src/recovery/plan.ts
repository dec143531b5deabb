import { Random } from '../random.js';

const IDS = ['n1', 'n2', 'n3'];
const SUBSETS = [['n1'], ['n2'], ['n3'], ['n1', 'n2'], ['n1', 'n3'], ['n2', 'n3'], IDS];

type Action =
  | 'stop'
  | 'start'
  | 'back up'
  | 'rejoin'
  | 'put back'
  | 'wipe'
  | 'restore'
  | 'force'
  | 'force above'
  | 'clock ahead'
  | 'clock behind';

/** The steps that create clusters are listed more often. */
const ACTIONS: readonly Action[] = [
  ...(['stop', 'start', 'back up', 'rejoin', 'put back', 'clock ahead', 'clock behind'] as const),
  ...(['wipe', 'wipe', 'wipe', 'restore', 'restore', 'restore', 'restore'] as const),
  ...(['force', 'force', 'force above', 'force above'] as const),
];

export interface Step {
  readonly action: Action;
  readonly nodes: readonly string[];
  /** Whether the operator first stops the other nodes too. */
  readonly stopsAll: boolean;
  /** Whether a supervisor then starts all nodes. */
  readonly startsAll: boolean;
  /** Whether `nodes` are then up before the others start. */
  readonly isStaggered: boolean;
}

export function planSteps(seed: number, count: number): readonly Step[] {
  const [random, timing] = [new Random(seed), new Random(~seed)];
  return Array.from({ length: count }, () => {
    const action = random.pick(ACTIONS);
    // People tend to do a step on every node, or to stop after the first.
    const nodes = random.pick([IDS, ['n1'], random.pick(SUBSETS), random.pick(SUBSETS)]);
    const [stopsAll, startsAll] = [random.next() < 0.7, random.next() < 0.7];
    return { action, nodes, stopsAll, startsAll, isStaggered: timing.next() < 0.5 };
  });
}

export function describeStep({ action, nodes, stopsAll, startsAll, isStaggered }: Step): string {
  const start = isStaggered ? 'start those and then all' : 'start all';
  const parts = [stopsAll && 'stop all', `${action} ${nodes.join('+')}`, startsAll && start];
  return parts.filter(Boolean).join(', ');
}
