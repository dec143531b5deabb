import { UPLOAD_BYTES, UPLOAD_KEY } from '../names.js';
import type { Outcome, Worker } from '../worker.js';

/** A call that must succeed once a majority of the nodes is healthy. */
export type LivenessCall = (worker: Worker) => Promise<Outcome<unknown>>;

const TIMEOUT_MS = 5_000;

/** Writes a value that is too large for a link that passes only small messages. */
export const newWrite: LivenessCall = ({ callLog, client }) =>
  callLog.other('upload', (operation) =>
    client.put(UPLOAD_KEY, String(operation).padEnd(UPLOAD_BYTES), { timeoutMs: TIMEOUT_MS }),
  );

/** Acquires and releases a lock that no operation of the plan uses. */
export const newLock: LivenessCall = async (worker) => {
  const { callLog, client, name } = worker;
  const acquired = await callLog.other('acquire', () =>
    client.lock('new').acquire({ candidate: name, waitMs: TIMEOUT_MS }),
  );
  if (!acquired.ok) return acquired;
  worker.hold(acquired.value, 1);
  await callLog.other('release', () => acquired.value.release());
  return acquired;
};
