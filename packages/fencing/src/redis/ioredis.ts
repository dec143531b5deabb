import type { Command, Redis } from 'ioredis';
import { FenceError } from '../fence-error.js';
import type { Bytes, Connection } from './connection.js';

/** The commands of each client that were sent and have no reply yet. */
const unanswered = new WeakMap<Redis, Set<Command>>();
/**
 * The clients that have sent a command without calling its `toWritable`. `sendOnce` relies on that
 * undocumented call to prevent resending, so further writes through these clients are refused.
 */
const mayResend = new WeakSet<Redis>();

export function ioredisConnection(client: object): Connection {
  const redis = client as Redis;
  const CommandClass = commandClassOf(redis);
  return {
    keyPrefix: () => redis.options.keyPrefix ?? '',
    sendOnce(name, args) {
      if (!mayResend.has(redis)) return sendOnce(redis, CommandClass, name, args);
      const message =
        'with this version of ioredis, the guard cannot keep a write from being sent twice: ' +
        'install a version that the manual lists';
      throw new FenceError('UNSAFE_STORE', message);
    },
    isDefinite: (error) => error.name === 'ReplyError',
  };
}

/**
 * Returns the `Command` class of the client's ioredis, by letting the client build a command that
 * is not sent. An import would fail to load, or to bundle, for users of node-redis.
 */
function commandClassOf(redis: Redis): typeof Command {
  const receiver = { options: {}, sendCommand: (command: Command) => command.constructor };
  return Reflect.apply(Object.getPrototypeOf(redis).ping, receiver, []);
}

/**
 * After a reconnect, ioredis resends unanswered commands, which would apply XADD or INCR twice.
 * This command instead fails when the connection closes, and a PING is sent in its place.
 */
async function sendOnce(
  redis: Redis,
  CommandClass: typeof Command,
  name: string,
  args: Bytes[],
): Promise<unknown> {
  const pending = unanswered.get(redis) ?? watch(redis);
  // The argument conversion in ioredis's `Command` constructor is slow and only Buffers need it, so
  // skip it if all arguments are strings.
  const binary = args.some((arg) => typeof arg !== 'string');
  const command = new CommandClass(name, binary ? args : []);
  if (!binary) command.args = args;
  let maySend = true;
  command.toWritable = (socket) => {
    if (!maySend) {
      // The reply to the PING must not be taken for the result of the write.
      command.reject(new Error('the write was not sent again'));
      return '*1\r\n$4\r\nPING\r\n';
    }
    maySend = false;
    pending.add(command);
    return CommandClass.prototype.toWritable.call(command, socket);
  };
  try {
    const reply = await redis.sendCommand(command);
    if (maySend) mayResend.add(redis);
    return reply;
  } finally {
    maySend = false;
    pending.delete(command);
  }
}

function watch(redis: Redis): Set<Command> {
  const pending = new Set<Command>();
  unanswered.set(redis, pending);
  redis.on('close', () => {
    for (const command of pending) command.reject(new Error('the connection to Redis closed'));
  });
  return pending;
}
