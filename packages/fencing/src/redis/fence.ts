import { isUtf8 } from 'node:buffer';
import { checkArgumentCount, checkOptionNames } from '../arguments.js';
import { BaseFence, checkDriver, type FenceOptions, type ParsedSource } from '../base-fence.js';
import { FenceError, outcomeUnknown } from '../fence-error.js';
import type { GrantSource } from '../grant-source.js';
import { startWrite } from '../grant-view.js';
import { type Maximum, parseMaximum, unraisedToken } from '../rule.js';
import { warnOnce } from '../warnings.js';
import {
  appendCommand,
  RECORD_PREFIX,
  type RedisCommand,
  type ScriptInput,
  withPrefix,
} from './commands.js';
import type { Bytes, Connection } from './connection.js';
import { ioredisConnection } from './ioredis.js';
import { nodeRedisConnection } from './node-redis.js';
import { nextWriteId, SCRIPT } from './script.js';

/** The position of the script's argument that replaces the result of INFO. */
const MEMORY_INFO = 2;
const INFO_EVERY_MS = 1_000;
const EVICTION_UNKNOWN =
  'INFO shows no maxmemory_policy, so the guard assumes that this server evicts no keys without ' +
  'an expiry';
const INFO_FORBIDDEN =
  'the guard needs INFO to see whether Redis may evict the token: add +info to the ACL of this ' +
  'user, and do not rename the command';

/** A client of `ioredis`, or a client or pool of node-redis (`redis`). */
export interface RedisClient {
  get(key: string): Promise<unknown>;
}

/** Creates a `Fence`, which checks the fencing tokens of writes to one Redis server. */
export function createFence(redis: RedisClient, options: FenceOptions = {}): Fence {
  checkArgumentCount('createFence', arguments, 2);
  return new Fence(redis, options);
}

export class Fence extends BaseFence {
  readonly #redis: RedisClient;
  readonly #connection: Connection;
  /**
   * Whether the script declares all of its keys. It becomes false once an ACL has refused such a
   * call, and then only the keys of the tokens are declared. A declared key needs full access,
   * whereas the command that uses it may need less.
   */
  #declaresAllKeys = true;
  /** If the script may not run INFO: the last result of INFO, and when to read it again. */
  #memory: { readonly info: string; dueAtMs: number } | undefined;

  constructor(redis: RedisClient, options: FenceOptions = {}) {
    super(options);
    checkOptionNames(options);
    this.#connection = connectionOf(redis);
    this.#redis = redis;
  }

  /**
   * Stores the fencing token, so that older tokens are refused. A new holder calls this before it
   * reads. Until then, `write` refuses that holder.
   */
  async raise(source: GrantSource): Promise<void> {
    checkArgumentCount('raise', arguments, 1);
    await this.write(source, []);
  }

  /**
   * Checks the fencing token and runs the commands in one script. Returns one reply per command,
   * without the driver's conversions. A value that is not valid UTF-8 is returned as a Buffer.
   */
  write(source: GrantSource, commands: readonly RedisCommand[]): Promise<unknown[]> {
    return startWrite(source, async () => {
      checkArgumentCount('write', arguments, 2);
      return (await this.#write(source, commands)).map(toText);
    });
  }

  /** Like `write`, but returns every stored value as a Buffer. */
  writeBuffer(source: GrantSource, commands: readonly RedisCommand[]): Promise<unknown[]> {
    return startWrite(source, async () => {
      checkArgumentCount('writeBuffer', arguments, 2);
      return await this.#write(source, commands);
    });
  }

  async #write(source: GrantSource, commands: readonly RedisCommand[]): Promise<unknown[]> {
    if (!Array.isArray(commands)) {
      throw new FenceError('INVALID_OPERATION', "commands must be an array, like [['SET', k, v]]");
    }
    const parsed = this.parse(source);
    const { grant, grants, changes } = parsed;
    const asked = this.#connection.keyPrefix(RECORD_PREFIX + (grant ?? parsed).lock);
    // Await only if necessary, so that the write keeps its order among the client's other commands.
    const keyPrefix = asked instanceof Promise ? await asked : asked;
    const keyOf = (name: string): Bytes => withPrefix(keyPrefix, RECORD_PREFIX + name);
    const [series, bit] = nextWriteId();
    const records = grants.map(({ token, holder }) => `${token} ${holder}`);
    const unraised = commands.length > 0 ? this.firstUnraised(grants) : undefined;
    const mayRaise = unraised === undefined ? '1' : '0';
    const memory = this.#earlierMemoryInfo();
    const input = {
      keys: [...grants.map(({ lock }) => keyOf(lock)), keyOf(series)],
      args: [keyOf(series), bit, memory, mayRaise, String(grants.length), ...records],
    };
    for (const command of commands) appendCommand(input, command, keyPrefix);
    if (changes.length > 0) await this.countChanges.apply(changes);
    // The script cannot know that a leadership was lost.
    if (this.firstLost(grants) !== undefined) this.admitAll(grants, await this.maxima(grants));
    let reply = await this.#run(input, parsed);
    if (Array.isArray(reply) && String(reply[0]) === 'no info') {
      input.args[MEMORY_INFO] = await this.#readMemoryInfo();
      reply = await this.#run(input, parsed);
    }
    const replies: unknown[] = Array.isArray(reply) ? reply : ['held', reply];
    const status = String(replies.shift());
    if (status === 'no policy') warnOnce('RAFTD_EVICTION_UNKNOWN', '', EVICTION_UNKNOWN);
    if (status === 'held' || status === 'raised' || status === 'no policy') {
      this.countAccepted(parsed, status !== 'held');
      return replies;
    }
    if (status === 'repeated') throw outcomeUnknown(grant, 'a proxy repeated it, and it ran once');
    if (status === 'unraised' && unraised !== undefined) throw unraisedToken(unraised);
    if (status === 'evicting') {
      this.#memory = undefined;
      const message = 'Redis may evict the token: set maxmemory-policy to noeviction or volatile-*';
      throw new FenceError('UNSAFE_STORE', message, grant);
    }
    // The script refused the token. Repeat the check with `compare`, so that it throws FENCED or
    // TOKEN_CONFLICT with the same message as for other databases.
    const refused = status === 'refused' ? grants[Number(replies[1])] : undefined;
    if (refused !== undefined) this.compare(refused, decode(refused.lock, String(replies[0])));
    const applied = Number(replies[1]);
    const message = `command ${applied + 1} failed, ${applied} applied: ${replies[0]}`;
    throw new FenceError(applied === 0 ? 'INVALID_OPERATION' : 'PARTIAL_WRITE', message, grant);
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  async maximum(lock: string): Promise<Maximum | undefined> {
    const record = await this.#redis.get(RECORD_PREFIX + lock);
    return record === null ? undefined : decode(lock, String(record));
  }

  /** Runs INFO outside the script, because Redis Cloud and Redis Software forbid it inside. */
  async #readMemoryInfo(): Promise<string> {
    const info = await this.#connection.sendOnce('info', ['memory']).catch((error: Error) => {
      if (!/^(NOPERM|ERR) /.test(error.message)) throw error;
      throw new FenceError('UNSAFE_STORE', INFO_FORBIDDEN, { cause: error });
    });
    this.#memory = { info: String(info) || 'unknown', dueAtMs: performance.now() + INFO_EVERY_MS };
    return this.#memory.info;
  }

  /** Does not wait for a newer result, because later commands would overtake the write. */
  #earlierMemoryInfo(): string {
    const memory = this.#memory;
    if (memory === undefined) return '';
    if (performance.now() >= memory.dueAtMs) {
      memory.dueAtMs = Infinity;
      this.#readMemoryInfo().catch(() => (this.#memory = undefined));
    }
    return `earlier ${memory.info}`;
  }

  /**
   * Runs the script with EVAL. EVALSHA is not used: it fails if the server has not cached the
   * script, and the client's later commands would then overtake the retry.
   */
  #run(input: ScriptInput, parsed: ParsedSource): Promise<unknown> {
    const declaresAll = this.#declaresAllKeys;
    const keys = declaresAll ? input.keys : input.keys.slice(0, parsed.grants.length);
    const args = [SCRIPT, String(keys.length), ...keys, ...input.args];
    return this.#connection.sendOnce('eval', args).catch((error: Error) => {
      if (!this.#connection.isDefinite(error)) throw outcomeUnknown(parsed.grant, error);
      if (!declaresAll || !error.message.startsWith('NOPERM')) throw error;
      this.#declaresAllKeys = false;
      return this.#run(input, parsed);
    });
  }
}

function connectionOf(redis: RedisClient): Connection {
  const isIoredis = 'defineCommand' in Object(redis);
  const expected = 'a client of the redis or ioredis package';
  checkDriver(redis, isIoredis ? 'get' : 'isOpen', expected);
  if (isIoredis ? Reflect.get(redis, 'isCluster') : 'masters' in redis) {
    throw new TypeError('the Redis guard does not support Redis Cluster');
  }
  if (isIoredis) return ioredisConnection(redis);
  if ('getMasterNode' in redis || 'release' in redis) {
    throw new TypeError('the Sentinel client of node-redis resends writes: use ioredis');
  }
  return nodeRedisConnection(redis);
}

function toText(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(toText);
  return Buffer.isBuffer(reply) && isUtf8(reply) ? reply.toString() : reply;
}

function decode(lock: string, record: string): Maximum {
  const [, token, holder] = /^(\d+) (.+)$/s.exec(record) ?? [];
  return parseMaximum(lock, token, holder);
}
