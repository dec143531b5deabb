import { Command, type Redis } from 'ioredis';

/** The commands of each client that were sent and have no reply yet. */
const unanswered = new WeakMap<Redis, Set<Command>>();

/**
 * A command that runs at most once. After a reconnect, ioredis resends unanswered commands, which
 * would apply XADD or INCR twice. This command instead fails when the connection closes, and a PING
 * is sent in its place.
 */
class SingleUseCommand extends Command {
  pending: Set<Command> | undefined;

  override toWritable(socket: object): string | Buffer {
    if (this.pending === undefined) return '*1\r\n$4\r\nPING\r\n';
    this.pending.add(this);
    this.pending = undefined;
    return super.toWritable(socket);
  }
}

/**
 * Sends a command at most once, and never after the returned promise has been rejected. The
 * client's `keyPrefix` option is not applied to the arguments.
 */
export async function sendOnce(
  redis: Redis,
  name: string,
  args: (string | Buffer)[],
): Promise<unknown> {
  const pending = unanswered.get(redis) ?? watch(redis);
  // The argument conversion in ioredis's `Command` constructor is slow and only Buffers need it, so
  // skip it if all arguments are strings.
  const binary = args.some((arg) => typeof arg !== 'string');
  const command = new SingleUseCommand(name, binary ? args : [], { replyEncoding: 'utf8' });
  if (!binary) command.args = args;
  command.pending = pending;
  try {
    return await redis.sendCommand(command);
  } finally {
    command.pending = undefined;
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
