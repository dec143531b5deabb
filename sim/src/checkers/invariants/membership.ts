import type { Configuration } from '@raftd/raft';
import type { ClusterProbe, NodeProbe } from '../../kernel/cluster-probe.js';
import type { ConfigurationAt } from '../../kernel/log-mirror.js';
import type { Stepped } from '../../kernel/events.js';
import { quorumsAlwaysIntersect, voterSetsOf, isJoint } from '../../kernel/quorums.js';
import { type Invariant, InvariantBroken } from './invariant.js';

/**
 * Invariant S20 has three rules (§4.1, §4.3). First, a node uses the last configuration in its log,
 * committed or not, or else the one in its snapshot. Second, a leader proposes one change at a
 * time, and only after it has committed an entry in its own term. Third, only C_new may follow the
 * joint configuration C_old,new.
 */
export function configurationFollowsLog(): Invariant {
  return {
    id: 'S20',
    onStepped: (event, cluster) => {
      const { node, view, log } = event;
      const { configuration } = cluster.node(node).log;
      if (view.configurationIndex !== configuration.index) {
        const fact = `uses the configuration at index ${view.configurationIndex}`;
        throw broken(event, `${fact}, but the latest in its log is at ${configuration.index}`);
      }
      const isCut = log.truncatedFrom !== undefined || log.isReplaced;
      const isNews = isCut || log.appendedFrom <= configuration.index;
      if (!isNews && event.before !== undefined) return;
      if (describe(view.configuration) !== describe(configuration.configuration)) {
        const members = describe(view.configuration);
        throw broken(
          event,
          `uses ${members}, but its log has ${describe(configuration.configuration)}`,
        );
      }
      if (event.before !== undefined) assertInTurn(event, configuration, cluster);
    },
  };
}

/** Checks the second and third rules of S20 when a leader appends a configuration. */
function assertInTurn(event: Stepped, added: ConfigurationAt, cluster: ClusterProbe): void {
  const { before, after } = event;
  const isOwn = before?.role === 'leader' && before.term === after.term;
  if (!isOwn || added.index < event.log.appendedFrom) return;
  const { log } = cluster.node(event.node);
  // A configuration appended during `ready()` depends on the commit index at that moment.
  const { commitIndex } = after;
  const [former = added] = log.configurationsFrom(added.index - 1);
  if (former.index > commitIndex) {
    throw broken(
      event,
      `proposes a change at ${added.index} while the one at ${former.index} is pending`,
    );
  }
  if (log.termAt(commitIndex) !== after.term) {
    throw broken(event, `proposes a change before it has committed in its term ${after.term}`);
  }
  if (isJoint(former.configuration) && !isEndOf(former.configuration, added.configuration)) {
    throw broken(event, `goes from the joint configuration at ${former.index} to an unrelated one`);
  }
}

/** Whether `end` is the C_new that completes the joint configuration. */
function isEndOf(joint: Configuration, end: Configuration): boolean {
  const [, incoming = []] = voterSetsOf(joint);
  const [voters = []] = voterSetsOf(end);
  const isSame = incoming.length === voters.length && incoming.every((id) => voters.includes(id));
  return isSame && !isJoint(end);
}

function describe({ members }: Configuration): string {
  return members.map(({ id, incarnation, role }) => `${id} (${incarnation} ${role})`).join(', ');
}

function broken({ node }: Stepped, fact: string): InvariantBroken {
  return new InvariantBroken('S20', `${node} ${fact}`);
}

/**
 * S21: if two nodes could both be elected, any two quorums of their configurations overlap (§4.1).
 * The check skips a node whose log is missing any committed entry, because that node cannot be
 * elected.
 */
export function quorumsIntersect(): Invariant {
  return {
    id: 'S21',
    onStepped: ({ node, log, before, after }, cluster) => {
      const isSame = log.truncatedFrom === undefined && log.appendedFrom > after.lastIndex;
      if (isSame && before !== undefined) return;
      const own = cluster.node(node);
      for (const other of cluster.nodes) {
        if (isAlike(own, other)) continue;
        if (!own.log.hasAllCommitted || !other.log.hasAllCommitted) continue;
        const [one, another] = [own.log.configuration, other.log.configuration];
        if (quorumsAlwaysIntersect(one.configuration, another.configuration)) continue;
        const places = `at ${one.index} and at ${another.index}`;
        throw new InvariantBroken(
          'S21',
          `${node} and ${other.id} have disjoint quorums in the configurations ${places}`,
        );
      }
    },
  };
}

function isAlike(one: NodeProbe, other: NodeProbe): boolean {
  const { index } = one.log.configuration;
  return (
    index === other.log.configuration.index && one.log.termAt(index) === other.log.termAt(index)
  );
}
