import {
  type ByteString,
  type Changes,
  Coordinator,
  DEFAULT_SETTINGS,
  type EtcdTxn,
  FEATURE_LEVEL,
  type FencingToken,
  type LoggedCommand,
  type SessionId,
} from '@raftd/coordinator';
import { commandCodec, snapshotCodec } from '@raftd/protocol';
import { isSameContent } from '../../src/checkers/history/same-content.js';
import { InvariantBroken } from '../../src/checkers/invariants/invariant.js';
import {
  injectFault,
  MachineCluster,
  type MachineClusterOptions,
  recover,
  randomMachine,
} from '../../src/harnesses/machines/machine-cluster.js';
import type { MachineEntry } from '../../src/harnesses/machines/machine-rules.js';
import { Rng } from '../../src/kernel/random.js';
import { EtcdModel } from './etcd-model.js';
import { FUZZED_LEASES, FuzzEtcd } from '../../src/harnesses/machines/fuzz-etcd.js';

const SETTINGS = {
  ...DEFAULT_SETTINGS,
  keysPerEntryMax: 4,
  keysPerLeaseMax: 2,
  txnReplyBytesMax: 400,
};

/** The first feature level with the commands of the etcd API. Stored logs have such entries. */
const LEVEL_BEFORE = 6;

/** The number of past revisions that a node can read. */
const HISTORY = 6;

/**
 * Runs the gateway's commands with duplicates, crashes, partitions and a feature level upgrade, and
 * compares results with a model. Throws at the first violation. Returns the kinds of outcomes seen.
 */
export function runEtcd(
  seed: number,
  steps: number,
  options: Partial<MachineClusterOptions> = {},
): ReadonlySet<string> {
  const rng = new Rng(seed, 'etcd');
  const cluster = new MachineCluster({ profile: { seed }, settings: SETTINGS, ...options });
  const checker = new EtcdChecker();
  const sent: LoggedCommand[] = [];
  cluster.advanceUntilLeader();
  const initial = { settings: SETTINGS, featureLevel: LEVEL_BEFORE, tokenBase: 0n as FencingToken };
  cluster.propose({ stamp: undefined, command: { type: 'initialize', ...initial } });
  cluster.world.advance(100);
  for (let step = 1; step <= steps; step += 1) {
    const machine = randomMachine(rng, cluster);
    const fuzz = new FuzzEtcd(rng, machine.revision);
    checker.checkEntries(cluster.outcomes);
    checker.checkQueries(machine, fuzz.txn(2));
    if (rng.percent(10)) checkSnapshot(machine);
    if (step > steps / 10 && machine.featureLevel === LEVEL_BEFORE) {
      cluster.propose({
        stamp: undefined,
        command: { type: 'raise-feature-level', level: FEATURE_LEVEL },
      });
    }
    const stamp = {
      session: 's' as SessionId,
      openedAtMs: 0,
      sequence: step,
      mark: Math.max(1, step - 4),
    };
    const logged = { stamp, command: fuzz.command() };
    expectSame('a decoded command', commandCodec.decode(commandCodec.encode(logged)), logged);
    sent.push(logged);
    cluster.propose(logged, 5);
    if (rng.percent(10)) cluster.propose(rng.pick(sent.slice(-4)));
    if (rng.percent(10)) cluster.proposeDue(20, 0);
    if (rng.percent(1)) injectFault(rng, cluster);
    if (rng.percent(4)) recover(cluster);
    cluster.world.advance(rng.skewed(0, 12));
  }
  return checker.seen;
}

class EtcdChecker {
  readonly seen = new Set<string>();
  readonly #model = new EtcdModel();
  readonly #changes: Changes[] = [];
  readonly #applied = new Set<number>();
  #checked = 0;

  checkEntries(entries: readonly MachineEntry[]): void {
    for (const entry of entries.slice(this.#checked)) this.#checkEntry(entry);
    this.#checked = entries.length;
  }

  #checkEntry({ index, logged, result, changes }: MachineEntry): void {
    const before = this.#changes.at(-1)?.revision ?? 0;
    if (changes !== undefined) {
      this.#changes.push(changes);
      this.#model.apply(changes);
    }
    if (logged?.stamp === undefined || this.#applied.has(logged.stamp.sequence)) return;
    this.#applied.add(logged.stamp.sequence);
    const { command } = logged;
    if (!/^etcd-|^lease-release/.test(command.type)) return;
    const outcome = result.type === 'refused' ? result.refusal.code : 'ok';
    this.seen.add(`${command.type} ${outcome}`);
    if (command.type !== 'etcd-txn' || outcome !== 'ok') return;
    const keys = this.#model.keysAt(before + 1);
    expectSame(`entry ${index}`, { result, keys }, this.#model.run(command.txn, before));
  }

  checkQueries(machine: Coordinator, txn: EtcdTxn): void {
    const { revision } = machine;
    const changesAfter = (after: number): Changes[] | undefined =>
      after < revision - HISTORY
        ? undefined
        : this.#changes.filter((each) => each.revision > after && each.revision <= revision);
    const result = machine.query({ type: 'etcd-read', txn }, { changesAfter });
    if (result.type === 'etcd-result') {
      const expected = this.#model.run(txn, revision).result;
      const outputs = expected.outputs.map((output, at) => {
        const actual = result.outputs[at];
        if (actual?.truncated !== 'size') return output;
        this.seen.add('etcd-read paged');
        return {
          ...output,
          truncated: 'size',
          records: output.records.slice(0, actual.records.length),
        };
      });
      expectSame(`a read at revision ${revision}`, result, { ...expected, outputs });
    }
    this.seen.add(`etcd-read ${result.type === 'refused' ? result.refusal.code : 'ok'}`);
    const after = '' as ByteString;
    const page = (names: readonly string[]): object => ({
      type: 'etcd-names',
      revision,
      names,
      more: false,
    });
    const granted = FUZZED_LEASES.filter((lease) => {
      const keys = this.#model.keysAt(revision).filter((record) => record.lease === lease);
      expectSame(
        `the keys of ${lease}`,
        machine.query({ type: 'etcd-lease-keys', lease, after }),
        page(keys.map(({ key }) => key)),
      );
      const shown = machine.query({ type: 'lease-show', lease });
      return lease.startsWith('etcd:') && shown.type === 'lease-show' && shown.lease !== undefined;
    });
    expectSame('the lease list', machine.query({ type: 'etcd-leases', after }), page(granted));
  }
}

function checkSnapshot(machine: Coordinator): void {
  const copy = new Coordinator({ codec: commandCodec, snapshotCodec });
  const snapshot = machine.snapshot();
  const restore = copy.beginRestore();
  for (let part = snapshot.next(); part !== undefined; part = snapshot.next()) restore.add(part);
  restore.finish();
  const view = (each: Coordinator): unknown => [
    each.stateHash(),
    each.lastChanges?.revision,
    each.query({ type: 'etcd-status', progress: false }),
  ];
  expectSame('a restored snapshot', view(copy), view(machine));
}

function expectSame(what: string, actual: unknown, expected: unknown): void {
  if (isSameContent(actual, expected)) return;
  throw new InvariantBroken(
    'C1',
    `${what} is ${JSON.stringify(actual)}, not ${JSON.stringify(expected)}`,
  );
}
