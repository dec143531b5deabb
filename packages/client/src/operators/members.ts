import type {
  ClusterIdentity,
  ConfigurationMember,
  ErrorCode,
  MemberAddress,
  MemberChange,
} from '@raftd/protocol';
import type { AdministrationAnswer, AdministrationRequest, CallOptions } from '../calls/call.js';
import { checkCall } from '../calls/check-call.js';
import { administer } from '../calls/caller.js';
import type { ClientCore } from '../core.js';
import { isAddress, type NodeId } from '../calls/endpoints.js';
import { invalidArgument, RaftdError } from '../errors.js';
import { checkFlag, checkName, checkObject } from '../keys/keys.js';
import { checked, checkOptions } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

/** Who is in the cluster, as its leader knows it. */
export interface MemberList {
  /** The cluster's id. */
  readonly cluster: string;
  /** Who formed it: together with the id, what a node that joins has to remember. */
  readonly founders: ClusterIdentity['members'];
  readonly members: readonly ConfigurationMember[];
  /** False while a change is under way: it may still be undone. */
  readonly settled: boolean;
}

export interface NewMember {
  readonly id: string;
  /** HOST:PORT, where the other nodes and the clients reach it. */
  readonly address: string;
}

export interface JoiningNode extends NewMember {
  /** Of its data directory: the random id that it drew when the directory was new. */
  readonly incarnation: string;
  /** It was a member with another data directory, which is gone for good. */
  readonly rejoin?: boolean | undefined;
}

/**
 * The members of the cluster and their changes, each answered once it is committed. A change that
 * finds another one under way waits for it. One whose answer was lost is asked for again: where the
 * members are as asked by then, that is its success.
 */
export class Members {
  readonly #core: ClientCore;

  constructor(core: ClientCore) {
    this.#core = core;
  }

  /** As the last node that welcomed this client told; asks nobody. */
  get known(): readonly MemberAddress[] {
    return this.#core.endpoints.members;
  }

  list(options: CallOptions = {}): Promise<MemberList> {
    return checked(this.#core, shapes.CALL, options, () =>
      this.#ask({ type: 'member-list' }, options),
    );
  }

  /**
   * Announces a node. It gets the log once it was started with `--join`, and votes as soon as it
   * has caught up.
   */
  async add(member: NewMember, options: CallOptions = {}): Promise<MemberList> {
    checkOptions(this.#core, shapes.CALL, options);
    return this.#change({ type: 'add', ...toMember(member), replaces: undefined }, options);
  }

  /** As `add`, and in the moment in which the new one begins to vote, the old one is removed. */
  async replace(old: string, member: NewMember, options: CallOptions = {}): Promise<MemberList> {
    checkOptions(this.#core, shapes.CALL, options);
    const replaces = checkName('old', old) as NodeId;
    return this.#change({ type: 'add', ...toMember(member), replaces }, options);
  }

  /** QUORUM_AT_RISK where too few of the others answer; `force` does it all the same. */
  async remove(
    id: string,
    options: CallOptions & { readonly force?: boolean | undefined } = {},
  ): Promise<MemberList> {
    checkOptions(this.#core, shapes.REMOVE_MEMBER, options);
    checkCall(options);
    const { force = false } = options;
    checkFlag('force', force);
    return this.#change({ type: 'remove', id: checkName('id', id) as NodeId, force }, options);
  }

  /** Makes a learner a voter now. Those that have caught up become one by themselves. */
  async promote(id: string, options: CallOptions = {}): Promise<MemberList> {
    checkOptions(this.#core, shapes.CALL, options);
    return this.#change({ type: 'promote', id: checkName('id', id) as NodeId }, options);
  }

  /** What a node that starts asks for itself: `raftd --join`. */
  async join(node: JoiningNode, options: CallOptions = {}): Promise<MemberList> {
    checkOptions(this.#core, shapes.CALL, options);
    checkObject('member', node);
    const { rejoin = false } = node;
    checkFlag('rejoin', rejoin);
    const incarnation = checkName('incarnation', node.incarnation);
    return this.#change({ type: 'join', ...toMember(node), incarnation, rejoin }, options);
  }

  async #change(change: MemberChange, options: CallOptions): Promise<MemberList> {
    try {
      return await this.#ask({ type: 'member-change', change }, options);
    } catch (error) {
      // Perhaps it is refused only because an earlier copy of this very request has done it.
      const isRepeated = error instanceof RaftdError && error.attempts.length > 0;
      if (!isRepeated || !ECHOES.has(error.code)) throw error;
      const list = await this.#ask({ type: 'member-list' }, options);
      if (!isAsAsked(list, change)) throw error;
      return list;
    }
  }

  async #ask(request: AdministrationRequest, options: CallOptions): Promise<MemberList> {
    const answer = await administer(this.#core.requests, 'members', request, options);
    return toList(answer);
  }
}

const ECHOES: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['MEMBER_EXISTS', 'MEMBER_UNKNOWN']);

type Answer = Extract<AdministrationAnswer, { readonly type: 'members' }>;

function toList({ cluster, configuration, committed }: Answer): MemberList {
  const { clusterId, members: founders } = cluster;
  return { cluster: clusterId, founders, members: configuration.members, settled: committed };
}

function isAsAsked({ members }: MemberList, change: MemberChange): boolean {
  const member = members.find(({ id }) => id === change.id);
  switch (change.type) {
    case 'add': {
      // Whom it replaces is forgotten once he is gone.
      const isReplacing = member?.replaces === change.replaces;
      const hasReplaced = !members.some(({ id }) => id === change.replaces);
      return member?.address === change.address && (isReplacing || hasReplaced);
    }
    case 'remove':
      return member === undefined;
    case 'join':
      return member?.incarnation === change.incarnation;
    case 'promote':
      return member?.role === 'voter';
  }
}

function toMember(member: NewMember): { readonly id: NodeId; readonly address: string } {
  checkObject('member', member);
  const { id, address } = member;
  if (typeof address !== 'string' || !isAddress(address)) {
    throw invalidArgument('address', `is not HOST:PORT: '${String(address)}'`);
  }
  return { id: checkName('id', id) as NodeId, address };
}
