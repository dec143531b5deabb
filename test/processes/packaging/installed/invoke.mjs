// Calls the handler of pattern.mjs. The process exits only if the handler leaves nothing open.
import { connect } from '@raftd/client';
import { handler } from './pattern.mjs';

const invoke = () => handler({ order: 'order/1' });
const results = [await invoke(), ...(await Promise.all([invoke(), invoke()]))];
const client = await connect();
const refused = await client.lock('order/1').run(() => invoke().catch(({ code }) => code));
const { leases } = await client.listLeases();
await client.close();
const versions = results.map(({ version }) => version).sort();
process.stdout.write(JSON.stringify({ versions, refused, leases }));
