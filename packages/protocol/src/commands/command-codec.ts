import type { ClientCommand, CommandCodec, LoggedCommand, Stamp } from '@raftd/coordinator';
import { type Decoded, decoding, exceeded, invalid } from '../wire/decoded.js';
import { taggedRow } from '../wire/fields.js';
import { UNLIMITED, type WireLimits } from '../wire/limits.js';
import { pack, retain, unpack } from '../wire/pack.js';
import { SYSTEM_COMMAND_FIRST } from '../wire/tags.js';
import type { ShapeBounds } from '../wire/wire-shape.js';
import { packClientCommand, readClientCommand } from './client-commands.js';
import { packSystemCommand, readSystemCommand } from './system-commands.js';

/** Encodes a command entry. The encoding is deterministic. */
export function encodeCommand(logged: LoggedCommand): Uint8Array {
  if (logged.stamp === undefined) return retain(pack(packSystemCommand(logged.command)));
  return retain(pack(packClientCommand(logged.stamp, logged.command)));
}

/** Encodes the payload of a `command` request. The server logs these bytes unchanged. */
export function encodeClientCommand(stamp: Stamp, command: ClientCommand): Uint8Array {
  return encodeCommand({ stamp, command });
}

/** Decodes a client or system command. */
export function decodeCommand(
  payload: Uint8Array,
  limits: WireLimits = UNLIMITED,
): Decoded<LoggedCommand> {
  return decoding(() => {
    const fields = unpackCommand(payload, limits);
    if (isSystem(fields)) return { stamp: undefined, command: readSystemCommand(fields) };
    return readClientCommand(fields, limits);
  });
}

/** Decodes a command from a client, rejecting system commands. Throws `DecodeFault`. */
export function readClientPayload(payload: Uint8Array, limits: WireLimits): LoggedCommand {
  const fields = unpackCommand(payload, limits);
  if (isSystem(fields)) {
    throw invalid('command', 'may only be proposed by the leader');
  }
  return readClientCommand(fields, limits);
}

function isSystem(fields: readonly unknown[]): boolean {
  return typeof fields[0] === 'number' && fields[0] >= SYSTEM_COMMAND_FIRST;
}

/** The deepest nesting is an operation inside a transaction. */
const COMMAND_DEPTH_MAX = 4;

function unpackCommand(payload: Uint8Array, limits: WireLimits): readonly unknown[] {
  if (payload.length > limits.txnBytesMax) {
    throw exceeded('command', limits.txnBytesMax, payload.length);
  }
  const valuesMax = 16 + 3 * limits.renewalsMax + 16 * limits.txnOperationsMax;
  const bounds: ShapeBounds = { depthMax: COMMAND_DEPTH_MAX, valuesMax };
  return taggedRow(unpack(payload, 'command', bounds), 'command');
}

const validated = new WeakMap<Uint8Array, LoggedCommand>();

/**
 * Caches a validated payload, so that this node need not decode it again to apply it. Pass only
 * decoder output, so that other replicas get the same result.
 */
export function rememberValidated(payload: Uint8Array, logged: LoggedCommand): void {
  validated.set(payload, logged);
}

/**
 * The codec for log entries. `decode` ignores limits, which may differ between replicas. It throws
 * on unknown input, because a node must stop instead of skipping an entry.
 */
export const commandCodec: CommandCodec = {
  encode: encodeCommand,
  decode(payload: Uint8Array): LoggedCommand {
    const known = validated.get(payload);
    if (known !== undefined) {
      // Free the cache entry now, because the log keeps the payload much longer.
      validated.delete(payload);
      return known;
    }
    const decoded = decodeCommand(payload);
    if (decoded.ok) return decoded.value;
    throw new Error(`entry cannot be read: ${decoded.error.message}`);
  },
};
