import { formatSize } from '@raftd/node/internal/values';

const WIDTH = 30;
const EVERY_MS = 100;
/** Erases the rest of the line. */
const REST_OF_LINE = '\x1b[K';

/** A progress line on stderr. It is shown only on a terminal. */
export class ProgressBar {
  readonly #label: string;
  readonly #totalBytes: number | undefined;
  #drawnAtMs = 0;

  /** `totalBytes` is the estimated total size, or undefined if there is no estimate. */
  constructor(label: string, totalBytes: number | undefined) {
    this.#label = label;
    this.#totalBytes = totalBytes;
  }

  update(bytes: number): void {
    if (!process.stderr.isTTY || performance.now() - this.#drawnAtMs < EVERY_MS) return;
    this.#drawnAtMs = performance.now();
    const shown = `${bar(bytes, this.#totalBytes)}${formatSize(bytes)}`;
    process.stderr.write(`\r${this.#label} ${shown}${REST_OF_LINE}`);
  }

  /** Clears the line. */
  done(): void {
    if (process.stderr.isTTY) process.stderr.write(`\r${REST_OF_LINE}`);
  }
}

/** Draws the progress bar. It stays at 99% if `totalBytes` was estimated too low. */
function bar(bytes: number, totalBytes: number | undefined): string {
  if (totalBytes === undefined || totalBytes === 0) return '';
  const share = Math.min(bytes / totalBytes, 0.99);
  const filled = Math.floor(share * WIDTH);
  const percent = `${Math.floor(share * 100)}`.padStart(2);
  return `[${'#'.repeat(filled)}${'.'.repeat(WIDTH - filled)}] ${percent} % `;
}
