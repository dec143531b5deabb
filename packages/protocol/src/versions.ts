/**
 * Nodes and clients are upgraded one by one, so that each has to speak to the version before its
 * own. WebSocket's handshake settles it: the dialling side offers a subprotocol for each version
 * that it speaks, the other side picks the newest that it knows, and every frame of the connection
 * is of that version. A field that a later version appended is left out for an older one.
 */
export type ProtocolVersion = 1 | 2 | 3;

export const PROTOCOL_VERSION: ProtocolVersion = 3;

/** Newest first. */
export const SUBPROTOCOLS: readonly string[] = ['raftd.v3', 'raftd.v2', 'raftd.v1'];

/** The newest of those offered that this side speaks; undefined: none. */
export function chooseSubprotocol(offered: readonly string[]): string | undefined {
  return SUBPROTOCOLS.find((subprotocol) => offered.includes(subprotocol));
}

/** Of a connection whose handshake is done. */
export function versionOf(subprotocol: string): ProtocolVersion {
  if (subprotocol === 'raftd.v1') return 1;
  return subprotocol === 'raftd.v2' ? 2 : PROTOCOL_VERSION;
}
