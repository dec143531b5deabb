/**
 * The version is negotiated in the WebSocket handshake, to allow rolling upgrades. The dialing side
 * offers one subprotocol per version and the other picks the newest that it supports. Fields that
 * the negotiated version lacks are not sent.
 */
export type ProtocolVersion = 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8;

export const PROTOCOL_VERSION: ProtocolVersion = 8;

/** The WebSocket subprotocol of each supported version, newest first. */
export const SUBPROTOCOLS: readonly string[] = [
  'raftd.v8',
  'raftd.v7',
  'raftd.v6',
  'raftd.v5',
  'raftd.v4',
  'raftd.v3',
  'raftd.v2',
  'raftd.v1',
];

/** The newest supported subprotocol among those offered, if any. */
export function chooseSubprotocol(offered: readonly string[]): string | undefined {
  return SUBPROTOCOLS.find((subprotocol) => offered.includes(subprotocol));
}

/** The protocol version of a subprotocol name. An unknown name gives the newest version. */
export function versionOf(subprotocol: string): ProtocolVersion {
  if (subprotocol === 'raftd.v1') return 1;
  if (subprotocol === 'raftd.v2') return 2;
  if (subprotocol === 'raftd.v3') return 3;
  if (subprotocol === 'raftd.v4') return 4;
  if (subprotocol === 'raftd.v5') return 5;
  if (subprotocol === 'raftd.v6') return 6;
  return subprotocol === 'raftd.v7' ? 7 : PROTOCOL_VERSION;
}
