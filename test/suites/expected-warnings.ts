import { setImmediate } from 'node:timers';
import { beforeAll } from 'vitest';

/**
 * Keeps the process warnings that a test file provokes out of the output. Node.js still prints
 * those with other codes, and listeners that tests add still get all of them.
 */
export function captureWarnings(...codes: string[]): void {
  beforeAll(() => {
    const printers = process.listeners('warning');
    const print = (warning) => codes.includes(warning.code) || printers.map((it) => it(warning));
    process.removeAllListeners('warning').on('warning', print);
    return async () => {
      await new Promise(setImmediate);
      process.off('warning', print);
      for (const printer of printers) process.on('warning', printer);
    };
  });
}
