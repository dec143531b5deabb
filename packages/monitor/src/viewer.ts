import type { Caller } from '@raftd/transport';

/** Decides which keys and elections a response may contain. */
export type Viewer = Pick<Caller, 'may'>;

export function mayObserve(viewer: Viewer, election: string): boolean {
  return viewer.may({ type: 'election-show', election });
}
