import { Random } from '../random.js';

const IDS = ['n1', 'n2', 'n3'];
const SINGLES = IDS.map((id) => [id]);
const PAIRS = IDS.map((id) => IDS.filter((other) => other !== id));
const SUBSETS = [...SINGLES, ...PAIRS, IDS];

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

interface Choice {
  readonly action: Action;
  readonly weight: number;
  /** The nodes that the action usually affects. Any other subset is possible too. */
  readonly usual: readonly (readonly string[])[];
}

/** The actions that create clusters have more weight. */
const CHOICES: readonly Choice[] = [
  { action: 'stop', weight: 1, usual: SUBSETS },
  { action: 'start', weight: 1, usual: SUBSETS },
  { action: 'back up', weight: 1, usual: SUBSETS },
  { action: 'rejoin', weight: 1, usual: SUBSETS },
  { action: 'put back', weight: 1, usual: SUBSETS },
  { action: 'clock ahead', weight: 1, usual: SUBSETS },
  { action: 'clock behind', weight: 1, usual: SUBSETS },
  { action: 'wipe', weight: 7, usual: [IDS] },
  // People restore on every node, or stop after the first.
  { action: 'restore', weight: 8, usual: [IDS, ['n1'], ['n1']] },
  { action: 'force', weight: 2, usual: [...SINGLES, ...PAIRS] },
  { action: 'force above', weight: 4, usual: SINGLES },
];
const WEIGHTED = CHOICES.flatMap((choice) => Array<Choice>(choice.weight).fill(choice));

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
  const random = new Random(seed);
  const isDrawn = (probability: number): boolean => random.next() < probability;
  return Array.from({ length: count }, () => {
    const { action, usual } = random.pick(WEIGHTED);
    const nodes = random.pick(isDrawn(0.85) ? usual : SUBSETS);
    const [stopsAll, startsAll, isStaggered] = [isDrawn(0.8), isDrawn(0.85), isDrawn(0.75)];
    return { action, nodes, stopsAll, startsAll, isStaggered };
  });
}

export function describeStep({ action, nodes, stopsAll, startsAll, isStaggered }: Step): string {
  const start = isStaggered ? 'start those and then all' : 'start all';
  const parts = [stopsAll && 'stop all', `${action} ${nodes.join('+')}`, startsAll && start];
  return parts.filter(Boolean).join(', ');
}
