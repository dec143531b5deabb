import { utf8ByteString } from '@raftd/protocol';
import type {
  CheckpointSeen,
  OperationReturned,
  StormEvent,
} from '../../harnesses/storm/events.js';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import type { KeyVersion } from './key-table.js';
import { at } from './sentence.js';

const PREFIX = 'checkpoint/';

/** The step number that stands for "no checkpoint yet". */
const BEGINNING = 0;

interface Asked {
  readonly client: string;
  readonly election: string;
  /** The log index when the call began. */
  readonly fromIndex: number;
  /** Undefined if the call reads the checkpoint. */
  readonly value: CheckpointSeen | undefined;
}

/** The key that stores an election's checkpoint. */
export function checkpointKey(election: string): string {
  return `${PREFIX}${election}`;
}

/**
 * L12: a new leader reads the last checkpoint, each checkpoint follows the previous one, and
 * acknowledged checkpoints are stored.
 */
export class ProgressKept implements StormChecker, EntryReader {
  readonly ids = ['L12'] as const;
  readonly wants = ['operation-invoked', 'operation-returned'] as const;
  readonly finish: () => void = nothingLeft;
  readonly #context: HistoryContext;
  readonly #asked = new Map<number, Asked>();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    if (event.type === 'operation-returned') return this.#onReturned(event);
    if (event.type !== 'operation-invoked') return;
    const { client, operation, call } = event;
    if (call.type !== 'resume' && call.type !== 'checkpoint') return;
    const { election } = call.type === 'resume' ? call.by : call.guarded;
    const value = call.type === 'resume' ? undefined : call.value;
    const fromIndex = this.#context.log.lastIndex;
    this.#asked.set(operation, { client, election, fromIndex, value });
  }

  onEntry({ index, appliedAtMs, changes }: CanonicalEntry): void {
    for (const event of changes?.events ?? NO_EVENTS) {
      if (event.type !== 'put' || !event.record.key.startsWith(PREFIX)) continue;
      const { key, value } = event.record;
      const last = stepOf(this.#context.log.keys.current(key));
      const { step, after } = JSON.parse(new TextDecoder().decode(value)) as CheckpointSeen;
      if (after === last) continue;
      const what = `entry ${index} (${at(appliedAtMs)}) set ${key} to step ${step}`;
      this.#broken(
        `${what}, which follows ${named(after)}, but the last checkpoint was ${named(last)}`,
      );
    }
  }

  #onReturned({ operation, outcome }: OperationReturned): void {
    const asked = this.#asked.get(operation);
    if (asked === undefined) return;
    this.#asked.delete(operation);
    if (outcome.type !== 'answered') return;
    if (outcome.answer.type === 'progress') this.#onResumed(asked, outcome.answer.last);
    else if (asked.value !== undefined) this.#onWritten(asked, asked.value);
  }

  #onWritten({ client, election }: Asked, { step }: CheckpointSeen): void {
    if (this.#versionsOf(election).some((version) => stepOf(version) === step)) return;
    const told = `${client} was told at ${at(this.#context.probe.trueMs)}`;
    this.#broken(`${told} that ${election} has reached step ${step}, which no node has applied`);
  }

  /** The result must be the checkpoint at the time of the call, or a later one. */
  #onResumed({ client, election, fromIndex }: Asked, last: CheckpointSeen | undefined): void {
    const step = last?.step ?? BEGINNING;
    const versions = this.#versionsOf(election);
    const stood = versions.findLast(({ index }) => index <= fromIndex);
    const newer = versions.filter(({ index }) => index > fromIndex);
    if ([stood, ...newer].some((version) => stepOf(version) === step)) return;
    const told = `${client} resumed ${election} at ${at(this.#context.probe.trueMs)}`;
    this.#broken(`${told} from ${named(step)}, but the checkpoint was ${named(stepOf(stood))}`);
  }

  #versionsOf(election: string): readonly KeyVersion[] {
    return this.#context.log.keys.versions(utf8ByteString(checkpointKey(election)));
  }

  #broken(sentence: string): void {
    this.#context.broken('L12', sentence);
  }
}

const NO_EVENTS = [] as const;

function stepOf(version: KeyVersion | undefined): number {
  if (version?.record === undefined) return BEGINNING;
  return (JSON.parse(version.value) as CheckpointSeen).step;
}

function named(step: number): string {
  return step === BEGINNING ? 'the beginning' : `step ${step}`;
}
