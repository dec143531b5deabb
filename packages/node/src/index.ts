export type { EmbeddedNode } from './embedded/start-node.js';
export { startNode } from './embedded/start-node.js';
export { NodeError } from './embedded/node-error.js';
export type { NodeOptions } from './embedded/options.js';
