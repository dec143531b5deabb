export type { FenceErrorCode, FenceErrorDetails, RefusalCode } from './fence-error.js';
export { FenceError } from './fence-error.js';
export type { Grant, PresentedGrant } from './grant.js';
export type { FenceMode, FenceOptions } from './base-fence.js';
export type { GrantSource } from './grant-source.js';
export { createFence, Fence } from './files/fence.js';
export type { Maximum } from './rule.js';
export type { FenceCounts } from './counters.js';
export type { FileContent } from './files/content.js';
