import { onTestFinished, vi } from 'vitest';

/** Returns a function that lists the warnings so far, except those of scheduled jobs. */
export function recordWarnings() {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  return () =>
    warn.mock.calls
      .filter(
        ([, options]) => options?.type === 'RaftdWarning' && !options.code.startsWith('RAFTD_JOB_'),
      )
      .map(([message, { code }]) => `${code}: ${message}`)
      .join('\n');
}
