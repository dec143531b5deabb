// Shared with the server and client tests. Not part of the public API.
export { NO_SECRETS } from './ports.js';
export { randomStream } from './random.js';
export { volatileHistory } from './runtime/history.js';
export { Network } from './runtime/network.js';
export { VirtualPeers } from './runtime/peers.js';
export { VirtualProcess } from './runtime/process.js';
export { Scheduler } from './runtime/scheduler.js';
