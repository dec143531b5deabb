import { describeElection, describeSeenLease } from '../../report/describe-call.js';
import type {
  Answer,
  StateQuery,
  OperationReturned,
  StormEvent,
} from '../../harnesses/storm/events.js';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { ElectionHistory } from './election-history.js';
import { LeaseHistory } from './lease-history.js';
import { at } from './sentence.js';

interface AskedLook {
  readonly client: string;
  readonly operation: number;
  readonly look: StateQuery;
  readonly stale: boolean;
  readonly askedAtMs: number;
  /** The highest index applied on any node when the query began. */
  readonly floorIndex: number;
  readonly floorClusterTimeMs: number;
}

/**
 * I12 for elections and leases: a query returns the state after one entry, no older than the last
 * entry applied when it began. A stale query may return any past state.
 */
export class QueriesFresh implements StormChecker, EntryReader {
  readonly ids = ['I12'] as const;
  readonly wants = ['operation-invoked', 'operation-returned'] as const;
  readonly finish: () => void = nothingLeft;
  readonly #context: HistoryContext;
  readonly #asked = new Map<number, AskedLook>();
  readonly #elections = new ElectionHistory();
  readonly #leases = new LeaseHistory();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    if (event.type === 'operation-invoked') {
      const { client, operation, call } = event;
      if (call.type !== 'look') return;
      const { probe, log } = this.#context;
      const { at: look, stale } = call;
      this.#asked.set(operation, {
        client,
        operation,
        look,
        stale,
        askedAtMs: probe.trueMs,
        floorIndex: stale ? 0 : log.lastIndex,
        floorClusterTimeMs: stale ? 0 : log.clusterTimeMs,
      });
    } else if (event.type === 'operation-returned') this.#onReturned(event);
  }

  onSettled(entry: CanonicalEntry): void {
    const { elections, leases } = this.#context.log;
    this.#elections.follow(entry, elections);
    this.#leases.follow(entry, leases);
  }

  #onReturned({ operation, outcome }: OperationReturned): void {
    const asked = this.#asked.get(operation);
    if (asked === undefined) return;
    this.#asked.delete(operation);
    if (outcome.type === 'answered') this.#onAnswered(asked, outcome.answer);
  }

  #onAnswered(asked: AskedLook, answer: Answer): void {
    if (answer.type === 'elections') {
      const one = asked.look.type === 'election' ? asked.look.election : undefined;
      if (this.#elections.stood(answer, one, asked.floorIndex)) return;
      this.#broken(asked, answer.elections.map(describeElection), answer.more);
    } else if (answer.type === 'leases') {
      const one = asked.look.type === 'lease' ? asked.look.lease : undefined;
      const window = {
        fromIndex: asked.floorIndex,
        fromClusterTimeMs: asked.floorClusterTimeMs,
        toClusterTimeMs: this.#context.log.clusterTimeMs,
      };
      if (this.#leases.stood(answer, one, window)) return;
      this.#broken(asked, answer.leases.map(describeSeenLease), answer.more);
    }
  }

  #broken(asked: AskedLook, shown: readonly string[], more: boolean): void {
    const { client, operation, look, stale, askedAtMs, floorIndex } = asked;
    const which = `the${stale ? ' stale' : ''} query of ${client} (operation ${operation})`;
    const list = shown.length === 0 ? 'nothing' : shown.join('; ');
    const what = `${which} for ${nameOf(look)} returned ${list}${more ? '; and more' : ''}`;
    const since = `entry ${floorIndex}, the last applied when the query began (${at(askedAtMs)})`;
    this.#context.broken('I12', `${what}; that matches no state since ${since}`);
  }
}

function nameOf(look: StateQuery): string {
  if (look.type === 'election') return look.election;
  return look.type === 'lease' ? `lease ${look.lease}` : `all ${look.type}`;
}
