import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { backupHeader } from '@raftd/protocol';
import type { BackupStatus } from '@raftd/monitor';
import type { Logger, Server, StateSnapshot } from '@raftd/server';
import type { BackupSettings } from '../settings/backup-settings.js';
import { hasBackupsInData, type RaftdSettings } from '../settings/settings.js';
import type { BackupSeries, StoredBackup } from './backup-directory.js';
import { findBackup } from './find-backup.js';
import { BackupProcess, type BackupTask, TASK_LIMIT_MS } from './backup-process.js';
import { type BackupPart, encodeBackup } from './file-writer.js';

const READY_POLL_MS = 250;
const RETRY_MAX_MS = 60_000;

/** The first default backup waits this long, because a cluster's state is empty when it starts. */
const FIRST_DEFAULT_MS = 60_000;

/** The slowest accepted rate of storing a file. */
const SLOWEST_BYTES_PER_MS = 1_000;

/** Free space for the data directory, besides two snapshots and the longest log. */
const SPARE_BYTES = 512 * 1024 * 1024;
const LOG_MAX_IN_SNAPSHOT_LOGS = 8;

/** Creates the node's backup schedule. Returns undefined with `--backup-dir off`. */
export function scheduledBackups(
  node: RaftdSettings,
  server: Server,
  log: Logger,
): ScheduledBackups | undefined {
  return node.backups && new ScheduledBackups(node, node.backups, server, log);
}

/** Saves this node's state to `--backup-dir`. A failure is logged and tried again. */
export class ScheduledBackups {
  readonly #node: RaftdSettings;
  readonly #settings: BackupSettings;
  readonly #server: Pick<Server, 'freeze' | 'notReady' | 'status'>;
  readonly #log: Logger;
  readonly #stopping = new AbortController();
  #process: BackupProcess | undefined;
  /** Whether the directory has been searched for the backups of earlier runs. */
  #hasListed = false;
  #newest: StoredBackup | undefined;
  /** When the newest backup was taken, or else when the node started, on the monotonic clock. */
  #sinceMs = performance.now();
  /** The number of attempts that have failed. */
  #failures = 0;
  /** Why the last attempt failed. A successful backup clears it. */
  #error: string | undefined;

  constructor(
    node: RaftdSettings,
    settings: BackupSettings,
    server: Pick<Server, 'freeze' | 'notReady' | 'status'>,
    log: Logger,
  ) {
    this.#node = node;
    this.#settings = settings;
    this.#server = server;
    this.#log = log;
  }

  start(): void {
    void this.#run();
  }

  stop(): void {
    this.#stopping.abort();
    this.#process?.kill();
  }

  status(): BackupStatus {
    return {
      isInDataDirectory: hasBackupsInData(this.#node),
      intervalMs: this.#settings.intervalMs,
      ageMs: Math.round(performance.now() - this.#sinceMs),
      file: this.#newest?.file ?? null,
      sizeBytes: this.#newest?.sizeBytes ?? null,
      failures: this.#failures,
      error: this.#error ?? null,
    };
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      const waitMs = await this.#step().catch((error: unknown) => this.#failed(error as Error));
      // Wait for the last process, so that processes stuck on a hung file system do not pile up.
      await this.#process?.exited;
      await sleep(waitMs, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Returns how long to wait before the next step. */
  async #step(): Promise<number> {
    // A node that is cut off would replace good backups with copies of an outdated state.
    if (this.#server.notReady() !== undefined) return READY_POLL_MS;
    const { directory, isDefault, intervalMs } = this.#settings;
    const cluster = this.#server.status().clusterId;
    const series = { directory, isDefault, cluster, node: this.#node.id };
    if (!this.#hasListed) {
      // Continue the schedule of the previous run, so that restarts neither delay nor add backups.
      const newest = await (isDefault
        ? findBackup(this.#node, cluster)
        : this.#spawn({ series }).result);
      this.#hasListed = true;
      // A file that is dated in the future may be of any age.
      if (newest === undefined || newest.takenAtMs > Date.now()) return 0;
      this.#newest = newest;
      this.#sinceMs = performance.now() - (Date.now() - newest.takenAtMs);
      return 0;
    }
    const firstMs = isDefault ? Math.min(intervalMs, FIRST_DEFAULT_MS) : 0;
    const leftMs = this.#sinceMs + (this.#newest ? intervalMs : firstMs) - performance.now();
    if (leftMs > 0) return leftMs;
    return (await this.#save(series)) ? 0 : READY_POLL_MS;
  }

  /** Saves one backup. Returns false if the server cannot provide a snapshot of its state now. */
  async #save(series: BackupSeries & { readonly cluster: string }): Promise<boolean> {
    const frozen = this.#server.freeze();
    if (frozen === undefined) return false;
    const { snapshot, state } = frozen;
    const [takenAt, startedMs] = [new Date(), performance.now()];
    const { stateBytes: sizeBytes = 0 } = this.#server.status();
    const { dataDirectory, snapshotLogBytes, id: node } = this.#node;
    const reserveBytes = 2 * sizeBytes + LOG_MAX_IN_SNAPSHOT_LOGS * snapshotLogBytes + SPARE_BYTES;
    const { index } = snapshot;
    const storage = { keep: this.#settings.keep, dataDirectory, reserveBytes };
    const backup = { takenAtMs: takenAt.getTime(), index, sizeBytes, ...storage };
    let child: BackupProcess;
    try {
      child = this.#spawn({ series, backup });
      const source = { ...snapshot, cluster: series.cluster, node, sizeBytes };
      await encodeBackup(backupHeader(source, takenAt), partsOf(state), (it) => child.write(it));
      child.end();
    } finally {
      state.release();
    }
    this.#newest = await child.result;
    this.#sinceMs = startedMs;
    this.#error = undefined;
    const { file, sizeBytes: bytes } = this.#newest ?? {};
    const durationMs = Math.round(performance.now() - startedMs);
    this.#log.info({ event: 'backup_saved', file, index, bytes, durationMs }, 'saved a backup');
    return true;
  }

  #spawn(task: BackupTask): BackupProcess {
    const limitMs = TASK_LIMIT_MS + (task.backup?.sizeBytes ?? 0) / SLOWEST_BYTES_PER_MS;
    this.#process = new BackupProcess(task, limitMs);
    return this.#process;
  }

  /** Records and logs a failed attempt, and returns the delay before the next one. */
  #failed({ message: reason }: Error): number {
    if (this.#stopping.signal.aborted) return 0;
    this.#process?.kill();
    this.#failures += 1;
    this.#error = reason;
    this.#log.error({ event: 'backup_failed', reason }, 'could not save a backup');
    return Math.min(this.#settings.intervalMs, RETRY_MAX_MS);
  }
}

/** One part per event loop iteration, so that requests and heartbeats are not delayed. */
async function* partsOf(state: StateSnapshot): AsyncGenerator<BackupPart, void> {
  for (let bytes = state.next(); bytes !== undefined; bytes = state.next()) {
    yield { bytes };
    await nextTurn();
  }
}
