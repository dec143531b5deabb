import { createWriteStream } from 'node:fs';
import { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import { isatty } from 'node:tty';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import type { Sink } from './output.js';

const STDOUT = 1;

/**
 * Writes to stdout and reports every failed or partial write, unless the reader closed the pipe.
 */
export class StandardOutput implements Sink {
  readonly isTTY: boolean = isatty(STDOUT);
  readonly #readerLeft = new AbortController();
  #stream: Writable | undefined;
  #isStuck = false;

  /** Aborts when the reader closes the pipe, as `head` does. */
  get readerLeft(): AbortSignal {
    return this.#readerLeft.signal;
  }

  /** Whether a blocked write was abandoned because of an interrupt. */
  get isStuck(): boolean {
    return this.#isStuck;
  }

  /**
   * Resolves when the chunk is written, the reader closes the pipe (EPIPE) or `interrupt` aborts.
   * Rejects with an `ExitError` on any other write error.
   */
  write(chunk: string | Uint8Array, interrupt?: AbortSignal): Promise<void> {
    // Skip empty writes, which can fail on a full device.
    const isNeeded = chunk.length > 0 && !this.#isStuck && !this.readerLeft.aborted;
    if (!isNeeded) return Promise.resolve();
    // Open stdout only on first use: Node.js makes a pipe non-blocking when it opens it, which
    // would affect a child process that inherits the pipe.
    const stream = (this.#stream ??= openStdout());
    return new Promise((resolve, reject) => {
      const onInterrupt = (): void => {
        this.#isStuck = true;
        resolve();
      };
      interrupt?.addEventListener('abort', onInterrupt, { once: true });
      stream.write(chunk, (error: NodeJS.ErrnoException | null | undefined) => {
        interrupt?.removeEventListener('abort', onInterrupt);
        if (error?.code === 'EPIPE') this.#readerLeft.abort();
        else if (error) reject(writeFailure(error));
        resolve();
      });
    });
  }
}

/**
 * Uses a separate stream if the output is a file, because `process.stdout` does not detect that a
 * write to a file was only partly completed.
 */
function openStdout(): Writable {
  const { stdout } = process;
  const isFile = !(stdout instanceof Socket);
  const stream = isFile ? createWriteStream('', { fd: STDOUT, autoClose: false }) : stdout;
  // Each write's callback handles its error. This listener only prevents an uncaught exception.
  return stream.on('error', () => undefined);
}

function writeFailure(error: Error): ExitError {
  const fact = 'the output was not written completely';
  return new ExitError(EXIT.diskFailed, `${fact}: ${error.message}`);
}
