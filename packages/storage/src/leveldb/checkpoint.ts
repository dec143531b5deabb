import {
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { canUnlinkOpenFiles, hasLevelReport, syncDirectory } from '../platform.js';

/**
 * The LevelDB files that a `Checkpoint` preserves with hard links. On opening, LevelDB may replace
 * these files but never modifies them in place, so a hard link keeps the old content.
 */
const DATA_FILE = /^(CURRENT|MANIFEST-\d+|\d+\.(log|ldb))$/;
const NO_LINKS: ReadonlySet<unknown> = new Set(['EPERM', 'ENOTSUP', 'ENOSYS', 'EXDEV']);

/**
 * A set of hard links to LevelDB's files, made before the database is opened. On opening, LevelDB
 * skips a write-ahead log that it cannot read and then deletes it. The links let raftd undo that
 * after a failed start. `take`, `restore` and `discard` need the data directory's lock.
 */
export class Checkpoint {
  /** The path of the LevelDB directory. */
  readonly #log: string;
  /** The path of the mark file. */
  readonly #mark: string;
  /** The path of the checkpoint once it is complete. */
  readonly #complete: string;
  /** The checkpoint's path while it is being created or removed. */
  readonly #partial: string;
  /** The number of the newest write-ahead log that `take` found, or 0 if there was none. */
  #lastLogNumber = 0;

  constructor(log: string, mark: string) {
    this.#log = log;
    this.#mark = mark;
    this.#complete = join(log, 'checkpoint');
    this.#partial = join(log, 'checkpoint.tmp');
  }

  #exists(): boolean {
    // Avoid `existsSync`, which would report an I/O error as a missing checkpoint.
    return readdirSync(this.#log).includes('checkpoint');
  }

  /**
   * Creates a checkpoint. If an interrupted start left a checkpoint behind, restores that one
   * first.
   */
  take(): void {
    this.restore();
    mkdirSync(this.#partial);
    for (const name of dataFiles(this.#log)) {
      linkOrCopy(join(this.#log, name), join(this.#partial, name));
      if (!name.endsWith('.log')) continue;
      this.#lastLogNumber = Math.max(this.#lastLogNumber, Number.parseInt(name, 10));
    }
    writeFileSync(join(this.#partial, 'mark'), this.#readMark(), { flush: true });
    syncDirectory(this.#partial);
    renameSync(this.#partial, this.#complete);
    syncDirectory(this.#log);
  }

  /**
   * Checks that the write-ahead logs can be read, for file systems on which no checkpoint can be
   * taken. It cannot detect a read error that occurs later, when LevelDB opens them.
   */
  assertReadable(): void {
    for (const name of dataFiles(this.#log)) {
      if (name.endsWith('.log')) readFileSync(join(this.#log, name));
    }
  }

  /**
   * Throws if LevelDB could not read a write-ahead log, which it reports only in its `LOG` file.
   * Comparing the database with the `MarkFile` (a separate record of the last write) may miss this
   * loss, because a power failure can leave that file outdated too.
   */
  assertRecovered(): void {
    if (this.#lastLogNumber === 0 || !hasLevelReport(this.#log)) return;
    const report = readFileSync(join(this.#log, 'LOG'), 'utf8');
    const ignored = /ignoring error.*?(IO error: .*)/i.exec(report);
    if (ignored !== null) throw new Error(ignored[1]);
    if (new RegExp(`Recovering log #${this.#lastLogNumber}\\r?\\n`).test(report)) return;
    throw new Error(`LevelDB did not report reading write-ahead log ${this.#lastLogNumber}`);
  }

  /** Restores LevelDB's files from the checkpoint, if any. Can be repeated if it is interrupted. */
  restore(): void {
    rmSync(this.#partial, { recursive: true, force: true });
    if (!this.#exists()) return;
    // Restore only if the file `mark`, which records the last write, is unchanged. If it changed,
    // an older raftd release that ignores checkpoints has written data since, which must be kept.
    if (readFileSync(join(this.#complete, 'mark')).equals(this.#readMark())) {
      const names = dataFiles(this.#complete);
      for (const name of dataFiles(this.#log)) rmSync(join(this.#log, name));
      for (const name of names) linkOrCopy(join(this.#complete, name), join(this.#log, name));
    }
    this.discard();
  }

  /**
   * Deletes the checkpoint and keeps the current files. Call it before the first write to LevelDB.
   */
  discard(): void {
    if (!this.#exists()) return;
    syncDirectory(this.#log);
    renameSync(this.#complete, this.#partial);
    syncDirectory(this.#log);
    rmSync(this.#partial, { recursive: true });
  }

  #readMark(): Buffer {
    try {
      return readFileSync(this.#mark);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      return Buffer.alloc(0);
    }
  }
}

/** Whether creating a link failed because the file system does not support it. */
export function lacksLinks(error: unknown): boolean {
  return NO_LINKS.has((error as NodeJS.ErrnoException).code);
}

function dataFiles(directory: string): readonly string[] {
  return readdirSync(directory).filter((name) => DATA_FILE.test(name));
}

function linkOrCopy(from: string, to: string): void {
  try {
    if (canUnlinkOpenFiles()) return linkSync(from, to);
  } catch (error) {
    if (!lacksLinks(error)) throw error;
  }
  writeFileSync(to, readFileSync(from), { flush: true });
}
