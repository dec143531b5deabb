import { utf8ByteString } from '@raftd/protocol';
import type { CheckpointSeen } from '../../harnesses/storm/events.js';
import type { HistoryContext } from './canonical-log.js';
import {
  formatTime,
  type CanonicalEntry,
  type ClientCall,
  nameEntry,
  type Outcome,
  type StormChecker,
} from './checker.js';
import type { KeyVersion } from './key-table.js';

const PREFIX = 'checkpoint/';

/** The step number that stands for "no checkpoint yet". */
const BEGINNING = 0;

/** The key of an election's checkpoint: the progress that its leader saves for the next leader. */
export function checkpointKey(election: string): string {
  return `${PREFIX}${election}`;
}

/**
 * L12: a new leader reads the last checkpoint, each checkpoint follows the previous one, and
 * acknowledged checkpoints are stored.
 */
export class CheckpointsPreserved implements StormChecker {
  readonly ids = ['L12'] as const;
  readonly #context: HistoryContext;

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  onEntry(entry: CanonicalEntry): void {
    for (const event of entry.events) {
      if (event.type !== 'put' || !event.record.key.startsWith(PREFIX)) continue;
      const { key, value } = event.record;
      const last = stepOf(this.#context.log.keys.current(key));
      const { step, after } = JSON.parse(new TextDecoder().decode(value)) as CheckpointSeen;
      if (after === last) continue;
      const what = `${nameEntry(entry)} set ${key} to step ${step}`;
      this.#broken(
        `${what}, which follows ${named(after)}, but the last checkpoint was ${named(last)}`,
      );
    }
  }

  onReturned(asked: ClientCall, outcome: Outcome): void {
    if (outcome.type !== 'answered') return;
    const { call, client } = asked;
    if (call.type === 'checkpoint') this.#onWritten(client, call.guarded.election, call.value);
    else if (call.type === 'resume' && outcome.answer.type === 'progress') {
      this.#onResumed(asked, call.by.election, outcome.answer.last?.step ?? BEGINNING);
    }
  }

  /** Checks that a checkpoint whose write was acknowledged is in the log. */
  #onWritten(client: string, election: string, { step }: CheckpointSeen): void {
    if (this.#versionsOf(election).some((version) => stepOf(version) === step)) return;
    const told = `${client} was told at ${formatTime(this.#context.probe.trueMs)}`;
    this.#broken(`${told} that ${election} has reached step ${step}, which no node has applied`);
  }

  /**
   * Checks the checkpoint that a leader has read. It must be the one that was current at the time
   * of the call, or a later one.
   */
  #onResumed({ client, floorIndex }: ClientCall, election: string, step: number): void {
    const versions = this.#versionsOf(election);
    const stood = versions.findLast(({ index }) => index <= floorIndex);
    const newer = versions.filter(({ index }) => index > floorIndex);
    if ([stood, ...newer].some((version) => stepOf(version) === step)) return;
    const told = `${client} resumed ${election} at ${formatTime(this.#context.probe.trueMs)}`;
    this.#broken(`${told} from ${named(step)}, but the checkpoint was ${named(stepOf(stood))}`);
  }

  #versionsOf(election: string): readonly KeyVersion[] {
    return this.#context.log.keys.versions(utf8ByteString(checkpointKey(election)));
  }

  #broken(sentence: string): void {
    this.#context.broken('L12', sentence);
  }
}

function stepOf(version: KeyVersion | undefined): number {
  if (version?.record === undefined) return BEGINNING;
  return (JSON.parse(version.value) as CheckpointSeen).step;
}

function named(step: number): string {
  return step === BEGINNING ? 'the beginning' : `step ${step}`;
}
