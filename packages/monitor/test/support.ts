import { Coordinator } from '@raftd/coordinator';
import { commandCodec, snapshotCodec } from '@raftd/protocol';
import { CoordinatorObserver } from '../src/metrics/coordinator-observer.js';
import { Instruments } from '../src/metrics/instruments.js';
import { RaftObserver } from '../src/metrics/raft-observer.js';

const WALL_MS = Date.UTC(2026, 0, 1);

/** Creates a state machine with an observer that records metrics, for a test to drive directly. */
export function observed() {
  const recorded = new Instruments();
  const commands = new CoordinatorObserver(recorded);
  const machine = new Coordinator({ codec: commandCodec, snapshotCodec, observer: commands });
  let nowMs = 0;
  let sequence = 0;
  const apply = (payload) => machine.apply(machine.appliedIndex + 1, nowMs, payload).result;
  const advance = (ms: number): void => {
    nowMs += ms;
    for (const payload of machine.due(nowMs, WALL_MS + nowMs)) apply(payload);
  };
  const run = (command, { isRetry = false } = {}) => {
    if (!isRetry) sequence += 1;
    const stamp = { session: 's', openedAtMs: 0, sequence, mark: sequence };
    return apply(commandCodec.encode({ stamp, command }));
  };
  const campaign = (election: string, candidate: string, options = {}): string => {
    const lease = `lease-${sequence}`;
    run({ type: 'lease-grant', lease, ttlMs: 60_000, ...options });
    const plain = { metadata: new Uint8Array(), shared: false, priority: 0 };
    run({ type: 'campaign', election, candidate, lease, campaignId: lease, ...plain });
    return lease;
  };
  const metric = async (name: string): Promise<number> => {
    const text = await recorded.registry.metrics();
    return Number(new RegExp(`^raftd_${name} (.+)`, 'm').exec(text)?.[1]);
  };
  advance(0);
  const query = {
    state: machine.state,
    unloggedMs: 0,
    viewer: { may: () => true },
    search: '',
    from: '',
  };
  const consensus = new RaftObserver(recorded);
  return { machine, commands, recorded, consensus, query, apply, advance, run, campaign, metric };
}
