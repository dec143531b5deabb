import type { WorldProfile } from '../../kernel/profile.js';
import type { Command } from './command.js';

/** The settings and commands of one simulation run. A schedule can be shrunk and replayed. */
export interface Schedule {
  readonly profile: WorldProfile;
  readonly commands: readonly Command[];
}
