// A worker for shards over ids. It sends the number of its shards or jobs when asked.
// Arguments: KIND COUNT ADDRESS...

import { once } from 'node:events';

import { connect, type JobNotice, type ShardBody } from '@raftd/client';

export type Kind = 'ids' | 'schedules';

const [kind, count, ...addresses] = process.argv.slice(2);
const client = await connect(addresses);
const ids = Array.from({ length: Number(count) }, (_, at) => `tenant-${at}`);
const working = new Set<string>();

const hold: ShardBody<string> = (id, { signal }) => {
  working.add(id);
  signal.addEventListener('abort', () => working.delete(id));
};

const schedule: ShardBody<string> = async (id, { signal }) => {
  const onNotice = ({ event }: JobNotice): void => {
    if (event === 'job_scheduled') working.add(id);
  };
  const options = { cron: '0 3 1 1 *', timezone: 'UTC', signal, onNotice };
  await client.schedule(`report/${id}`, options, () => undefined);
  working.delete(id);
};

process.on('message', () => process.send?.(working.size)).on('disconnect', () => process.exit());
process.send?.(0);
await once(process, 'message');
await client.shards('tenant', { ids: () => ids }, kind === 'ids' ? hold : schedule);
