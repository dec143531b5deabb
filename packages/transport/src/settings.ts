/** Transport timeouts and limits. Message size limits are in `WireLimits`. */
export interface TransportSettings {
  /**
   * Time allowed for the remote side's first frame. It counts from the WebSocket upgrade for an
   * inbound connection, and from the start of connecting for an outbound one.
   */
  readonly handshakeTimeoutMs: number;
  /** Limit on client and peer connections that have not sent a hello yet. */
  readonly pendingHandshakesMax: number;
  /** Limit on the clients that have logged in, over all protocols. */
  readonly clientConnectionsMax: number;
  /** The part of `clientConnectionsMax` that one user may take. */
  readonly connectionsPerUserMax: number;
  /**
   * WebSocket connections that administrators may open beyond `clientConnectionsMax` and
   * `connectionsPerUserMax`.
   */
  readonly adminConnections: number;
  /**
   * Sockets allowed beyond the client limit: for peers, administrators, health probes, monitoring
   * and connections that have not logged in.
   */
  readonly spareSockets: number;
  /** The bytes that a WebSocket connection may send until its hello is accepted. */
  readonly helloBytesMax: number;
  /**
   * An HTTP request gets status 408 if no part of its body arrives for this long. A connection that
   * the remote side has half-closed is closed after the same time.
   */
  readonly bodyStallMs: number;
  /**
   * The limit on client handshakes per `handshakeWindowMs` (about one heartbeat), so that mass
   * reconnects cannot starve Raft.
   */
  readonly handshakesPerWindowMax: number;
  readonly handshakeWindowMs: number;
  /** Ping interval for clients. `pingMissesMax` consecutive misses close the connection. */
  readonly clientPingMs: number;
  readonly pingMissesMax: number;
  /**
   * While parts of a client's frame arrive, the node confirms that with a pong (a "receipt") at
   * this interval.
   */
  readonly clientReceiptMs: number;
  /**
   * The ping intervals of outbound peer connections, and the number of unanswered intervals after
   * which each is closed. With the defaults, the control connection (heartbeats and votes) detects
   * an unresponsive peer in 2 to 3 s, and both connections are then reopened. The bulk connection
   * (appends) waits longer, because its pings queue behind appends. The accepting side closes a
   * connection after `peerSilenceMissesMax` silent intervals of `bulkPingMs`, and sends a receipt
   * for each such interval in which data arrived.
   */
  readonly peerPingMs: number;
  readonly controlMissesMax: number;
  readonly bulkPingMs: number;
  readonly bulkMissesMax: number;
  readonly peerSilenceMissesMax: number;
  /** Minimum and maximum delay of the reconnect back-off. */
  readonly redialFloorMs: number;
  readonly redialCapMs: number;
  /** The limit on unsent bytes per peer connection. Messages over the limit are dropped. */
  readonly controlBytesMax: number;
  readonly bulkBytesMax: number;
  /** The limit on messages queued for one peer connection. Further messages are dropped. */
  readonly laneMessagesMax: number;
  /**
   * The limit on snapshot bytes that are sent but not yet acknowledged. A snapshot is sent in
   * parts, and one part on its own may exceed the limit.
   */
  readonly snapshotWindowBytes: number;
  /**
   * The limit on the bytes of incomplete or queued frames, for all clients together. Above it, the
   * client that has the most such bytes is disconnected with OVERLOADED.
   */
  readonly unfinishedBytesMax: number;
  /** The maximum time to spend on client frames in one event loop iteration. */
  readonly clientTurnMs: number;
  /** How long the other side may take to answer a WebSocket close frame. */
  readonly closeTimeoutMs: number;
  /**
   * The maximum number of log lines about rejected or closed inbound connections in each
   * `doorLinesWindowMs`.
   */
  readonly doorLinesMax: number;
  readonly doorLinesWindowMs: number;
}

export const DEFAULT_TRANSPORT_SETTINGS: TransportSettings = {
  handshakeTimeoutMs: 3_000,
  pendingHandshakesMax: 256,
  clientConnectionsMax: 10_000,
  connectionsPerUserMax: 8_000,
  adminConnections: 64,
  spareSockets: 1_024,
  helloBytesMax: 64 * 1024,
  bodyStallMs: 10_000,
  handshakesPerWindowMax: 64,
  handshakeWindowMs: 50,
  clientPingMs: 10_000,
  pingMissesMax: 2,
  clientReceiptMs: 250,
  peerPingMs: 1_000,
  controlMissesMax: 2,
  bulkPingMs: 2_500,
  bulkMissesMax: 4,
  peerSilenceMissesMax: 5,
  redialFloorMs: 50,
  redialCapMs: 1_000,
  controlBytesMax: 4 * 1024 * 1024,
  bulkBytesMax: 32 * 1024 * 1024,
  laneMessagesMax: 4_096,
  snapshotWindowBytes: 1024 * 1024,
  unfinishedBytesMax: 256 * 1024 * 1024,
  clientTurnMs: 10,
  closeTimeoutMs: 1_000,
  doorLinesMax: 20,
  doorLinesWindowMs: 60_000,
};
