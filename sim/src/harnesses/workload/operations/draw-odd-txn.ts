import type { KeyValue } from '@raftd/client';
import type { RandomStream } from '../../../kernel/random.js';
import type { AskedCompare, AskedStep } from '../../storm/events.js';
import { keyName, oddKeyName } from '../names.js';

/** An arbitrary transaction. The values of its puts are filled in later. */
export interface OddTxn {
  readonly compares: readonly AskedCompare[];
  readonly then: readonly AskedStep[];
  readonly otherwise: readonly AskedStep[];
}

/** The information available when a transaction is generated. */
export interface Known {
  /** A recently read key. `record` is undefined if the key was missing or the read failed. */
  readonly key: string;
  readonly record: KeyValue | undefined;
  /** A lease of this client. */
  readonly lease: string | undefined;
}

const KEYS = 4;
const STEPS_MAX = 3;
const COMPARES = [0, 1, 1, 2] as const;
const TARGETS = ['value', 'version', 'create-revision', 'mod-revision'] as const;
const OPERATORS = ['=', '!=', '<', '>'] as const;
/** Mostly puts, so that versions and revisions diverge. */
const STEPS = ['put', 'put', 'put', 'put', 'get', 'get', 'delete', 'delete-range'] as const;
/** Operands are at or next to the actual value, to expose off-by-one errors. */
const OFF_BY = [-1, 0, 0, 0, 1] as const;
const OF_KNOWN_PERCENT = 75;
const LEASED_PERCENT = 30;
const PLAIN_PERCENT = 60;
const NUMBER_MAX = 1_000;

/** Picks a key to compare or read. Prefers plain keys, because they have changed many times. */
export function drawComparedKey(rng: RandomStream): string {
  return rng.percent(PLAIN_PERCENT) ? keyName(rng.whole(0, KEYS - 1)) : drawOddKey(rng);
}

function drawOddKey(rng: RandomStream): string {
  return oddKeyName(rng.whole(0, KEYS - 1));
}

/** Generates an arbitrary transaction. It may read ordinary keys, but writes only its own set. */
export function drawOddTxn(rng: RandomStream, known: Known): OddTxn {
  const arm = (): readonly AskedStep[] =>
    Array.from({ length: rng.whole(0, STEPS_MAX) }, () => drawStep(rng, known));
  return {
    compares: Array.from({ length: rng.pick(COMPARES) }, () => drawCompare(rng, known)),
    then: arm(),
    otherwise: arm(),
  };
}

function drawCompare(rng: RandomStream, known: Known): AskedCompare {
  const target = rng.pick(TARGETS);
  const operator = rng.pick(OPERATORS);
  const isOfKnown = rng.percent(OF_KNOWN_PERCENT);
  const key = isOfKnown ? known.key : drawOddKey(rng);
  const record = isOfKnown ? known.record : undefined;
  if (target === 'value') {
    return {
      target,
      key,
      operator,
      operand: record?.valueText ?? String(rng.whole(0, NUMBER_MAX - 1)),
    };
  }
  // Use either revision as the operand, to detect code that confuses them.
  const { version = 0, createRevision = 0, modRevision = 0 } = record ?? {};
  const number = target === 'version' ? version : rng.pick([createRevision, modRevision]);
  const near = Math.max(0, number + rng.pick(OFF_BY));
  return { target, key, operator, operand: isOfKnown ? near : rng.whole(0, NUMBER_MAX - 1) };
}

function drawStep(rng: RandomStream, { lease }: Known): AskedStep {
  const type = rng.pick(STEPS);
  const key = type === 'get' ? drawComparedKey(rng) : drawOddKey(rng);
  if (type === 'delete-range') return { type, start: key, end: oddKeyName(KEYS) };
  if (type !== 'put') return { type, key };
  return { type, key, value: '', lease: rng.percent(LEASED_PERCENT) ? lease : undefined };
}
