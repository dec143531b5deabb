import type { ElectionRecord, HolderRecord } from '@raftd/protocol';

import type { Cell, Table } from '../output/table.js';

const SHOWN_WAITING = 20;

export function holdersTable(elections: readonly ElectionRecord[]): Table {
  return {
    headings: ['ELECTION', 'HELD BY', 'TOKEN', 'HOLDER', 'WAITING', 'PAUSED'],
    rows: elections.flatMap(holderRows),
  };
}

/** One row per holder, oldest first. */
function holderRows({ election, holders, queue, paused }: ElectionRecord): Cell[][] {
  const ofAll = [queue.length, paused ? 'yes' : 'no'];
  if (holders.length === 0) return [[election, 'vacant', '-', '-', ...ofAll]];
  return holders.map((holder, at) => {
    const names = [election, heldBy(holder), holder.token.toString(), holder.holder];
    return [...names, ...(at === 0 ? ofAll : ['', ''])];
  });
}

function heldBy({ candidate, ending }: HolderRecord): string {
  return ending ? `${candidate} (ending)` : candidate;
}

/** The table of waiting candidates, with the names that `election transfer --to` accepts. */
export function queueTable({ queue }: ElectionRecord): Table {
  const rows: Cell[][] = queue.slice(0, SHOWN_WAITING).map((waiting) => {
    return [waiting.position, waiting.candidate, waiting.campaignId];
  });
  const more = queue.length - rows.length;
  if (more > 0) rows.push(['…', `and ${more} more`, '']);
  return { headings: ['NEXT', 'CANDIDATE', 'HOLDER'], rows };
}
