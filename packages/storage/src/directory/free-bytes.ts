import type { StatsFs } from 'node:fs';

/** Blocks are counted in units of `frsize`. Older versions of Node.js report only `bsize`. */
export function freeBytesOf(stats: StatsFs & { readonly frsize?: number }): number {
  return stats.bavail * (stats.frsize || stats.bsize);
}
