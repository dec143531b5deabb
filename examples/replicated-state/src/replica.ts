// A replicated state machine on raftd's keys. Copy this file into your application.
//
// The keys under NAME/log/ are numbered entries. The first holds a saved state, and each later one
// a batch of commands. The version of the key NAME/head is the number of the last entry.

import { type Client, RaftdError, type TxnOperation } from 'raftd';

/** raftd's limit on one value. */
const STATE_BYTES_MAX = 1024 * 1024;
const ENTRIES_MAX = 100;
const BATCH_MAX = 100;
/** If a replica dies while it writes, the others wait for `ttlMs`. */
const LOCK = { ttlMs: 2_000, waitMs: 10_000 };

export interface Machine<State, Command, Result, Saved = State> {
  /** The state before the first command. */
  readonly initial: State;
  /** Changes `state` in place. Must be synchronous and deterministic, with no other effect. */
  apply(state: State, command: Command): Result;
  /** Returns the whole state as JSON data. */
  save(state: State): Saved;
  restore(saved: Saved): State;
}

interface Call<Result> {
  readonly json: string;
  resolve(result: Result): void;
  reject(error: unknown): void;
}

/** The state after an entry of the log. It is kept as text, so that no caller can change it. */
interface Position {
  readonly index: number;
  readonly json: string;
  /** The size of the commands that are stored after the saved state. */
  readonly commandBytes: number;
}

/** The effect of a batch that is not stored yet. */
interface Draft {
  json: string;
  readonly commands: string[];
  readonly replies: (() => void)[];
}

export class Replica<State, Command, Result, Saved = State> {
  readonly #client: Client;
  readonly #name: string;
  readonly #machine: Machine<State, Command, Result, Saved>;
  readonly #waiting: Call<Result>[] = [];
  #position: Position;
  #isWriting = false;

  /** Replicas with the same `name` share a state. They use that lock, and the keys `name/…`. */
  constructor(client: Client, name: string, machine: Machine<State, Command, Result, Saved>) {
    this.#client = client;
    this.#name = name;
    this.#machine = machine;
    this.#position = { index: 0, json: this.#save(machine.initial), commandBytes: 0 };
  }

  /**
   * Resolves with the result of `apply` once the command is stored. After a RaftdError of the class
   * `indeterminate`, the outcome is unknown. After any other error, the command has no effect.
   */
  submit(command: Command): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ json: toJson(command, 'command'), resolve, reject });
      if (!this.#isWriting) void this.#writeAll();
    });
  }

  /** Returns a copy of the state, with every command that completed before this call. */
  async read(): Promise<State> {
    return this.#restore((await this.#catchUp()).json);
  }

  async #catchUp(): Promise<Position> {
    const range = { start: this.#key(this.#position.index + 1), end: `${this.#name}/log/~` };
    const { records } = await this.#client.rangeAll(range);
    // A concurrent call may have applied some of the entries by now.
    const unseen = records.filter(({ keyText }) => keyText > this.#key(this.#position.index + 1));
    if (unseen.length === 0) return this.#position;
    let { index, commandBytes } = this.#position;
    let state = this.#restore(this.#position.json);
    for (const record of unseen) {
      const [number, kind] = record.keyText.split('/').slice(-2);
      index = Number(number);
      commandBytes = kind === 'state' ? 0 : commandBytes + record.value.length;
      try {
        if (kind === 'state') state = this.#restore(record.valueText);
        else for (const command of record.json<Command[]>()) this.#machine.apply(state, command);
      } catch (cause) {
        const advice = 'apply must be deterministic, and accept every stored command';
        throw new Error(`cannot replay ${record.keyText}: ${advice}`, { cause });
      }
    }
    this.#position = { index, json: this.#save(state), commandBytes };
    return this.#position;
  }

  async #writeAll(): Promise<void> {
    this.#isWriting = true;
    while (this.#waiting.length > 0) {
      try {
        // The lock only makes the replicas take turns. The comparison in #append keeps them equal.
        const held = await this.#client.lock(this.#name).acquire(LOCK);
        try {
          // A call that arrives during the read waits, or `apply` could refuse it on an old state.
          const count = Math.min(this.#waiting.length, BATCH_MAX);
          const base = await this.#catchUp();
          await this.#writeBatch(base, this.#waiting.splice(0, count));
        } finally {
          held.release().catch(() => {}); // if this fails, the lock expires
        }
      } catch (error) {
        for (const call of this.#waiting.splice(0)) call.reject(asUnsent(error));
      }
    }
    this.#isWriting = false;
  }

  async #writeBatch(base: Position, calls: readonly Call<Result>[]): Promise<void> {
    const draft: Draft = { json: base.json, commands: [], replies: [] };
    try {
      this.#tryCommands(draft, calls);
      if (draft.commands.length > 0) await this.#append(base, draft);
      // Errors of `apply` wait too, because they can depend on earlier commands of the batch.
      for (const reply of draft.replies) reply();
    } catch (error) {
      for (const call of calls) call.reject(error);
    }
  }

  /** Applies commands to a copy of the state. If that fails, tries each half on a new copy. */
  #tryCommands(draft: Draft, calls: readonly Call<Result>[]): void {
    try {
      const state = this.#restore(draft.json);
      const replies = calls.map((call) => {
        const returned = this.#machine.apply(state, JSON.parse(call.json));
        const result = structuredClone(synchronous(returned, 'apply'));
        return () => call.resolve(result);
      });
      draft.json = this.#save(state);
      draft.commands.push(...calls.map((call) => call.json));
      draft.replies.push(...replies);
    } catch (error) {
      if (calls.length === 1) draft.replies.push(() => calls[0]?.reject(error));
      else {
        const half = Math.floor(calls.length / 2);
        this.#tryCommands(draft, calls.slice(0, half));
        this.#tryCommands(draft, calls.slice(half));
      }
    }
  }

  /** Stores the commands, or replaces the log with the new state if it would grow too long. */
  async #append(base: Position, { json, commands }: Draft): Promise<void> {
    const index = base.index + 1;
    const [head, key] = [`${this.#name}/head`, this.#key(index)];
    const batch = `[${commands.join(',')}]`;
    let commandBytes = base.commandBytes + Buffer.byteLength(batch);
    const then: TxnOperation[] = [{ type: 'put', key: head, value: '' }];
    if (base.index % ENTRIES_MAX === 0 || commandBytes > Buffer.byteLength(json)) {
      then.push({ type: 'delete-range', start: this.#key(0), end: key });
      then.push({ type: 'put', key: `${key}/state`, value: json });
      commandBytes = 0;
    } else then.push({ type: 'put', key: `${key}/commands`, value: batch });
    const { succeeded } = await this.#client.txn({
      compare: [{ key: head, target: 'version', operator: '=', operand: base.index }],
      then,
    });
    if (!succeeded) throw new RaftdError('UNAVAILABLE', 'another replica wrote first; try again');
    if (index > this.#position.index) this.#position = { index, json, commandBytes };
  }

  #key(index: number): string {
    return `${this.#name}/log/${String(index).padStart(16, '0')}`;
  }

  #save(state: State): string {
    const json = toJson(synchronous(this.#machine.save(state), 'save'), 'saved state');
    const bytes = Buffer.byteLength(json);
    if (bytes <= STATE_BYTES_MAX) return json;
    const message = `the saved state would have ${bytes} bytes; the limit is ${STATE_BYTES_MAX}`;
    throw new RaftdError('LIMIT_EXCEEDED', `${message}. Submit a command that removes data.`);
  }

  #restore(json: string): State {
    return synchronous(this.#machine.restore(JSON.parse(json)), 'restore');
  }
}

/** A command that was never sent has no effect, even if the outcome for the lock is unknown. */
function asUnsent(cause: unknown): unknown {
  if (!(cause instanceof RaftdError) || cause.class !== 'indeterminate') return cause;
  return new RaftdError('UNAVAILABLE', 'the command was not sent; try again', { cause });
}

function synchronous<T>(value: T, name: string): T {
  if (!(value instanceof Promise)) return value;
  value.catch(() => {});
  throw new TypeError(`${name} must be synchronous, but returned a promise`);
}

/** Like JSON.stringify, but refuses values that JSON would change, such as a Date, Map or NaN. */
function toJson(data: unknown, what: string): string {
  const check = (value: unknown, key?: string | number): void => {
    if (value === null || typeof value === 'string' || typeof value === 'boolean') return;
    if (Number.isFinite(value) || (value === undefined && typeof key === 'string')) return;
    const kind = typeof value === 'object' && Object.getPrototypeOf(value)?.constructor?.name;
    if (Array.isArray(value)) for (let at = 0; at < value.length; at++) check(value[at], at);
    else if (kind === 'Object' || kind === undefined)
      for (const [name, item] of Object.entries(value as object)) check(item, name);
    else {
      const where = key === undefined ? '' : ` at "${key}"`;
      throw new TypeError(`the ${what} must be JSON data; found ${kind || String(value)}${where}`);
    }
  };
  const json = JSON.stringify(data); // throws for a cycle or a bigint
  check(data);
  return json;
}
