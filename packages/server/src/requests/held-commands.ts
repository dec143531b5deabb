import type { ClientRequest } from '@raftd/protocol';
import { QueueSet } from '@raftd/queues';
import type { UserBacklog } from '../auth/user-backlog.js';
import type { Connection } from './connections.js';

export type CommandRequest = Extract<ClientRequest, { readonly type: 'command' }>;

export interface HeldCommand {
  readonly connection: Connection;
  readonly request: CommandRequest;
  /** The user whose backlog includes the command. */
  readonly user: string | undefined;
}

export function isRenewal({ logged }: CommandRequest): boolean {
  return logged.command.type === 'lease-renew';
}

/** The commands that a leader has not proposed yet. Renewals go first; the rest keep their order. */
export class HeldCommands {
  readonly #renewals = new QueueSet<HeldCommand>();
  readonly #others = new QueueSet<HeldCommand>();
  readonly #backlog: UserBacklog;
  #bytes = 0;

  constructor(backlog: UserBacklog) {
    this.#backlog = backlog;
  }

  get size(): number {
    return this.#renewals.size + this.#others.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  add(held: HeldCommand): void {
    (isRenewal(held.request) ? this.#renewals : this.#others).add(held);
    this.#count(held, 1);
  }

  /** Removes and yields the next command for as long as `isWanted` accepts it. */
  *take(isWanted: (request: CommandRequest) => boolean): Generator<HeldCommand, void> {
    for (const queue of [this.#renewals, this.#others]) {
      for (const held of queue) {
        if (!isWanted(held.request)) return;
        queue.delete(held);
        this.#count(held, -1);
        yield held;
      }
    }
  }

  #count({ request, user }: HeldCommand, by: 1 | -1): void {
    const bytes = by * request.payload.length;
    this.#bytes += bytes;
    if (user !== undefined) this.#backlog.change(user, by, bytes);
  }
}
