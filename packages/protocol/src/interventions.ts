import type { ClientCommand } from '@raftd/coordinator';
import { expectLength, flag, name, optional, packToken, text, token } from './fields.js';
import type { WireLimits } from './limits.js';
import { CLIENT_COMMAND } from './tags.js';

type Intervention = Extract<
  ClientCommand,
  { type: 'election-evict' | 'election-transfer' | 'election-pause' | 'election-resume' }
>;

/** The fields behind the stamp. */
export function packIntervention(command: Intervention): readonly unknown[] {
  switch (command.type) {
    case 'election-evict': {
      const { election, expectToken, now, reason } = command;
      return [election, packToken(expectToken), now, reason];
    }
    case 'election-transfer': {
      const { election, to, expectToken, now, reason } = command;
      const expected = expectToken === undefined ? undefined : packToken(expectToken);
      return [election, to, expected, now, reason];
    }
    case 'election-pause':
    case 'election-resume':
      return [command.election, command.reason];
  }
}

export function readIntervention(
  fields: readonly unknown[],
  tag: unknown,
  limits: WireLimits,
): Intervention {
  const { nameCharsMax } = limits;
  const election = (): string => name(fields[0], 'election', nameCharsMax);
  const reason = (value: unknown): string => text(value, 'reason', limits.reasonCharsMax);
  switch (tag) {
    case CLIENT_COMMAND['election-evict']:
      expectLength(fields, 'election-evict', 4);
      return {
        type: 'election-evict',
        election: election(),
        expectToken: token(fields[1], 'expectToken'),
        now: flag(fields[2], 'now'),
        reason: reason(fields[3]),
      };
    case CLIENT_COMMAND['election-transfer']:
      expectLength(fields, 'election-transfer', 5);
      return {
        type: 'election-transfer',
        election: election(),
        to: name(fields[1], 'to', nameCharsMax),
        expectToken: optional(fields[2], (expected) => token(expected, 'expectToken')),
        now: flag(fields[3], 'now'),
        reason: reason(fields[4]),
      };
    case CLIENT_COMMAND['election-pause']:
      expectLength(fields, 'election-pause', 2);
      return { type: 'election-pause', election: election(), reason: reason(fields[1]) };
    default:
      expectLength(fields, 'election-resume', 2);
      return { type: 'election-resume', election: election(), reason: reason(fields[1]) };
  }
}
