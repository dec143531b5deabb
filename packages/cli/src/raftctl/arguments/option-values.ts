import { DURATION_MAX_MS, DURATION_RULE, parseDurationMs } from '@raftd/node/internal/values';
import { InvalidArgumentError, Option } from 'commander';

// Parsers for option values. Commander adds the flag and the value to their errors.

export function durationWithin(text: string, minMs: number, maxMs: number): number {
  const value = /^0\s*(ms|s|m|h|d)?$/i.test(text.trim()) ? 0 : parseDurationMs(text);
  if (value !== undefined && value >= minMs && value <= maxMs) return value;
  const range = `from ${minMs}ms to ${Math.floor(maxMs / 3_600_000)}h`;
  throw new InvalidArgumentError(`Expected a duration ${range}; ${DURATION_RULE}.`);
}

export function durationMs(text: string): number {
  return durationWithin(text, 1, DURATION_MAX_MS);
}

/** Parses `--wait`: a duration, or 0 for no wait. */
export function waitMs(text: string): number {
  return durationWithin(text, 0, DURATION_MAX_MS);
}

/** Parses `--priority`. The cluster checks its upper limit. */
export function priority(text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value)) return value;
  throw new InvalidArgumentError('Expected a whole number of at least 0.');
}

export function wholeNumber(text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value > 0) return value;
  throw new InvalidArgumentError('Expected a whole number above 0.');
}

/** An option that takes one of `choices`, in any letter case. */
export function choiceOption(
  flags: string,
  description: string,
  choices: readonly string[],
): Option {
  return new Option(flags, description).choices(choices).argParser((text) => {
    const choice = text.trim().toLowerCase();
    if (choices.includes(choice)) return choice;
    throw new InvalidArgumentError(`Expected one of ${choices.join(', ')}.`);
  });
}

/** Parses a repeatable flag whose values may also be separated by commas. */
export function appendList(text: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, ...(text.match(/[^\s,]+/g) ?? [text])];
}
