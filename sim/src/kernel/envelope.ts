import {
  isLater,
  type LogPosition,
  type Message,
  type NodeId,
  NO_TERM,
  type Term,
} from '@raftd/raft';
import type { RaftNode } from './node.js';

/** What a node says of itself when a connection is made. */
interface Hello {
  readonly id: NodeId;
  readonly incarnation: string;
  /** Where the configuration stands that it knows. */
  readonly configuredAt: LogPosition;
}

/** A message in flight between two incarnations. It is not valid for later ones (S35). */
export interface Envelope {
  readonly message: Message;
  /** Who sent it, whatever name the message has. */
  readonly from: Hello;
  /** Whom the connection was made with; undefined: there is none, or it was refused. */
  readonly to: string | undefined;
}

export function envelopeOf(message: Message, sender: RaftNode, to: RaftNode | undefined): Envelope {
  const isLetIn = to !== undefined && letsIn(sender, helloOf(to));
  return { message, from: helloOf(sender), to: isLetIn ? to.incarnation : undefined };
}

export function isAdmitted({ message, from, to }: Envelope, receiver: RaftNode): boolean {
  return message.from === from.id && to === receiver.incarnation && letsIn(receiver, from);
}

/**
 * A node lets in whom it knows, and whom it has never heard of. Who comes with the name of a member
 * and another disk has to know of later members: then this node is the one that is behind.
 */
function letsIn(node: RaftNode, { id, incarnation, configuredAt }: Hello): boolean {
  const { configuration } = node.log.configuration;
  const known = configuration.members.find((member) => member.id === id);
  if (known === undefined || known.incarnation === incarnation) return true;
  return isLater(configuredAt, configuredAtIn(node));
}

function helloOf(node: RaftNode): Hello {
  return { id: node.id, incarnation: node.incarnation, configuredAt: configuredAtIn(node) };
}

function configuredAtIn({ log }: RaftNode): LogPosition {
  const { index } = log.configuration;
  return { index, term: (log.termAt(index) ?? NO_TERM) as Term };
}
