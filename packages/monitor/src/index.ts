export { Monitor } from './monitor.js';
export type { StatusDocument } from './views/status.js';
