import type { StatsFs } from 'node:fs';

/** The free disk space. Blocks have the size `frsize`, but older Node.js reports only `bsize`. */
export function freeBytesOf(stats: StatsFs & { readonly frsize?: number }): number {
  return stats.bavail * (stats.frsize || stats.bsize);
}
