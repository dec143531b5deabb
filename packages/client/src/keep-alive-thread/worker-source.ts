/**
 * The source code of the keep-alive thread. The build replaces the empty string with a bundle of
 * `./worker-main.js` and its dependencies.
 */
export const WORKER_SOURCE: string = '';
