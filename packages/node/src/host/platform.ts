import { constants, openSync } from 'node:fs';

/** Opens a pipe or terminal again, for writes that do not block. Only Linux can do that. */
export function reopenWithoutBlocking(descriptor: number): number | undefined {
  if (process.platform !== 'linux') return undefined;
  try {
    const { O_WRONLY, O_NONBLOCK, O_NOCTTY } = constants;
    return openSync(`/proc/self/fd/${descriptor}`, O_WRONLY | O_NONBLOCK | O_NOCTTY);
  } catch {
    return undefined;
  }
}
