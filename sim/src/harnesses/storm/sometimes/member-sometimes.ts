import type { NodeId } from '@raftd/raft';
import type { Crashed, Stepped } from '../../../kernel/events.js';
import { halvesOf, isJoint, isVoterOf } from '../../../kernel/quorums.js';
import type { StormProbe } from '../cluster.js';
import type { Administered, NodeEnded, StormEvent, StormObserver } from '../events.js';
import type { SometimesTally } from './sometimes.js';

/** Counts membership changes and leadership transfers. */
export class MemberSometimes implements StormObserver {
  readonly wants = ['stepped', 'crashed', 'node-ended', 'emptied', 'administered'] as const;
  readonly #cluster: StormProbe;
  readonly #tally: SometimesTally;
  /** The index of each node's active configuration. */
  readonly #configurations = new Map<NodeId, number>();
  /** For each leader, whether a membership change was in progress at its last step. */
  readonly #changing = new Map<NodeId, boolean>();

  constructor(cluster: StormProbe, tally: SometimesTally) {
    this.#cluster = cluster;
    this.#tally = tally;
    const { members } = cluster.configuration;
    if (members.length === 1) tally.count('single-node cluster');
    if (members.length % 2 === 0) tally.count('cluster of even size');
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'stepped':
        this.#onStepped(event);
        return;
      case 'crashed':
        this.#onCrashed(event);
        return;
      case 'node-ended':
        this.#onEnded(event);
        return;
      case 'emptied':
        this.#configurations.delete(event.node);
        this.#tally.count('node rejoins with an empty disk');
        return;
      case 'administered':
        this.#onAdministered(event);
        return;
      default:
    }
  }

  #onStepped(event: Stepped): void {
    const { node, before, after, view, log } = event;
    if (after.role === 'leader') {
      const isChanging = view.configurationIndex > after.commitIndex || isJoint(view.configuration);
      this.#changing.set(node, isChanging);
    } else this.#changing.delete(node);
    const known = this.#configurations.get(node) ?? 0;
    const { configurationIndex } = view;
    if (configurationIndex !== known) {
      this.#configurations.set(node, configurationIndex);
      const isCut = before !== undefined && log.truncatedFrom !== undefined && !log.isReplaced;
      if (isCut && configurationIndex < known) this.#tally.count('membership change rolled back');
      if (before?.role === 'leader' && configurationIndex > known) this.#onChange(event);
    }
    const hasLeft = before?.role === 'leader' && after.role !== 'leader';
    if (hasLeft && before.term === after.term && !isVoterOf(view.configuration, node)) {
      this.#tally.count('leader removes itself');
    }
  }

  /** Called when a leader appends a new configuration. */
  #onChange({ node, view }: Stepped): void {
    const { log } = this.#cluster.node(node);
    const [former] = log.configurationsFrom(view.configurationIndex - 1);
    if (former === undefined) return;
    const [before = []] = halvesOf(former.configuration);
    const [after = []] = halvesOf(view.configuration);
    const isEnd = isJoint(former.configuration) && !isJoint(view.configuration);
    if (isEnd) {
      this.#tally.count('voter replaced in a joint change');
      const isInherited = log.termAt(former.index) !== view.term;
      if (isInherited) this.#tally.count('joint change finished by another leader');
    }
    const isLearner = (id: NodeId): boolean =>
      former.configuration.members.some((one) => one.id === id && one.role === 'learner');
    const isPromoted = after.some((id) => !before.includes(id) && isLearner(id));
    if (isPromoted || isEnd) this.#tally.count('learner promoted');
  }

  #onCrashed({ node }: Crashed): void {
    if (this.#changing.get(node) === true) {
      this.#tally.count('leader crashes during a membership change');
    }
    this.#changing.delete(node);
  }

  #onEnded({ node, code }: NodeEnded): void {
    if (code === 'REMOVED') this.#tally.count('removed node exits');
    if (code === 'SNAPSHOT_UNUSABLE')
      this.#tally.count('corrupt snapshot detected during a restore');
    if (code !== 'STOPPED') return;
    const { view } = this.#cluster.node(node);
    if (view?.role !== 'leader' && view?.leaderId !== undefined) {
      this.#tally.count('leader transfers leadership on shutdown');
    }
  }

  #onAdministered({ request, outcome }: Administered): void {
    if (request === 'check of states' && outcome === 'done')
      this.#tally.count('replica states compared');
    if (!request.startsWith('transfer')) return;
    if (outcome === 'done') this.#tally.count('leadership transfer completed');
    if (outcome === 'TRANSFER_FAILED') this.#tally.count('leadership transfer failed');
  }
}
