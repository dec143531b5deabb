import type { State } from '@raftd/coordinator';
import { scan } from './scan.js';

const REASON = 'a recovery may have set its checkpoint back';

/** The reason with which a recovery from data of this time pauses an election. */
export const recoveryReason = (dataAtMs: number): string =>
  `${REASON} to ${new Date(dataAtMs).toISOString()}`;

export const isRecoveryReason = (reason = ''): boolean => reason.startsWith(REASON);

/** The time in a `recoveryReason`. Undefined for other reasons, and in a pause by 2.0.0. */
export const dataTimeIn = (reason: string): number | undefined =>
  (isRecoveryReason(reason) && Date.parse(reason.slice(`${REASON} to `.length))) || undefined;

/** A recovery pauses elections before its state is loaded, so each state needs only one scan. */
const found = new WeakMap<State, Promise<readonly string[]>>();

/** The elections that a recovery has paused, and that nobody has resumed yet. */
export async function pausedByRecovery(state: State): Promise<readonly string[]> {
  const isPaused = (name: string): boolean =>
    isRecoveryReason(state.elections.get(name)?.pause?.reason);
  const all = { prefix: '', from: '', limit: Number.POSITIVE_INFINITY };
  const scanning =
    found.get(state) ??
    scan(state.electionNames, all, ({ name }) => (isPaused(name) ? name : undefined)).then(
      ({ rows }) => rows,
    );
  found.set(state, scanning);
  return (await scanning).filter(isPaused);
}
