import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { FileWindow } from './file-window.js';
import {
  PARTS_AT,
  readFormat,
  readPart,
  readPartHeader,
  SNAPSHOT_FORMAT,
  writeHeader,
  writeParts,
} from './snapshot-file.js';

/**
 * The file is synced whenever this many bytes are unsynced, because syncing a whole snapshot at
 * once would delay the syncs of the Raft log.
 */
const UNSYNCED_BYTES_MAX = 8 * 1024 * 1024;

/** A snapshot file that is being written. */
export class UnfinishedFile {
  readonly #handle: FileHandle;
  #parts = 0;
  #checksum = 0;
  #bytes: number = PARTS_AT;
  #syncedBytes = 0;

  private constructor(handle: FileHandle) {
    this.#handle = handle;
  }

  /** Creates the file, overwriting any existing one. */
  static async begin(path: string): Promise<UnfinishedFile> {
    const handle = await open(path, 'w');
    try {
      await writeHeader(handle);
      return new UnfinishedFile(handle);
    } catch (cause) {
      await handle.close();
      throw cause;
    }
  }

  /** Opens or creates the file and truncates it after its last valid part. */
  static async resume(path: string): Promise<UnfinishedFile> {
    const handle = await open(path, constants.O_RDWR | constants.O_CREAT);
    try {
      const { size } = await handle.stat();
      const file = new UnfinishedFile(handle);
      const window = new FileWindow(handle);
      if ((await readFormat(window)) === SNAPSHOT_FORMAT) await file.#readParts(window, size);
      else await writeHeader(handle);
      await handle.truncate(file.#bytes);
      return file;
    } catch (cause) {
      await handle.close();
      throw cause;
    }
  }

  get parts(): number {
    return this.#parts;
  }

  get checksum(): number {
    return this.#checksum;
  }

  get bytes(): number {
    return this.#bytes;
  }

  async append(parts: readonly Uint8Array[]): Promise<void> {
    const { endsAt, checksum } = await writeParts(this.#handle, this.#bytes, parts, this.#checksum);
    if (endsAt - this.#syncedBytes >= UNSYNCED_BYTES_MAX) {
      await this.#handle.datasync();
      this.#syncedBytes = endsAt;
    }
    this.#checksum = checksum;
    this.#bytes = endsAt;
    this.#parts += parts.length;
  }

  async sync(): Promise<void> {
    await this.#handle.sync();
  }

  async close(): Promise<void> {
    await this.#handle.close();
  }

  async #readParts(window: FileWindow, fileBytes: number): Promise<void> {
    for (;;) {
      const header = await readPartHeader(window, this.#bytes, fileBytes);
      if (header === undefined) return;
      const part = await readPart(window, header, this.#checksum);
      if (part === undefined) return;
      this.#checksum = header.checksum;
      this.#bytes = header.endsAt;
      this.#parts += 1;
    }
  }
}
