import { type ErrorBody, errorBody, type PeerHello } from '@raftd/protocol';
import {
  Bootstrap,
  type BootstrapOutcome,
  type ClusterIdentity,
  LOG_ORIGIN,
  type LogPosition,
  type NodeId,
} from '@raftd/raft';
import { NodeFault } from './faults.js';
import type { ServerOptions } from './options.js';
import { type HelloRules, refuseHello, refuseUnlisted } from './peer-hellos.js';
import type { Ports } from './ports.js';

type Superseded = NonNullable<ServerOptions['superseded']>[number];

/** What a member of a cluster knows better than its command line. */
export interface KnownMembers {
  readonly configuredAt: LogPosition;
  /** Why this peer is not let in; undefined: it is. */
  refuse(hello: PeerHello): ErrorBody | undefined;
}

export interface BootstrapHandlers {
  /** The identity is durable: from here on this node takes part. Once. */
  readonly onMember: (identity: ClusterIdentity) => void;
  /** From within `onMember` on. */
  readonly members: () => KnownMembers | undefined;
}

/**
 * Who this node is, told and asked in every peer handshake. On a new data directory it drives the
 * bootstrap: it answers with its incarnation but runs no Raft, until the identity that was formed
 * or adopted is durable. Afterwards it lets in members of its own cluster only.
 */
export class BootstrapPhase {
  readonly #options: ServerOptions;
  readonly #ports: Ports;
  readonly #rules: HelloRules;
  readonly #handlers: BootstrapHandlers;
  readonly #bootstrap: Bootstrap;
  /** Durable; undefined until then. */
  #identity: ClusterIdentity | undefined;
  #saving = false;
  #stopped = false;
  readonly #startedAtMs: number;
  #saidThatTwoServe = false;
  /** Listed peers whose last hello named another cluster than ours. */
  readonly #foreign = new Set<NodeId>();

  constructor(options: ServerOptions, ports: Ports, handlers: BootstrapHandlers) {
    const { id, incarnation, clusterName } = options;
    const members = options.members.map((member) => member.id);
    this.#options = options;
    this.#ports = ports;
    this.#handlers = handlers;
    this.#identity = options.identity;
    this.#startedAtMs = ports.clock.wallMs();
    this.#rules = { id, clusterName, members };
    this.#bootstrap = new Bootstrap({
      self: { id, incarnation },
      listed: members,
      hash: options.hash,
    });
  }

  /** A member starts its replica at once; a single node on a new disk forms its cluster. */
  start(): void {
    if (this.#identity !== undefined) {
      this.#handlers.onMember(this.#identity);
      return;
    }
    const peers = this.#rules.members.filter((id) => id !== this.#rules.id);
    if (peers.length > 0) {
      this.#ports.log.info(
        { peers },
        `listening; waiting for ${peers.join(', ')} to form the cluster`,
      );
    }
    this.#follow(this.#bootstrap.outcome);
  }

  stop(): void {
    this.#stopped = true;
  }

  hello(to: NodeId, lane: PeerHello['lane']): PeerHello {
    const { id, incarnation, clusterName, featureLevel, members, address } = this.#options;
    return {
      type: 'peer-hello',
      clusterName,
      from: { id, incarnation },
      to,
      cluster: this.#identity,
      lane,
      featureLevel,
      configuredAt: this.#handlers.members()?.configuredAt ?? LOG_ORIGIN,
      address: members.find((member) => member.id === id)?.address ?? address,
      clientAddress: address,
      stateQuotaBytes: this.#options.limits.stateQuotaBytes,
    };
  }

  onHello(hello: PeerHello): ErrorBody | undefined {
    const refusal = refuseHello(hello, this.#rules);
    if (refusal !== undefined) return refusal;
    const members = this.#handlers.members();
    if (members !== undefined) return this.#onHelloAsMember(hello, members);
    const unlisted = refuseUnlisted(hello, this.#rules);
    if (unlisted !== undefined) return unlisted;
    const outcome = this.#bootstrap.hear({ member: hello.from, cluster: hello.cluster });
    this.#follow(outcome);
    if (outcome.type !== 'refused') return undefined;
    return errorBody('WRONG_NODE', outcome.reason, { id: this.#options.id });
  }

  /**
   * A listed peer does not let this node in. Its members dial each other only: where they have
   * formed a cluster without this one, or removed it since, nobody else would ever tell.
   */
  onRefused(error: ErrorBody): void {
    if (this.#stopped) return;
    if (this.#identity !== undefined) {
      this.#onRefusedAsMember(error, this.#identity);
      return;
    }
    if (error.code !== 'REMOVED' || this.#saving) return;
    const help = 'correct --peers, or let this node join it by starting it with --join instead';
    this.#refuse(`${error.message}: ${help}`);
  }

  /**
   * Only the survivor of this very cluster can know that an operator gave it up. Who is started
   * after that would make a second cluster, in which the same elections have other leaders. Who has
   * run since before was there all the time, and it is the survivor that was merely cut off: what a
   * quorum serves does not end over that mistake.
   */
  #onRefusedAsMember({ code, message, details }: ErrorBody, { clusterId }: ClusterIdentity): void {
    if (code !== 'WRONG_CLUSTER' || details['superseded'] !== clusterId) return;
    if (Number(details['supersededAtMs']) <= this.#startedAtMs) return this.#refuse(message);
    if (this.#saidThatTwoServe) return;
    this.#saidThatTwoServe = true;
    this.#ports.log.error({}, `two clusters serve: ${message}; or stop that node, and give it up`);
  }

  #follow(outcome: BootstrapOutcome): void {
    if (this.#stopped) return;
    if (outcome.type === 'refused') this.#refuse(outcome.reason);
    else if (outcome.type === 'formed') this.#save(outcome.identity);
    else if (outcome.type === 'adopted') this.#adopt(outcome.identity);
  }

  /** Formed by others with other --peers than ours: we would not even dial all its members. */
  #adopt(identity: ClusterIdentity): void {
    const formed = identity.members.map((member) => member.id);
    const { members: listed } = this.#rules;
    if (formed.length === listed.length && formed.every((id) => listed.includes(id))) {
      this.#save(identity);
      return;
    }
    this.#refuse(
      `the cluster was formed by ${formed.join(', ')}, but --peers names ${listed.join(', ')}: ` +
        'give all nodes the same --peers',
    );
  }

  #save(identity: ClusterIdentity): void {
    if (this.#saving) return;
    this.#saving = true;
    this.#ports.storage.saveIdentity(identity, (error) => {
      if (this.#stopped) return;
      if (error !== undefined) {
        const message = `the cluster identity could not be stored: ${error.message}`;
        this.#ports.fatal(new NodeFault('STORAGE_FAILED', message, error));
        return;
      }
      this.#identity = identity;
      this.#handlers.onMember(identity);
    });
  }

  /**
   * One stray peer of another cluster is refused and no more. Where a majority of those listed
   * belong to another one, it is this node that is misplaced: its data directory is of another
   * cluster than its peers form.
   */
  #onHelloAsMember(hello: PeerHello, members: KnownMembers): ErrorBody | undefined {
    const theirs = hello.cluster?.clusterId;
    const over = this.#options.superseded?.find(({ clusterId }) => clusterId === theirs);
    if (over !== undefined) return this.#sayIsOver(over, hello.from.id);
    const refusal = members.refuse(hello);
    if (refusal?.code !== 'WRONG_CLUSTER') {
      this.#foreign.delete(hello.from.id);
      return refusal;
    }
    if (this.#rules.members.includes(hello.from.id)) this.#foreign.add(hello.from.id);
    if (this.#foreign.size * 2 > this.#rules.members.length && !this.#stopped) {
      const others = [...this.#foreign].join(', ');
      const own = this.#identity?.clusterId;
      this.#refuse(
        `${others} are of another cluster than this data directory (${own}): ` +
          'start this node on the directory it had in their cluster, or correct --peers',
      );
    }
    return refusal;
  }

  #sayIsOver({ clusterId: superseded, atMs }: Superseded, peer: NodeId): ErrorBody {
    const clusterId = this.#identity?.clusterId ?? '';
    const message =
      `cluster ${superseded} was given up with --force-new-cluster, and ${this.#options.id} went ` +
      `on as cluster ${clusterId}: start ${peer} with --rejoin, and it joins that`;
    return errorBody('WRONG_CLUSTER', message, { clusterId, superseded, supersededAtMs: atMs });
  }

  #refuse(reason: string): void {
    this.#stopped = true;
    this.#ports.fatal(new NodeFault('WRONG_IDENTITY', reason));
  }
}
