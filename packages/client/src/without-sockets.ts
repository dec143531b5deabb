// An entry point for the build only. It gives this code a chunk without `ws`, so that a user's
// bundler can leave `ws` out of a program that never calls `connect`.

export { Client } from './api/client.js';
export { nextTicks } from './jobs/preview.js';
