import {
  isLater,
  type LogPosition,
  type Message,
  type NodeId,
  NO_TERM,
  type Term,
} from '@raftd/raft';
import type { RaftNode } from './node.js';

/** The identity that a node sends in the connection handshake. */
interface Hello {
  readonly id: NodeId;
  readonly incarnation: string;
  /** The log position of the sender's configuration. */
  readonly configuredAt: LogPosition;
}

/** A message in flight between two incarnations. It is not valid for later ones (S35). */
export interface Envelope {
  readonly message: Message;
  /** The actual sender, which may differ from the one in the message. */
  readonly from: Hello;
  /** The receiver's incarnation, or undefined if there is no connection. */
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
 * Admits known members and unknown nodes. A known id with another incarnation is admitted only if
 * it has a newer configuration.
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
