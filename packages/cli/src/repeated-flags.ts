import { UsageError } from '@raftd/node/internal/values';
import type { Command } from 'commander';

/**
 * Flags that add a safety check to a command. If such a flag is repeated, keeping only its last
 * value would silently skip a check.
 */
const CONDITIONS: readonly string[] = ['guard', 'expect-token', 'holder', 'fence-above'];

/**
 * Calls `onRepeated` when a flag is repeated with a different value, because Commander keeps only
 * the last one. If the flag is in `CONDITIONS`, the repetition throws a `UsageError` instead.
 */
export function watchRepeatedFlags(command: Command, onRepeated: (name: string) => void): void {
  for (const option of command.options) {
    const name = option.name();
    const values = new Set<string | null | undefined>();
    command.on(`option:${name}`, (value?: string | null) => {
      // Reject a flag from `CONDITIONS` that was parsed as another flag's value. This happens in
      // `--reason $EMPTY --expect-token=7` if `$EMPTY` expands to nothing.
      if (CONDITIONS.some((condition) => value?.split('=')[0] === `--${condition}`)) {
        throw new UsageError('INVALID_VALUE', `--${name} needs a value before ${value}`);
      }
      const collectsAll = name === 'guard' || option.description.endsWith('(repeatable)');
      if (values.add(value).size === 1 || collectsAll) return;
      if (CONDITIONS.includes(name)) {
        throw new UsageError('INVALID_VALUE', `--${name} has two different values; give only one`);
      }
      onRepeated(name);
    });
  }
}

/**
 * Returns the warning for a repeated setting. `source` is the setting as the user wrote it, such as
 * `--peers`.
 */
export function repeatedWarning(name: string, source: string = `--${name}`): string {
  const isList = ['peers', 'join', 'endpoints'].includes(name);
  const advice = isList ? '; write one list, separated by commas' : '';
  return `${source} is given more than once, and only the last value is used${advice}`;
}
