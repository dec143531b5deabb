import type { CallOptions } from '../calls/call.js';
import { command, controlCommand } from '../calls/caller.js';
import type { CallContext } from '../contexts.js';
import { invalidArgument } from '../errors.js';
import { type Bytes, checkName, checkObject, toKey } from '../keys/keys.js';

export interface ElectionOptions extends CallOptions {
  /**
   * The maximum number of shared holders, or 0 (default) for no limit. Lowering it does not evict
   * current holders.
   */
  readonly permits?: number | undefined;
  /**
   * How long to delay the next holder after a holder fails without releasing. This gives the failed
   * holder's last writes time to reach resources that do not check fencing tokens. Default: 0.
   */
  readonly lockDelayMs?: number | undefined;
}

/** Adds or removes the rule that writes under the prefix need this election's fencing token. */
export async function bind(
  core: CallContext,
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

/** Changes an election's settings. Invalid values fail with INVALID_ARGUMENT and are not sent. */
export async function configure(
  core: CallContext,
  name: string,
  settings: ElectionOptions,
): Promise<void> {
  checkObject('options', settings);
  const { permits, lockDelayMs, ...options } = settings;
  const election = checkName('election', name);
  for (const [field, value] of Object.entries({ permits, lockDelayMs })) {
    if (value === undefined || (Number.isSafeInteger(value) && value >= 0)) continue;
    throw invalidArgument(field, 'must be an integer of at least 0');
  }
  const asked = { type: 'election-configure', election, permits, lockDelayMs } as const;
  await command(core.requests, 'done', controlCommand(asked), options);
}
