import { execFileSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';

import { SEARCHED_CHARS, withoutSecrets } from '@raftd/client/internal';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { stderrDrained, writeStderr } from './error-output.js';

/**
 * How much of stderr is kept. It leaves room for the error message and for escapes within the 1,000
 * bytes that the job history stores for an error.
 */
const TAIL_BYTES = 700;

/** Passes a command's stderr on to that of raftctl, and keeps the last `TAIL_BYTES` of it. */
export class StderrTail {
  /** The descriptor that the command writes to. */
  readonly fd: number;
  readonly #reader: Socket;
  #tail: Buffer = Buffer.alloc(0);
  /** Whether a call of `take` is in progress. */
  #isTaking = false;

  constructor() {
    const [readFd, writeFd] = openPipe();
    this.fd = writeFd;
    this.#reader = new Socket({ fd: readFd, readable: true, writable: false });
    this.#reader.on('data', (chunk: Buffer) => {
      // Keep more than is stored, so that the stored text does not begin inside a secret.
      this.#tail = Buffer.concat([this.#tail, chunk]).subarray(-SEARCHED_CHARS);
      if (writeStderr(chunk) || this.#isTaking) return;
      this.#reader.pause();
      void stderrDrained().then(() => this.#reader.resume());
    });
  }

  /** Returns the end of what the command wrote since the last call. Call it after the exit. */
  async take(): Promise<string> {
    this.#isTaking = true;
    this.#reader.resume();
    // Wait for two immediates, because the event loop reads the pipe between them.
    await setImmediate();
    await setImmediate();
    this.#isTaking = false;
    const tail = Buffer.from(withoutSecrets(this.#tail.toString())).subarray(-TAIL_BYTES);
    const text = tail.toString().replace(/^\ufffd+/, '');
    this.#tail = Buffer.alloc(0);
    return text.trim();
  }

  [Symbol.dispose](): void {
    this.#reader.destroy();
    closeSync(this.fd);
  }
}

/**
 * Opens a named pipe. The pipes of `child_process` are sockets, which a script cannot open as
 * `/dev/stderr`.
 */
function openPipe(): readonly [read: number, write: number] {
  let directory: string | undefined;
  try {
    directory = mkdtempSync(join(tmpdir(), 'raftctl-'));
    const path = join(directory, 'stderr');
    execFileSync('mkfifo', [path]);
    return [
      openSync(path, constants.O_RDONLY | constants.O_NONBLOCK),
      openSync(path, constants.O_WRONLY),
    ];
  } catch (error) {
    const needs = '--keep-stderr needs mkfifo and a writable temporary directory';
    throw new ExitError(EXIT.usage, `${needs}: ${(error as Error).message}`);
  } finally {
    if (directory !== undefined) rmSync(directory, { recursive: true });
  }
}
