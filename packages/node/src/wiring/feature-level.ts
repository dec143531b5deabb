import { FEATURE_LEVEL } from '@raftd/coordinator';
import type { RaftdSettings } from '../settings/settings.js';

/** The newest feature level of the previous release, which can open this release's directories. */
export const PREVIOUS_RELEASE_LEVEL = 10;

/**
 * The feature level that this node announces. A leader raises the cluster's level to the lowest
 * level that the members announce.
 */
export function offeredLevel({ featureLevel = FEATURE_LEVEL }: RaftdSettings): number {
  return Math.min(featureLevel, FEATURE_LEVEL);
}

/** Warns if `--feature-level` is below `present`, the cluster's current level. */
export function levelWarnings({ featureLevel }: RaftdSettings, present: number): string[] {
  if (featureLevel === undefined || featureLevel >= present) return [];
  return [`--feature-level ${featureLevel} cannot lower the cluster's level, which is ${present}`];
}
