import { Coordinator, DEFAULT_SETTINGS } from '@raftd/coordinator';
import { commandCodec, snapshotCodec } from '@raftd/protocol';

export const SESSION_TTL_MS = DEFAULT_SETTINGS.sessionTtlMs;

/** The real state machine, with one snapshot part for each record, and controls for tests. */
export class TestMachine extends Coordinator {
  /** Makes `needsTime()` true without a lease. */
  wantsTime = false;
  /** Makes `apply` throw. */
  broken = false;
  /** Overrides the reported state size. */
  size: number | undefined;
  /** Snapshots that were taken and not released. */
  frozen = 0;
  /** The applied entries, in order. */
  readonly applied: { index: number; clusterTimeMs: number; empty: boolean }[] = [];

  readonly #firstLevel: number | undefined;

  constructor(featureLevelMax?: number, firstLevel?: number) {
    // Test clients never confirm their replies.
    const settings = { ...DEFAULT_SETTINGS, sessionWindow: 1e6, sessionReplyBytesMax: 1e9 };
    super({ codec: commandCodec, snapshotCodec, settings, partBytesMax: 1, featureLevelMax });
    this.#firstLevel = firstLevel;
  }

  override get featureLevelMin(): number {
    return this.#firstLevel ?? super.featureLevelMin;
  }

  override due(...times: Parameters<Coordinator['due']>) {
    const due = super.due(...times);
    if (this.initialized || this.#firstLevel === undefined) return due;
    const { command } = commandCodec.decode(due[0]);
    return [commandCodec.encode({ command: { ...command, featureLevel: this.#firstLevel } })];
  }

  override apply(index: number, clusterTimeMs: number, payload: Uint8Array) {
    if (this.broken) throw new Error('unknown command');
    this.applied.push({ index, clusterTimeMs, empty: payload.length === 0 });
    return super.apply(index, clusterTimeMs, payload);
  }

  /** Whether the first leader's own commands have been applied. */
  get isSetUp(): boolean {
    return this.state.wallOffsetMs !== 0;
  }

  override needsTime(): boolean {
    return this.wantsTime || super.needsTime();
  }

  override get sizeBytes(): number {
    return this.size ?? super.sizeBytes;
  }

  /** Makes the state diverge, for state check tests. */
  corrupt(): void {
    Object.assign(this.state, { revision: this.revision + 1_000 });
  }

  override snapshot() {
    const snapshot = super.snapshot();
    const release = snapshot.release.bind(snapshot);
    this.frozen += 1;
    snapshot.release = () => {
      this.frozen -= 1;
      snapshot.release = release;
      release();
    };
    return snapshot;
  }
}
