import type { ClientRequest } from '@raftd/protocol';
import { QueueSet } from '@raftd/queues';
import { entryBytes } from '@raftd/raft';
import type { UserBacklog } from '../auth/user-backlog.js';
import type { Connection } from './connections.js';

export type CommandRequest = Extract<ClientRequest, { readonly type: 'command' }>;

export interface HeldCommand {
  readonly connection: Connection;
  readonly request: CommandRequest;
  /** The user whose backlog includes the command. */
  readonly user: string | undefined;
  readonly arrivedAtMs: number;
  /** Later attempts of the same command. Their own copies of it are not kept. */
  retries?: { readonly connection: Connection; readonly requestId: number }[];
}

export function isRenewal({ logged }: CommandRequest): boolean {
  return logged.command.type === 'lease-renew';
}

/** Each renewal attempt is a command of its own, so it has no key. */
function keyOf(request: CommandRequest, user: string | undefined): string | undefined {
  const { stamp } = request.logged;
  if (stamp === undefined || isRenewal(request)) return undefined;
  return JSON.stringify([user, stamp.session, stamp.sequence]);
}

/** The commands that a leader has not proposed yet, in order, except that renewals go first. */
export class HeldCommands {
  readonly #renewals = new QueueSet<HeldCommand>();
  readonly #others = new QueueSet<HeldCommand>();
  readonly #byKey = new Map<string | undefined, HeldCommand>();
  readonly #backlog: UserBacklog;
  #bytes = 0;

  constructor(backlog: UserBacklog) {
    this.#backlog = backlog;
  }

  get size(): number {
    return this.#renewals.size + this.#others.size;
  }

  /** The size that the commands will have in the log. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Attaches a retry to its command. Returns false if that is not queued. */
  join({ connection, request, user }: HeldCommand): boolean {
    const original = this.#byKey.get(keyOf(request, user));
    if (original === undefined) return false;
    (original.retries ??= []).push({ connection, requestId: request.requestId });
    return true;
  }

  add(held: HeldCommand): void {
    const key = keyOf(held.request, held.user);
    if (key !== undefined) this.#byKey.set(key, held);
    (isRenewal(held.request) ? this.#renewals : this.#others).add(held);
    this.#count(held, 1);
  }

  /** Removes and yields commands and their retries, up to the first unwanted one of each kind. */
  *take(isWanted: (held: HeldCommand) => boolean): Generator<HeldCommand, void> {
    for (const queue of [this.#renewals, this.#others]) {
      for (const held of queue) {
        if (!isWanted(held)) break;
        queue.delete(held);
        this.#byKey.delete(keyOf(held.request, held.user));
        this.#count(held, -1);
        yield held;
        for (const { connection, requestId } of held.retries ?? []) {
          yield { ...held, connection, request: { ...held.request, requestId } };
        }
      }
    }
  }

  #count({ request, user }: HeldCommand, by: 1 | -1): void {
    this.#bytes += by * entryBytes(request.payload);
    if (user !== undefined) this.#backlog.change(user, by, by * request.payload.length);
  }
}
