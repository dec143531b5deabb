export { backOffMs, type BackOffOptions, DEFAULT_BACK_OFF } from '@raftd/protocol';

/** How long to wait before user code that has failed `earlier` + 1 times in a row runs again. */
export function retryDelayMs(earlier: number): number {
  return Math.min(1_000 * 2 ** earlier, 60_000);
}
