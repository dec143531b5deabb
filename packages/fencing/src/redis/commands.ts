import { FenceError } from '../fence-error.js';
import type { Bytes } from './connection.js';

export type RedisArgument = string | number | bigint | Buffer;
/** A command name and its arguments, such as `['SET', 'key', 'value']`. */
export type RedisCommand = readonly [name: string, ...args: RedisArgument[]];

/** The argument limit per command. It is just below the most that Lua's `unpack` can return. */
const MAX_ARGUMENTS = 7_000;

type IsKey = (position: number) => boolean;

const GROUPS: readonly (readonly [string, IsKey])[] = [
  [
    `GET SET SETEX PSETEX SETNX GETSET GETDEL GETEX APPEND SETRANGE SETBIT BITFIELD INCR INCRBY
    INCRBYFLOAT DECR DECRBY EXPIRE PEXPIRE EXPIREAT PEXPIREAT PERSIST HGET HGETALL HSET HMSET HSETNX
    HDEL HINCRBY HINCRBYFLOAT LPUSH RPUSH LPUSHX RPUSHX LPOP RPOP LSET LREM LTRIM LINSERT SADD SREM
    SPOP ZADD ZREM ZINCRBY ZPOPMIN ZPOPMAX ZREMRANGEBYSCORE ZREMRANGEBYRANK ZREMRANGEBYLEX XADD XACK
    XDEL XTRIM XCLAIM XAUTOCLAIM PFADD GEOADD`,
    (position) => position === 1,
  ],
  ['RENAME RENAMENX COPY LMOVE RPOPLPUSH SMOVE', (position) => position <= 2],
  ['DEL UNLINK SUNIONSTORE SINTERSTORE SDIFFSTORE PFMERGE', () => true],
  ['MSET MSETNX', (position) => position % 2 === 1],
  ['PUBLISH', () => false],
];

/**
 * Maps each supported command to the positions of its keys. The fencing guard needs the positions
 * to apply `keyPrefix` and to refuse writes to the keys in which it stores tokens.
 */
const KEY_POSITIONS = new Map(
  GROUPS.flatMap(([names, isKey]) => names.split(/\s+/).map((name) => [name, isKey] as const)),
);

/** The prefix of the keys in which the guard stores its own data, such as each lock's token. */
export const RECORD_PREFIX = 'raftd-fence:';

/** The KEYS and ARGV of one call of the Lua script. */
export interface ScriptInput {
  readonly keys: Bytes[];
  readonly args: Bytes[];
}

/**
 * Validates a command. Appends its length, name and arguments to `args`, and its keys to `keys`.
 * Each key gets the prefix `keyPrefix`.
 */
export function appendCommand(
  { keys, args }: ScriptInput,
  command: RedisCommand,
  keyPrefix: Bytes,
): void {
  if (!Array.isArray(command)) throw invalid("expected an array of arrays: [['SET', key, value]]");
  const name = String(command[0]).toUpperCase();
  const isKey = KEY_POSITIONS.get(name);
  if (isKey === undefined) {
    throw invalid(`${name} is not supported; use ${[...KEY_POSITIONS.keys()].join(', ')}`);
  }
  if (command.length - 1 > MAX_ARGUMENTS)
    throw invalid(`${name} has over ${MAX_ARGUMENTS} arguments`);
  args.push(String(command.length), name);
  for (let position = 1; position < command.length; position += 1) {
    const given: unknown = command[position];
    const value = typeof given === 'number' || typeof given === 'bigint' ? String(given) : given;
    if (typeof value !== 'string' && !Buffer.isBuffer(value)) {
      throw invalid(`argument ${position} of ${name} must be a string, number, bigint or Buffer`);
    }
    const key = isKey(position) ? prefixed(keyPrefix, value) : undefined;
    if (key !== undefined) keys.push(key);
    args.push(key ?? value);
  }
}

function prefixed(prefix: Bytes, key: Bytes): Bytes {
  if (key.indexOf(RECORD_PREFIX) === 0) throw invalid(`keys under ${RECORD_PREFIX} are reserved`);
  return withPrefix(prefix, key);
}

export function withPrefix(prefix: Bytes, key: Bytes): Bytes {
  if (typeof prefix === 'string' && typeof key === 'string') return prefix + key;
  return Buffer.concat([Buffer.from(prefix), Buffer.from(key)]);
}

function invalid(message: string): FenceError {
  return new FenceError('INVALID_OPERATION', message);
}
