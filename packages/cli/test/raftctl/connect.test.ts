import { expect, test } from 'vitest';

import { connectTo } from '../../src/raftctl/session/connect.js';

/** Nothing listens on this port. */
const endpoints = 'ws://127.0.0.1:9';

function failure(endpointsGiven: boolean): Promise<unknown> {
  const given = { target: endpoints, options: {}, environment: {} };
  const globals = { endpoints, given, endpointsGiven, output: 'table', timeoutMs: 500 } as const;
  return connectTo(globals, {}).catch((error: unknown) => error);
}

test('without endpoints, the error names the default address and how to set another', async () => {
  const message = expect.stringMatching(
    /ECONNREFUSED.*default address.*--endpoints.*RAFTD_ENDPOINTS/,
  ) as string;
  expect(await failure(false)).toMatchObject({ code: 'UNAVAILABLE', message });
});

test('with endpoints, the error says why the cluster was not reached', async () => {
  const message = expect.stringMatching(/ECONNREFUSED 127\.0\.0\.1:9$/) as string;
  expect(await failure(true)).toMatchObject({ code: 'UNAVAILABLE', message });
});
