import type { WorldProfile } from '../../kernel/profile.js';
import type { Command } from './command.js';

/** A run as data, which can be shrunk and replayed. */
export interface Schedule {
  readonly profile: WorldProfile;
  readonly commands: readonly Command[];
}
