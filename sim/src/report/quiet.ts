import type { StormEvent } from '../harnesses/storm/events.js';

/** Whether a step changed nothing of interest, like most ticks and heartbeats. */
export function isQuiet(event: StormEvent): boolean {
  if (event.type !== 'stepped') return false;
  const { before, after, log } = event;
  return (
    before !== undefined &&
    before.role === after.role &&
    before.term === after.term &&
    before.commitIndex === after.commitIndex &&
    before.votedFor === after.votedFor &&
    before.lastIndex === after.lastIndex &&
    log.truncatedFrom === undefined
  );
}
