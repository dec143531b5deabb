import { CLIENT_COMMAND, SENT_BY, SYSTEM_COMMAND } from '../wire/tags.js';

/** MessagePack headers. A short string has its length in the low five bits. */
const SHORT_STRING = 0xa0;
const STRING_8 = 0xd9;
const STRING_16 = 0xda;

/**
 * Whether a log entry changes users, roles, the authentication setting, or the clock that dates
 * those changes. It reads only the type tag, which is cheap enough for a scan of the whole log.
 */
export function affectsAuth(payload: Uint8Array): boolean {
  if (payload[1] === SYSTEM_COMMAND['set-wall-offset']) return true;
  const command = payload[1] === SENT_BY ? afterName(payload, afterName(payload, 2)) : 0;
  return payload[command + 1] === CLIENT_COMMAND['auth-change'];
}

/** Returns the offset after the MessagePack string or nil that starts at `at`. */
function afterName(payload: Uint8Array, at: number): number {
  const header = payload[at] ?? 0;
  const next = payload[at + 1] ?? 0;
  if (header === STRING_8) return at + 2 + next;
  if (header === STRING_16) return at + 3 + 256 * next + (payload[at + 2] ?? 0);
  return at + 1 + ((header & 0xe0) === SHORT_STRING ? header - SHORT_STRING : 0);
}
