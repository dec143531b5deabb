import { type Coordinator, previewAuth } from '@raftd/coordinator';
import { type AuthTable, decodeCommand } from '@raftd/protocol';
import type { Entry } from '@raftd/raft';
import type { Server } from '@raftd/server';
import type { EnteredCluster } from '../cluster/enter-cluster.js';
import { changesAuth } from '../host/storage.js';

/**
 * The newest users and roles that a node has, including changes in its log that are not applied
 * yet. Those changes are included because a restarted node cannot apply them until the cluster has
 * a leader.
 */
export class StoredAuth {
  readonly #server: Pick<Server, 'hasState'>;
  readonly #machine: Coordinator;
  /**
   * The log index that the node must apply before its users and roles can be used. It no longer
   * matters once the node has caught up with the leader.
   */
  #knownFrom: number;
  /** The entries of the stored log that change the authentication state. */
  #changes: readonly Entry[];
  /** The authentication state as it will be once `#changes` have been applied. */
  #preview: AuthTable | undefined;

  constructor(
    server: Pick<Server, 'hasState'>,
    machine: Coordinator,
    { loaded, joined }: EnteredCluster,
  ) {
    this.#server = server;
    this.#machine = machine;
    const snapshotIndex = loaded.start?.snapshot.index ?? 0;
    this.#knownFrom = joined.length > 0 ? Number.POSITIVE_INFINITY : snapshotIndex;
    this.#changes = (loaded.unloaded?.selected ?? loaded.entries).filter(changesAuth);
  }

  /**
   * The users and roles. Undefined while the node is loading its snapshot, or while a node that has
   * just joined is catching up.
   */
  get auth(): AuthTable | undefined {
    const { appliedIndex, auth, wallOffsetMs } = this.#machine.state;
    if (this.#server.hasState()) {
      this.#knownFrom = 0;
      this.#changes = [];
      return auth;
    }
    if (appliedIndex < this.#knownFrom) return undefined;
    if (appliedIndex >= (this.#changes.at(-1)?.index ?? 0)) return auth;
    this.#preview ??= this.#changes
      .filter(({ index }) => index > appliedIndex)
      .reduce(after, { auth, wallOffsetMs }).auth;
    return this.#preview;
  }
}

interface Preview {
  readonly auth: AuthTable;
  readonly wallOffsetMs: number;
}

function after(before: Preview, { payload, clusterTimeMs }: Entry): Preview {
  const { auth, wallOffsetMs } = before;
  const decoded = decodeCommand(payload);
  if (!decoded.ok) return before;
  const logged = decoded.value;
  if (logged.command.type === 'set-wall-offset')
    return { auth, wallOffsetMs: logged.command.wallOffsetMs };
  if (logged.stamp === undefined) return before;
  const { command, principal } = logged;
  const isAllowed = !auth.record.enabled || auth.rightsOf(principal)?.isAdmin === true;
  if (command.type !== 'auth-change' || !isAllowed) return before;
  const wallMs = clusterTimeMs + wallOffsetMs;
  return { auth: previewAuth(auth, principal?.user, command, wallMs), wallOffsetMs };
}
