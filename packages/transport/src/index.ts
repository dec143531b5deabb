export type { ClientDial, ClientDialOptions } from './client-dial.js';
export { dialClient } from './client-dial.js';
export type { BoundAddress, ListenError, Listener, ListenerOptions } from './listener.js';
export { createListener } from './listener.js';
export type { PeerNetwork, PeerNetworkOptions } from './peer-network.js';
export { createPeerNetwork } from './peer-network.js';
export type {
  ClientConnection,
  ClientHandlers,
  Clock,
  Logger,
  PeerContext,
  PeerHandlers,
  SnapshotStream,
  Timers,
} from './ports.js';
export type { TransportSettings } from './settings.js';
export { DEFAULT_TRANSPORT_SETTINGS } from './settings.js';
export type { ClientDialHandlers, SnapshotFetchOptions, SnapshotResult } from '@raftd/protocol';
export type { Caller, Gateway, HttpRoute, Presented } from './gateway.js';
export { parseAuthorization, presentedBy } from './gateway.js';
export { hashes } from './hashes.js';
export { dialLocal } from './local-dial.js';
export type { ListenerTls } from './port-multiplexer.js';
export type { LoadedCertificates, Pems, TlsSources } from './tls/certificates.js';
export { CertificateError, isSamePems, loadCertificates, readPems } from './tls/certificates.js';
export {
  commonName,
  isServerCertificate,
  NODE_UNIT,
  remoteOf,
  verifiedCertificate,
} from './tls/identity.js';
export { TlsDialer } from './tls/tls-dialer.js';
export type { HandshakeFailure } from './tls/trial-handshake.js';
export { trialHandshake } from './tls/trial-handshake.js';
export { browserRefusal, hostOf } from './browser-check.js';
export { verboseReadiness } from './http-routes.js';
