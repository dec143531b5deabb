export { QueueMap, type ReadonlyQueueMap } from './queue-map.js';
export { QueueSet } from './queue-set.js';
