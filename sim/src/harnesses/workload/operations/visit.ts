import { oddKeyName } from '../names.js';
import type { Worker } from '../worker.js';

/** Connects a new client, writes one key, and closes the client's session cleanly. */
export async function visit(worker: Worker): Promise<void> {
  const { callLog } = worker;
  const connected = await callLog.other('connect', () => worker.connect());
  if (!connected.ok) return;
  const visitor = connected.value;
  await callLog.other('visit', async (operation) => {
    await visitor.put(oddKeyName(0), String(operation), { timeoutMs: 2_000 });
  });
  await visitor.close();
}
