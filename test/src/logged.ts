import type { NodeProcess } from '@raftd/scripts';

/** The lines with this event in the recent log of a node. */
export function logged(node: NodeProcess, event: string): readonly Record<string, unknown>[] {
  const lines = node.stderr.match(/^\{"level".*\}$/gm) ?? [];
  return lines
    .map((line) => JSON.parse(line) as Record<string, unknown>)
    .filter((line) => line['event'] === event);
}
