import type { ByteString, State } from '@raftd/coordinator';
import { JOB_PREFIX, parseRecord } from '@raftd/jobs';

const CHECKPOINT_PREFIX = 'checkpoint/';

const JOBS =
  'jobs will repeat the ticks that ran after this state. Keep the workers stopped, start the ' +
  'nodes, and run "raftctl job advance now"';
const CHECKPOINTS =
  'checkpoints will repeat the steps that finished after this state. Before you start the ' +
  `workers, correct the keys that "raftctl range --prefix ${CHECKPOINT_PREFIX}" lists`;

/** Warns of the work that a recovery from this state makes the workers do again. */
export function repeatedWorkWarnings({ keys }: State): readonly string[] {
  const has = (prefix: string, isWanted: (value: Uint8Array) => boolean): boolean => {
    for (const [key, { value }] of keys.entries(prefix as ByteString)) {
      if (!key.startsWith(prefix)) break;
      if (isWanted(value)) return true;
    }
    return false;
  };
  return [
    ...(has(JOB_PREFIX, (value) => parseRecord(value) !== undefined) ? [JOBS] : []),
    ...(has(CHECKPOINT_PREFIX, () => true) ? [CHECKPOINTS] : []),
  ];
}
