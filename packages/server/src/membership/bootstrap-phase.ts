import { errorBody, type ErrorBody, type PeerHello } from '@raftd/protocol';
import {
  Bootstrap,
  type BootstrapOutcome,
  type ClusterIdentity,
  LOG_ORIGIN,
  type LogPosition,
  type NodeId,
} from '@raftd/raft';
import { NodeFault } from '../faults.js';
import type { ServerOptions } from '../options.js';
import type { Ports } from '../ports.js';
import { type HelloRules, refuseHello, refuseUnlisted } from './peer-hellos.js';

const EMPTY_ADVICE =
  'If the other nodes were restored from a backup, run raftctl snapshot restore on this node ' +
  'too. --rejoin needs a leader: if most nodes have lost their data, ' +
  'see docs/operations/recovery.md';

/** The membership from the log, which takes precedence over `--peers`. */
export interface KnownMembers {
  /** The log position of the latest configuration. */
  readonly configuredAt: LogPosition;
  /** Returns an error if the peer must not connect. */
  refuse(hello: PeerHello): ErrorBody | undefined;
}

export interface BootstrapHandlers {
  /** Called once, when the cluster identity is durable and Raft can start. */
  readonly onMember: (identity: ClusterIdentity) => void;
  /** Returns undefined until `onMember` is called. */
  readonly members: () => KnownMembers | undefined;
}

/**
 * Handles peer handshakes. With a new data directory it runs the bootstrap, and Raft does not start
 * until the cluster identity is durable. After that it admits only members of its cluster.
 */
export class BootstrapPhase {
  readonly #options: ServerOptions;
  readonly #ports: Ports;
  readonly #rules: HelloRules;
  readonly #handlers: BootstrapHandlers;
  readonly #bootstrap: Bootstrap;
  /** Set once the identity is durable. */
  #identity: ClusterIdentity | undefined;
  #saving = false;
  #stopped = false;

  constructor(options: ServerOptions, ports: Ports, handlers: BootstrapHandlers) {
    const { id, incarnation, clusterName } = options;
    const members = options.members.map((member) => member.id);
    this.#options = options;
    this.#ports = ports;
    this.#handlers = handlers;
    this.#identity = options.identity;
    this.#rules = { id, clusterName, members };
    this.#bootstrap = new Bootstrap({
      self: { id, incarnation },
      listed: members,
      hash: options.hash,
    });
  }

  /**
   * Calls `onMember` immediately if this node is already a member. Otherwise begins the bootstrap.
   */
  start(): void {
    if (this.#identity !== undefined) {
      this.#handlers.onMember(this.#identity);
      return;
    }
    const peers = this.#rules.members.filter((id) => id !== this.#rules.id);
    if (peers.length > 0) {
      this.#ports.log.info(
        { event: 'waiting_for_peers', peers },
        `listening; waiting for ${peers.join(', ')} to form the cluster`,
      );
    }
    this.#follow(this.#bootstrap.outcome);
  }

  stop(): void {
    this.#stopped = true;
  }

  /** Builds the handshake that this node sends to the peer `to`. */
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

  /** Handles a peer's handshake. Returns an error if the peer must not connect. */
  onHello(hello: PeerHello): ErrorBody | undefined {
    const refusal = refuseHello(hello, this.#rules);
    if (refusal !== undefined) return refusal;
    const members = this.#handlers.members();
    if (members !== undefined) return members.refuse(hello);
    const unlisted = refuseUnlisted(hello, this.#rules);
    if (unlisted !== undefined) return unlisted;
    const outcome = this.#bootstrap.hear({ member: hello.from, cluster: hello.cluster });
    this.#follow(outcome);
    if (outcome.type !== 'refused') return undefined;
    return errorBody('WRONG_NODE', outcome.reason, { id: this.#options.id });
  }

  /**
   * Handles a peer's rejection of this node's handshake. Members never connect to a non-member, so
   * this is how a new node learns that the cluster formed without it or has removed it.
   */
  onRefused(error: ErrorBody): void {
    if (this.#stopped || this.#identity !== undefined) return;
    if (error.code !== 'REMOVED' || this.#saving) return;
    const help = 'correct --peers, use --join to add this node, or --rejoin after a restore';
    this.#refuse(`${error.message}: ${help}. ${EMPTY_ADVICE}`);
  }

  /** Acts on the outcome of the bootstrap: refuses to start, or saves or adopts an identity. */
  #follow(outcome: BootstrapOutcome): void {
    if (this.#stopped) return;
    if (outcome.type === 'refused') this.#refuse(`${outcome.reason}. ${EMPTY_ADVICE}`);
    else if (outcome.type === 'formed') this.#save(outcome.identity);
    else if (outcome.type === 'adopted') this.#adopt(outcome.identity);
  }

  /**
   * Stores the identity of an existing cluster. Exits if that cluster was formed with a different
   * `--peers` list, because this node would not connect to all its members.
   */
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

  #refuse(reason: string): void {
    this.#stopped = true;
    this.#ports.fatal(new NodeFault('WRONG_IDENTITY', reason));
  }
}
