/** The build replaces this with `./worker-main.js` and its dependencies as one script. */
export const WORKER_SOURCE: string = '';
