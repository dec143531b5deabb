import { commandCodec } from '@raftd/protocol';
import type { CommandCodec } from '@raftd/protocol';

type Logged = ReturnType<CommandCodec['decode']>;

/**
 * A log codec that caches decoded commands by buffer identity, because nodes share entries and
 * replay them on restart. Sharing a decoded command is safe, because the state machine never
 * modifies it.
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
