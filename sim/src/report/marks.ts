import type { Role } from '@raftd/raft';
import type { StormEvent } from '../harnesses/storm/events.js';

/** The character that represents each Raft role in a report. */
export const ROLE_MARKS: Readonly<Record<Role, string>> = {
  follower: '.',
  'pre-candidate': '?',
  candidate: '%',
  leader: '*',
};
export const DOWN_MARK = ' ';
export const FROZEN_MARK = '~';

/** Returns an event's one-character symbol, or undefined to show the node's state instead. */
export function eventMark(event: StormEvent): string | undefined {
  switch (event.type) {
    case 'crashed':
      return '!';
    case 'node-ended':
    case 'node-refused':
      return 'X';
    case 'restarted':
      return '^';
    case 'sent':
      return '>';
    case 'delivered':
      return '<';
    case 'lost':
      return 'x';
    case 'write-started':
      return 'w';
    case 'write-done':
      return '$';
    case 'applied':
    case 'machine-applied':
      return '+';
    default:
      return undefined;
  }
}

export const LEGEND: readonly string[] = [
  'marks: * leader, % candidate, ? pre-candidate, . follower, ~ frozen, blank down',
  '       ! crash, ^ restart, X exits or refuses to start, > sends, < receives, x dropped,',
  '       w starts writing, $ synced, + applies',
  'state: log 1:5 has entries 1 to 5; com/app committed and applied up to; synced on disk up to',
  'names: 5/1 is entry 5 of term 1; t3 is term 3; n1 a node, c1 a client, k1 a key, e1 an election',
  '       crash … landed whole, torn, nothing: all, only the start (discarded at restart),',
  '       or none of the write in flight reached the disk before the crash',
  '       does not receive …: by chance, on a cut link, node-down, stale-connection (to an earlier',
  '       process of the receiver), not-connected (the sender had no connection)',
];
