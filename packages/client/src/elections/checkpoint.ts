import { DEFAULT_WIRE_LIMITS, type Revision } from '@raftd/protocol';
import { checkArgumentCount } from '../arguments/count.js';
import { checkOptions, isHandle } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkList } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import type { CallSender } from '../calls/typed-calls.js';
import { invalidArgument, limitExceeded, RaftdError } from '../base/errors.js';
import { toGuards } from '../keys/guards.js';
import type { KeyValue } from '../keys/key-value.js';
import { get, type WriteOptions } from '../keys/kv.js';
import type { Txn, TxnOperation } from '../keys/txn.js';
import { withEitherSignal } from '../time/waiting.js';
import type { LeadershipGuard } from './leadership-guard.js';
import { toJson } from './metadata.js';

export interface CheckpointOptions extends WriteOptions {
  /** Up to 126 operations that commit atomically with the checkpoint. */
  readonly then?: readonly TxnOperation[] | undefined;
}

export interface ProgressPorts {
  readonly election: string;
  readonly guard: LeadershipGuard;
  /** Aborts when the leadership no longer allows writes, which cancels pending checkpoints. */
  readonly signal: AbortSignal;
}

const NOT_WRITTEN = 0 as Revision;

/**
 * The maximum number of operations in the `then` option: the transaction limit minus the
 * checkpoint's own comparison and write.
 */
const OPERATIONS_MAX: number = DEFAULT_WIRE_LIMITS.txnOperationsMax - 2;

/** An election's checkpoint, which is stored as JSON in the key `checkpoint/ELECTION`. */
export class Progress<T> {
  readonly #ports: ProgressPorts;
  /** The value of the latest checkpoint. */
  #last: T | undefined;
  /** The revision at which the checkpoint's key was last written. */
  #revision: Revision;

  constructor(ports: ProgressPorts, record: KeyValue | undefined) {
    this.#ports = ports;
    this.#last = record === undefined ? undefined : parse<T>(record);
    this.#revision = record?.modRevision ?? NOT_WRITTEN;
  }

  /**
   * The latest checkpoint, whether this leader or an earlier one saved it, or undefined if there is
   * none.
   */
  get last(): T | undefined {
    return this.#last;
  }

  /**
   * Commits a JSON value of up to 1 MiB. Await each call before the next. Fails with FENCED or
   * LEADERSHIP_LOST if the leadership has ended. After an `indeterminate` LEADERSHIP_LOST, the
   * write may still commit. After CHECKPOINT_MOVED or an unknown outcome, call `resume()` again.
   */
  async checkpoint(value: T, given: CheckpointOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 2);
    const { election, guard, signal } = this.#ports;
    checkOptions(shapes.CHECKPOINT, given);
    const { then = [], ...options } = isHandle(given) ? {} : given;
    const key = checkpointKey(election);
    checkList('then', then);
    if (then.length > OPERATIONS_MAX) throw limitExceeded('then', OPERATIONS_MAX, 'operations');
    // The fencing token keeps earlier leaders from writing. The revision comparison keeps a delayed
    // call of this leader from overwriting a newer checkpoint.
    const operand = this.#revision;
    const asked: Txn = {
      compare: [{ key, target: 'mod-revision', operator: '=', operand }],
      then: [{ type: 'put', key, value: toJson('checkpoint', value) }, ...then],
      guards: toGuards(options),
    };
    const wasOver = signal.aborted;
    const sent = whileHeld(signal, options, (call) => guard.txn(asked, call));
    const committing = sent.catch((error: unknown) => {
      throw wasOver || error !== signal.reason ? error : lostInFlight(election, error);
    });
    const { succeeded, revision } = await committing;
    if (!succeeded) {
      const message = `${key} has changed since revision ${operand}; call resume() again`;
      throw new RaftdError('CHECKPOINT_MOVED', message, { details: { key, revision: operand } });
    }
    this.#revision = revision;
    this.#last = value;
  }
}

/**
 * Reads the election's checkpoint linearizably. Former leaders cannot change the checkpoint after
 * this read, because their fencing tokens are no longer valid.
 */
export async function resume<T>(
  caller: CallSender,
  ports: ProgressPorts,
  options: CallOptions,
): Promise<Progress<T>> {
  const key = checkpointKey(ports.election);
  return new Progress<T>(
    ports,
    await whileHeld(ports.signal, options, (call) => get(caller, key, call)),
  );
}

/**
 * The error for a leadership that was lost while a checkpoint was in flight. Its class is
 * `indeterminate`, because the write may still commit.
 */
function lostInFlight(election: string, loss: unknown): RaftdError {
  const message = `leadership of ${election} was lost before the checkpoint was confirmed`;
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
    throw invalidArgument(keyText, 'does not contain a JSON checkpoint');
  }
}
