import type { CallOptions } from '../calls/call.js';
import { command, controlCommand } from '../calls/caller.js';
import type { ClientCore } from '../core.js';
import { invalidArgument } from '../errors.js';
import { type Bytes, checkName, checkObject, toKey } from '../keys/keys.js';

export interface ElectionOptions extends CallOptions {
  /**
   * How many may share it at once; 0: any number, which is the default. More of them wake who
   * waits; fewer end nobody.
   */
  readonly permits?: number | undefined;
  /**
   * How long nobody follows a holder that neither released its grant nor acknowledged its end, ms;
   * default: 0. For resources that check no token: long enough for the last write to arrive there.
   */
  readonly lockDelayMs?: number | undefined;
}

/** From now on, or no longer, writes under the prefix have to name a grant of this election. */
export async function bind(
  core: ClientCore,
  name: string,
  { prefix, bound }: { readonly prefix: Bytes; readonly bound: boolean },
  options: CallOptions,
): Promise<void> {
  const election = checkName('election', name);
  const asked = {
    type: 'election-bind',
    election,
    prefix: toKey(prefix, 'prefix'),
    bound,
  } as const;
  await command(core.requests, 'done', controlCommand(asked), options);
}

/** Throws INVALID_ARGUMENT before anything is sent. */
export async function configure(
  core: ClientCore,
  name: string,
  settings: ElectionOptions,
): Promise<void> {
  checkObject('options', settings);
  const { permits, lockDelayMs, ...options } = settings;
  const election = checkName('election', name);
  for (const [field, value] of Object.entries({ permits, lockDelayMs })) {
    if (value === undefined || (Number.isSafeInteger(value) && value >= 0)) continue;
    throw invalidArgument(field, 'is not an integer from 0');
  }
  const asked = { type: 'election-configure', election, permits, lockDelayMs } as const;
  await command(core.requests, 'done', controlCommand(asked), options);
}
