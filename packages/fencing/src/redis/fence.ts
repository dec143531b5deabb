import type { Redis } from 'ioredis';
import { BaseFence, checkDriver, checkOptionNames, type FenceOptions } from '../base-fence.js';
import { FenceError, outcomeUnknown } from '../fence-error.js';
import type { GrantSource } from '../grant-source.js';
import type { Grant } from '../grant.js';
import { type Maximum, parseMaximum } from '../rule.js';
import { appendCommand, RECORD_PREFIX, type RedisCommand } from './commands.js';
import { SCRIPT, SCRIPT_SHA } from './script.js';
import { sendOnce } from './send-once.js';

/** Creates a `Fence`, which checks the fencing tokens of writes to one Redis server. */
export function createFence(redis: Redis, options: FenceOptions = {}): Fence {
  return new Fence(redis, options);
}

export class Fence extends BaseFence {
  readonly #redis: Redis;

  constructor(redis: Redis, options: FenceOptions = {}) {
    super(options);
    checkOptionNames(options);
    checkDriver(redis, 'defineCommand', 'a client of the ioredis package');
    if (redis.isCluster) throw new TypeError('the Redis guard does not support Redis Cluster');
    this.#redis = redis;
  }

  /**
   * Stores the fencing token, so that older tokens are refused. A new leader calls this before it
   * reads the data, so that the previous leader cannot write after that read.
   */
  async raise(source: GrantSource): Promise<void> {
    await this.write(source, []);
  }

  /**
   * Checks the fencing token and runs the commands in one script. Returns one reply per command.
   */
  async write(source: GrantSource, commands: readonly RedisCommand[]): Promise<unknown[]> {
    if (!Array.isArray(commands)) {
      throw new FenceError('INVALID_OPERATION', "commands must be an array, like [['SET', k, v]]");
    }
    const parsed = this.parse(source);
    const { grant, lock = '' } = parsed;
    const prefix = this.#redis.options.keyPrefix ?? '';
    const record = grant === undefined ? '' : `${grant.token} ${grant.holder}`;
    const args: (string | Buffer)[] = [SCRIPT_SHA, '1', prefix + RECORD_PREFIX + lock, record];
    for (const command of commands) appendCommand(args, command, prefix);
    const reply = await this.#run(args, grant);
    const replies: unknown[] = Array.isArray(reply) ? reply : ['held', reply];
    const status = replies.shift();
    if (status === 'held' || status === 'raised') {
      this.countAccepted(parsed, status === 'raised');
      return replies;
    }
    if (status === 'evicting') {
      const message = 'Redis may evict the token: set maxmemory-policy to noeviction or volatile-*';
      throw new FenceError('UNSAFE_STORE', message, grant);
    }
    // The script refused the token. Repeat the check with `admit`, so that it throws FENCED or
    // TOKEN_CONFLICT with the same message as for other databases.
    if (status === 'refused' && grant) this.admit(grant, decode(lock, String(replies[0])));
    const applied = Number(replies[1]);
    const message = `command ${applied + 1} failed, ${applied} applied: ${replies[0]}`;
    throw new FenceError(applied === 0 ? 'INVALID_OPERATION' : 'PARTIAL_WRITE', message, grant);
  }

  async maximum(lock: string): Promise<Maximum | undefined> {
    const record = await this.#redis.get(RECORD_PREFIX + lock);
    return record === null ? undefined : decode(lock, record);
  }

  #run(args: (string | Buffer)[], grant: Grant | undefined, name = 'evalsha'): Promise<unknown> {
    return sendOnce(this.#redis, name, args).catch((error: Error) => {
      if (error.name !== 'ReplyError') throw outcomeUnknown(grant, error);
      if (!error.message.startsWith('NOSCRIPT')) throw error;
      return this.#run(args.with(0, SCRIPT), grant, 'eval');
    });
  }
}

function decode(lock: string, record: string): Maximum {
  const [, token, holder] = /^(\d+) (.+)$/s.exec(record) ?? [];
  return parseMaximum(lock, token, holder);
}
