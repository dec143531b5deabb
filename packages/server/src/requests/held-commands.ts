import type { ClientRequest } from '@raftd/protocol';
import { QueueMap, QueueSet } from '@raftd/queues';
import { entryBytes } from '@raftd/raft';
import type { UserBacklog } from '../auth/user-backlog.js';
import { isUrgent } from './command-policy.js';
import type { Connection } from './connections.js';

export type CommandRequest = Extract<ClientRequest, { readonly type: 'command' }>;

export interface HeldCommand {
  readonly connection: Connection;
  readonly request: CommandRequest;
  /** The user whose backlog includes the command. */
  readonly user: string | undefined;
  /** Later attempts of the same command. Their own copies of it are not kept. */
  retries?: { readonly connection: Connection; readonly requestId: number }[];
}

/** One client's commands in order, or the renewals of all clients. */
interface Line {
  readonly client: unknown;
  readonly commands: HeldCommand[];
  bytes: number;
  /** The bytes that the client may still propose in this round. */
  credit: number;
}

/** The part of the queue's size limit that a client may propose per round: 16 KiB by default. */
const ROUND_SHARE = 1 / 4_096;

export function isRenewal({ logged }: CommandRequest): boolean {
  return logged.command.type === 'lease-renew';
}

/**
 * The key by which a retry finds its command. Renewals have none, because each attempt is logged.
 */
function keyOf(request: CommandRequest, user: string | undefined): string | undefined {
  const { stamp } = request.logged;
  if (stamp === undefined || isRenewal(request)) return undefined;
  return JSON.stringify([user, stamp.session, stamp.sequence]);
}

/**
 * The key of the client's `Line`. All connections of a client share it, because the client sends
 * its writes again after a reconnect.
 */
function clientOf({ connection, request, user }: HeldCommand): unknown {
  if (isRenewal(request)) return undefined;
  const [one = '', other] = [request.logged.stamp?.session, request.place?.otherSession];
  connection.client ??= other ? JSON.stringify([user, one < other ? one : other]) : connection;
  return connection.client;
}

/**
 * The commands that a leader has not proposed yet. Renewals go first. The others stay in order per
 * client, and clients get equal bytes (deficit round-robin). Among the clients with credit, those
 * whose next command is urgent, such as a release, go first.
 */
export class HeldCommands {
  /** The line of each client. Renewals share the line with the key `undefined`. */
  readonly #lines = new Map<unknown, Line>();
  /**
   * The lines with credit whose next command is urgent. Each client's line is in this queue, in
   * `#ready` or in `#withoutCredit`.
   */
  readonly #freeing = new QueueMap<Line, Line>();
  /** The lines with credit whose next command is not urgent. */
  readonly #ready = new QueueMap<Line, Line>();
  /** The lines whose next command is larger than their credit. */
  readonly #withoutCredit = new QueueMap<Line, Line>();
  /** The lines that hold more than a round's bytes. */
  readonly #long = new QueueSet<Line>();
  /** The held commands by `keyOf`, so that `join` can find the original of a retry. */
  readonly #byKey = new Map<string | undefined, HeldCommand>();
  readonly #backlog: UserBacklog;
  /** The credit that a client gets per round. */
  readonly #roundBytes: number;
  /** The bytes taken since a line in `#withoutCredit` last got credit. */
  #bytesSinceCredit = 0;
  /** The number of held commands. */
  size = 0;
  /** The size that the commands will have in the log. */
  bytes = 0;

  constructor(backlog: UserBacklog, bytesMax: number) {
    this.#backlog = backlog;
    this.#roundBytes = Math.max(256, ROUND_SHARE * bytesMax);
  }

  /** Attaches a retry to its command. Returns false if the command is not queued. */
  join({ connection, request, user }: HeldCommand): boolean {
    const original = this.#byKey.get(keyOf(request, user));
    if (original === undefined) return false;
    (original.retries ??= []).push({ connection, requestId: request.requestId });
    return true;
  }

  add(held: HeldCommand): void {
    const client = clientOf(held);
    const credit = this.#roundBytes;
    const line = this.#lines.get(client) ?? { client, commands: [], bytes: 0, credit };
    this.#lines.set(client, line);
    const key = keyOf(held.request, held.user);
    if (key !== undefined) this.#byKey.set(key, held);
    if (line.commands.push(held) === 1) this.#requeue(line);
    this.#count(line, held, 1);
  }

  /** Removes the next command and returns its attempts. Without `hasRoom`, takes only renewals. */
  take(hasRoom: boolean): readonly HeldCommand[] {
    const line = this.#lines.get(undefined) ?? (hasRoom ? this.#nextClient() : undefined);
    const held = line?.commands.shift();
    if (line === undefined || held === undefined) return [];
    line.credit = Math.max(0, line.credit - entryBytes(held.request.payload));
    this.#bytesSinceCredit += entryBytes(held.request.payload);
    this.#requeue(line);
    return this.#forget(line, held);
  }

  /**
   * Makes room for `held`, and returns the attempts of the removed command. The removed command is
   * the last one of a client whose queued bytes exceed both one round's credit and what the client
   * of `held` would have queued. If `user` is given, only that user's commands qualify. The
   * displaced client keeps its credit and its position, or repeated refusals would hold back its
   * first command forever.
   */
  displace(held: HeldCommand, user: string | undefined): readonly HeldCommand[] {
    const bytes = (this.#lines.get(clientOf(held))?.bytes ?? 0) + entryBytes(held.request.payload);
    for (const line of this.#long) {
      if (line.bytes <= bytes || line.client === undefined) continue;
      const last = line.commands.at(-1);
      if (last === undefined || (user !== undefined && last.user !== user)) continue;
      line.commands.pop();
      if (line.commands.length === 0) this.#requeue(line);
      return this.#forget(line, last);
    }
    return [];
  }

  #nextClient(): Line | undefined {
    for (;;) {
      const line = this.#freeing.first ?? this.#ready.first;
      const waiting = this.#withoutCredit.first;
      // New clients arrive with credit. Give credit to a waiting client after each round's bytes,
      // so that a stream of new clients cannot starve it.
      if (waiting === undefined || (line && this.#bytesSinceCredit < this.#roundBytes)) return line;
      this.#bytesSinceCredit = 0;
      waiting.credit += this.#roundBytes;
      this.#requeue(waiting);
    }
  }

  /** Moves the line to the end of the queue that fits its first command and its credit. */
  #requeue(line: Line): void {
    for (const queue of [this.#freeing, this.#ready, this.#withoutCredit]) queue.delete(line);
    const [next] = line.commands;
    if (next === undefined) return void this.#lines.delete(line.client);
    if (line.client === undefined) return;
    const { payload, logged } = next.request;
    const queue = logged.stamp && isUrgent(logged.command) ? this.#freeing : this.#ready;
    (line.credit < entryBytes(payload) ? this.#withoutCredit : queue).set(line, line);
  }

  /** Returns the attempts of a command that has left its line. */
  #forget(line: Line, held: HeldCommand): readonly HeldCommand[] {
    const { request, user, retries = [] } = held;
    this.#byKey.delete(keyOf(request, user));
    this.#count(line, held, -1);
    const others = retries.map(({ connection, requestId }) => ({
      ...held,
      connection,
      request: { ...request, requestId },
    }));
    return [held, ...others];
  }

  /** Adds a command to the totals of its line, its user and the queue, or subtracts it. */
  #count(line: Line, { request, user }: HeldCommand, by: 1 | -1): void {
    this.size += by;
    this.bytes += by * entryBytes(request.payload);
    line.bytes += by * entryBytes(request.payload);
    if (line.bytes > this.#roundBytes) this.#long.add(line);
    else this.#long.delete(line);
    if (user !== undefined) this.#backlog.change(user, by, by * request.payload.length);
  }
}
