import type * as client from '@raftd/client';

const BUILT = new URL('../../packages/client/dist/index.js', import.meta.url);

/** Tests normally load the sources, but only the built client has the keep-alive thread. */
export const connect: typeof client.connect = ((await import(BUILT.href)) as typeof client).connect;
