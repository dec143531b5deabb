import { connect } from 'raftd';

const client = await connect();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => client.shutdown());
await client.schedule('report', { cron: '@every 2s' }, async (tick) => {
  console.log(`report for ${tick.scheduledAt.toISOString()}`);
});
