/**
 * The fault kinds. Each seed enables a subset (swarm testing). An ablation run disables one kind,
 * to check that some deliberate bug goes undetected without it.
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
