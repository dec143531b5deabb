// Prints the stack and the recorded frame of a job that fails inside a call of the client.
import { nextTicks } from 'raftd';
import { withTestCluster } from 'raftd/testing';

await withTestCluster({ nodes: 1 }, async (cluster) => {
  const client = await cluster.connect();
  let stack;
  const onError = (error) => void (stack ??= error.stack);
  void client.schedule('job', { cron: '@every 5s', onError }, () => nextTicks('no expression'));
  await cluster.advance(6_000);
  const [{ frame }] = await client.job('job').runs();
  process.stdout.write(JSON.stringify({ stack, frame }));
});
