/**
 * The kinds of fault that the simulator injects. Each seed enables a subset (swarm testing).
 * `planted --ablation` disables one kind at a time, to check that the kind is needed to detect some
 * deliberate bug.
 */
export const FAULT_KINDS = [
  'drop',
  'duplicate',
  'reorder',
  'delay',
  'one-way-cut',
  'partition',
  'swizzle',
  'crash',
  'crash-all',
  'torn-write',
  'write-failure',
  'corrupt-record',
  'disk-stall',
  'disk-full',
  'freeze-node',
  'freeze-client',
  'clock-rate',
  'clock-jump',
  'client-death',
  'client-cut',
  'wipe',
  'altered-part',
  'corrupt-snapshot',
  'member-change',
  'rejoin',
  'transfer',
  'graceful-stop',
] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];
