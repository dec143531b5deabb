import type {
  ClusterIdentity,
  ConfigurationMember,
  ErrorCode,
  MemberAddress,
  MemberChange,
} from '@raftd/protocol';
import { checkArgumentCount } from '../arguments/count.js';
import { checkFields, checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkFlag, checkName, checkObject, checkText } from '../arguments/values.js';
import type { AdministrationRequest } from '../calls/call-body.js';
import type { AdministrationAnswer, CallOptions } from '../calls/call.js';
import { administer } from '../calls/typed-calls.js';
import { isAddress, type NodeId } from '../calls/endpoints.js';
import type { OperatorContext } from '../core/contexts.js';
import { invalidArgument, RaftdError } from '../base/errors.js';

/** The cluster's membership according to its leader. */
export interface MemberList {
  /** The cluster id. */
  readonly cluster: string;
  /** The initial members. With the cluster id, they form the identity that a new node stores. */
  readonly founders: ClusterIdentity['members'];
  readonly members: readonly ConfigurationMember[];
  /** False while a change is uncommitted and may still be rolled back. */
  readonly settled: boolean;
}

export interface NewMember {
  readonly id: string;
  /** HOST:PORT, where the other nodes and the clients reach it. */
  readonly address: string;
}

export interface JoiningNode extends NewMember {
  /** The random id of the node's data directory. */
  readonly incarnation: string;
  /** True if the node was a member before and has discarded its old data directory. */
  readonly rejoin?: boolean | undefined;
}

/** Lists and changes members. Each change waits for earlier ones and resolves once committed. */
export class Members {
  readonly #core: OperatorContext;

  constructor(core: OperatorContext) {
    this.#core = core;
  }

  /** The cached member list. Makes no request. */
  get known(): readonly MemberAddress[] {
    return this.#core.endpoints.members;
  }

  /** Asks the cluster for its members. */
  async list(options: CallOptions = {}): Promise<MemberList> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CALL, options);
    return this.#ask({ type: 'member-list' }, options);
  }

  /** Adds a node, which must then start with `--join`. It becomes a voter once it has caught up. */
  async add(member: NewMember, options: CallOptions = {}): Promise<MemberList> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.CALL, options);
    checkFields(shapes.NEW_MEMBER, member);
    return this.#change({ type: 'add', ...toMember(member), replaces: undefined }, options);
  }

  /** Like `add`, but also removes the old member when the new one becomes a voter. */
  async replace(old: string, member: NewMember, options: CallOptions = {}): Promise<MemberList> {
    checkArgumentCount(arguments, 3);
    checkOptions(shapes.CALL, options);
    checkFields(shapes.NEW_MEMBER, member);
    const replaces = checkName('old', old) as NodeId;
    return this.#change({ type: 'add', ...toMember(member), replaces }, options);
  }

  /**
   * Removes a member. Fails with QUORUM_AT_RISK if too few other members are reachable, unless
   * `force` is set.
   */
  async remove(
    id: string,
    options: CallOptions & { readonly force?: boolean | undefined } = {},
  ): Promise<MemberList> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.REMOVE_MEMBER, options);
    const { force = false } = options;
    return this.#change({ type: 'remove', id: checkName('id', id) as NodeId, force }, options);
  }

  /** Promotes a caught-up learner to voter. This normally happens automatically. */
  async promote(id: string, options: CallOptions = {}): Promise<MemberList> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.CALL, options);
    return this.#change({ type: 'promote', id: checkName('id', id) as NodeId }, options);
  }

  /** Asks the cluster to admit a node that is starting. `raftd --join` calls this. */
  async join(node: JoiningNode, options: CallOptions = {}): Promise<MemberList> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.CALL, options);
    checkObject('member', node);
    checkFields(shapes.JOINING_NODE, node);
    const { rejoin = false } = node;
    checkFlag('rejoin', rejoin);
    const incarnation = checkName('incarnation', node.incarnation);
    return this.#change({ type: 'join', ...toMember(node), incarnation, rejoin }, options);
  }

  async #change(change: MemberChange, options: CallOptions): Promise<MemberList> {
    try {
      return await this.#ask({ type: 'member-change', change }, options);
    } catch (error) {
      // An earlier attempt whose reply was lost may already have made this change.
      const isRepeated = error instanceof RaftdError && error.attempts.length > 0;
      if (!isRepeated || !ALREADY_APPLIED.has(error.code)) throw error;
      const list = await this.#ask({ type: 'member-list' }, options);
      if (!matchesRequest(list, change)) throw error;
      return list;
    }
  }

  async #ask(request: AdministrationRequest, options: CallOptions): Promise<MemberList> {
    const answer = await administer(this.#core.requests, 'members', request, options);
    return toList(answer);
  }
}

const ALREADY_APPLIED: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'MEMBER_EXISTS',
  'MEMBER_UNKNOWN',
]);

type Answer = Extract<AdministrationAnswer, { readonly type: 'members' }>;

function toList({ cluster, configuration, committed }: Answer): MemberList {
  const { clusterId, members: founders } = cluster;
  return { cluster: clusterId, founders, members: configuration.members, settled: committed };
}

function matchesRequest({ members }: MemberList, change: MemberChange): boolean {
  const member = members.find(({ id }) => id === change.id);
  switch (change.type) {
    case 'add': {
      // If the request replaces a member, the replacement may be in progress or finished. Check
      // both, because the new member's `replaces` field is cleared once the old member has been
      // removed.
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

const ADDRESS_CHARS_MAX = 512;

function toMember(member: NewMember): { readonly id: NodeId; readonly address: string } {
  checkObject('member', member);
  const { id, address } = member;
  if (typeof address !== 'string' || !isAddress(address)) {
    throw invalidArgument('address', `must be HOST:PORT, not '${String(address)}'`);
  }
  checkText('address', address, ADDRESS_CHARS_MAX);
  return { id: checkName('id', id) as NodeId, address };
}
