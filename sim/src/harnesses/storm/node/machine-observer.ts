import type { CommandObserver, Coordinator } from '@raftd/coordinator';
import { type CommandResult, decodeCommand, type LeaseId } from '@raftd/protocol';
import type { LogIndex, NodeId } from '@raftd/raft';
import type { CoreView } from '../../../kernel/core-view.js';
import type { StormEvent } from '../events.js';
import { checksum } from './snapshot-files.js';

/**
 * The number of entries between calls to `checkInvariants`, which is slow because it reads the
 * whole state.
 */
const CHECK_EVERY = 64;

interface ObservedNode {
  readonly node: NodeId;
  readonly machine: Coordinator;
  /** The node's Raft state, for looking up entries. */
  readonly view: CoreView | undefined;
}

/** Reports each entry that the node's state machine applies, and each state that it restores. */
export function machineObserver(
  observed: ObservedNode,
  observe: (event: StormEvent) => void,
): CommandObserver {
  const { node } = observed;
  return {
    // Report the arguments that the server actually passed, so that wrong ones are detected.
    beforeEntry: (index, clusterTimeMs, payload) => {
      const logged = observed.view?.entryAt(index as LogIndex);
      if (logged === undefined)
        throw new Error(`${node} applies ${index}, which is not in its log`);
      const isAsLogged =
        logged.index === index &&
        logged.clusterTimeMs === clusterTimeMs &&
        logged.payload === payload;
      const entry = isAsLogged
        ? logged
        : { ...logged, index: index as LogIndex, clusterTimeMs, payload };
      observe({ type: 'applied', node, entry });
    },
    afterEntry: (index, clusterTimeMs, payload, { result, changes }) => {
      const { machine } = observed;
      if (index % CHECK_EVERY === 0) machine.checkInvariants();
      const gone = leasesGone(machine, payload, result);
      observe({
        type: 'machine-applied',
        node,
        index,
        clusterTimeMs,
        payload,
        result,
        changes,
        leasesGone: gone,
      });
    },
    afterRestore: () => {
      observed.machine.checkInvariants();
      const state = observed.machine.snapshot();
      let sum = 0;
      for (let part = state.next(); part !== undefined; part = state.next()) {
        sum = checksum(part, sum);
      }
      observe({ type: 'state-seen', node, index: state.index, checksum: sum });
    },
  };
}

const NONE: readonly LeaseId[] = [];

/**
 * Returns the leases that an expiry or a release named and that no longer exist. This needs a
 * query, because the end of an unused lease produces no change event.
 */
export function leasesGone(
  machine: Pick<Coordinator, 'query'>,
  payload: Uint8Array,
  result: CommandResult,
): readonly LeaseId[] {
  if ((result.type !== 'done' && result.type !== 'withdraw') || payload.length === 0) return NONE;
  const decoded = decodeCommand(payload);
  if (decoded.ok && decoded.value.command.type === 'release') {
    const { lease } = decoded.value.command;
    return isThere(machine, lease) ? NONE : [lease];
  }
  if (!decoded.ok || decoded.value.command.type !== 'expire-leases') return NONE;
  return decoded.value.command.leases
    .map(({ lease }) => lease)
    .filter((lease) => !isThere(machine, lease));
}

function isThere(machine: Pick<Coordinator, 'query'>, lease: LeaseId): boolean {
  const shown = machine.query({ type: 'lease-show', lease });
  return shown.type === 'lease-show' && shown.lease !== undefined;
}
