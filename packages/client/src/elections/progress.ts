import { DEFAULT_WIRE_LIMITS, type Revision } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { checkCall } from '../calls/check-call.js';
import type { Caller } from '../calls/caller.js';
import { invalidArgument, limitExceeded, RaftdError } from '../errors.js';
import type { KeyValue } from '../keys/key-value.js';
import { get, type WriteOptions } from '../keys/kv.js';
import type { LeadershipGuard } from './leadership.js';
import { toJson } from './metadata.js';
import type { Txn, TxnOperation } from '../keys/txn.js';
import { toGuards } from '../keys/guards.js';
import { type Logger, SILENT } from '../ports.js';
import { withEitherSignal } from '../when-aborted.js';
import { checkOptions, isHandle } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

export interface CheckpointOptions extends WriteOptions {
  /**
   * What is done in the cluster's own store, at most 126 operations: committed together with the
   * checkpoint, or not at all. So it happens exactly once, whoever leads.
   */
  readonly then?: readonly TxnOperation[] | undefined;
}

/** What progress needs of the leadership that it belongs to. */
export interface ProgressPorts {
  readonly election: string;
  readonly guard: LeadershipGuard;
  /** Nobody waits for an answer longer than the guard writes: the next leader reads the outcome. */
  readonly signal: AbortSignal;
  readonly log?: Logger;
}

const NOT_WRITTEN = 0 as Revision;

/** The checkpoint takes two of a transaction's: its comparison and its write. */
const OPERATIONS_MAX: number = DEFAULT_WIRE_LIMITS.txnOperationsMax - 2;

/**
 * How far the work of an election has come: one record, which every leader takes over from the one
 * before. It is the key `checkpoint/ELECTION`, JSON, for people to read with `raftctl get`.
 */
export class Progress<T> {
  readonly #ports: ProgressPorts;
  #last: T | undefined;
  #revision: Revision;

  constructor(ports: ProgressPorts, record: KeyValue | undefined) {
    this.#ports = ports;
    this.#last = record === undefined ? undefined : parse<T>(record);
    this.#revision = record?.modRevision ?? NOT_WRITTEN;
  }

  /** The last checkpoint, of this leader or one before; undefined: nothing was done yet. */
  get last(): T | undefined {
    return this.#last;
  }

  /**
   * Commits that the work has come so far, one call after the other. `value` is anything that
   * becomes JSON, of at most 1 MiB; else INVALID_ARGUMENT, LIMIT_EXCEEDED. FENCED, LEADERSHIP_LOST:
   * somebody else may lead; the latter is indeterminate where it came while the call was under way.
   * CHECKPOINT_MOVED: the record is not the one that this handle knows, as after a call whose
   * outcome was unknown; `resume()` tells how far the work really is.
   */
  async checkpoint(value: T, given: CheckpointOptions = {}): Promise<void> {
    checkCall(given);
    const { election, guard, signal, log = SILENT } = this.#ports;
    checkOptions({ ports: { log } }, shapes.CHECKPOINT, given);
    const { then = [], ...options } = isHandle(given) ? {} : given;
    const key = checkpointKey(election);
    if (!Array.isArray(then)) throw invalidArgument('then', 'is not a list of operations');
    if (then.length > OPERATIONS_MAX) throw limitExceeded('then', OPERATIONS_MAX, 'operations');
    // The guard stops earlier leaders. The comparison stops what this one has given up and tried
    // anew: its first attempt may still be on the way.
    const operand = this.#revision;
    const asked: Txn = {
      compare: [{ key, target: 'mod-revision', operator: '=', operand }],
      then: [{ type: 'put', key, value: toJson('checkpoint', value) }, ...then],
      guards: toGuards(options),
    };
    const wasOver = signal.aborted;
    const sent = whileHeld(signal, options, (call) => guard.txn(asked, call));
    const committing = sent.catch((error: unknown) => {
      throw wasOver || error !== signal.reason ? error : lostUnderWay(election, error);
    });
    const { succeeded, revision } = await committing;
    if (!succeeded) {
      const message = `${key} was written since it was read at revision ${operand}: resume anew`;
      throw new RaftdError('CHECKPOINT_MOVED', message, { details: { key, revision: operand } });
    }
    this.#revision = revision;
    this.#last = value;
  }
}

/** Linearizable, and asked under the grant: no earlier leader can change any more what it gives. */
export async function resume<T>(
  caller: Caller,
  ports: ProgressPorts,
  options: CallOptions,
): Promise<Progress<T>> {
  const key = checkpointKey(ports.election);
  return new Progress<T>(
    ports,
    await whileHeld(ports.signal, options, (call) => get(caller, key, call)),
  );
}

/** Nobody waits for the answer any more, but the request may have left: it may still commit. */
function lostUnderWay(election: string, loss: unknown): RaftdError {
  const message = `the grant of ${election} was lost before its checkpoint was answered`;
  return new RaftdError('LEADERSHIP_LOST', message, { class: 'indeterminate', cause: loss });
}

function checkpointKey(election: string): string {
  return `checkpoint/${election}`;
}

function whileHeld<T>(
  held: AbortSignal,
  { signal, timeoutMs }: CallOptions,
  call: (options: CallOptions) => Promise<T>,
): Promise<T> {
  return withEitherSignal(held, signal, (either) => call({ signal: either, timeoutMs }));
}

function parse<T>({ keyText, valueText }: KeyValue): T {
  try {
    return JSON.parse(valueText) as T;
  } catch {
    throw invalidArgument(keyText, 'holds no JSON: somebody else has written it');
  }
}
