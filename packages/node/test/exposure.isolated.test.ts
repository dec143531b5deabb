import { expect, onTestFinished, test, vi } from 'vitest';
import { warnIfUnsecured } from '../src/wiring/exposure.js';

test.each([
  ['127.0.0.2', undefined, false, 0],
  ['::1', undefined, false, 0],
  ['0.0.0.0', undefined, true, 1],
  ['::', { optional: true }, true, 1],
  ['192.0.2.1', { optional: false }, false, 1],
  ['192.0.2.1', { optional: false }, true, 0],
])('on %s with TLS %j and authentication %s: %i warnings', (host, tls, isEnabled, count) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const warn = vi.fn();
  warnIfUnsecured(
    {
      host,
      tls,
      server: { notReady: () => undefined },
      gateway: { isAuthEnabled: () => isEnabled },
    },
    { warn },
  );
  vi.runAllTimers();
  expect(warn).toHaveBeenCalledTimes(count);
});
