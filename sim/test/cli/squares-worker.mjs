import { setImmediate } from 'node:timers/promises';

export async function work(job) {
  if (job === 13) throw new Error('unlucky');
  if (job === 14) process.exit(3);
  while (job === 99);
  for (let turn = 0; turn < (50 - job) * 20; turn += 1) await setImmediate();
  return job * job;
}
