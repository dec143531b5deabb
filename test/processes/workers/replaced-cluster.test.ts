// What a service does when its only node starts again without its data.

import { rmSync } from 'node:fs';

import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { holdersOf, newName, runWorker } from './exiting-worker.js';

const BODY = "({ signal }) => once(signal, 'abort')";

test('work that nothing awaits ends its process', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints);
  /** Starts a leader and a standby. The timer keeps them running, as a server would. */
  async function start(call) {
    const name = newName();
    const source = `process.on('uncaughtException', ({ code }) => (console.log(code), exit(7)));
      client.closed.then(() => setTimeout(exit, 1000));
      setInterval(Date, 1000);
      ${call};`;
    const ends = Promise.all([1, 2].map(() => runWorker(source, { name, cluster })));
    await expect.poll(() => holdersOf(name, client)).toBe(2);
    return { ends };
  }
  const fatal = [
    await start(`void lead(${BODY})`),
    await start(`void client.election(name).run({ ttlMs, onError: console.log }, ${BODY})`),
    await start("void client.schedule(name, { cron: '0 0 29 2 *', ttlMs }, Date)"),
    await start(`void lead(${BODY});
      void client.watch({ key: name }).next().catch(() => client.close())`),
  ];

  await cluster.kill('n1');
  rmSync(cluster.dataDirectory('n1'), { recursive: true });
  await cluster.startNode('n1');

  for (const { ends } of fatal)
    for (const end of await ends) expect(end).toMatchObject({ code: 7, stdout: 'WRONG_CLUSTER\n' });
  const jobs = (await fatal[2].ends).map(({ stderr }) => stderr).join();
  expect(jobs).toContain('lost the leadership: its cluster was replaced');
});
