import { commandCodec } from '@raftd/protocol';
import type { CommandCodec } from '@raftd/protocol';

type Logged = ReturnType<CommandCodec['decode']>;

/**
 * A log codec that decodes each buffer only once. Simulated nodes share the buffers of log entries,
 * and apply them again after a restart. The nodes can also share the decoded command, because the
 * state machine never modifies it.
 */
export function createSharedCodec(): CommandCodec {
  const known = new Map<Uint8Array, Logged>();
  return {
    encode: (command) => commandCodec.encode(command),
    decode: (payload) => {
      const earlier = known.get(payload);
      if (earlier !== undefined) return earlier;
      const decoded = commandCodec.decode(payload);
      known.set(payload, decoded);
      return decoded;
    },
  };
}
