/** Hooks for the simulator and raftctl. They are not part of the public API. */
export { CLOCK_RATE_BOUND, holdMs, stopBudgetMs } from './leases/deadline.js';
export type { LeaseListener } from './leases/held-lease.js';
export { HeldLease } from './leases/held-lease.js';
export type { WorkerCommand, WorkerReport, WorkerTask } from './keep-alive-thread/messages.js';
export type { CorePorts } from './timekeeper.js';
export type { Instant } from './instant.js';
export { Timekeeper } from './timekeeper.js';
export { readSecretFile } from './security/environment.js';
