import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { requireProgram, withFakeClock } from '../../src/index.js';

const filesOf = (pid) => [`/dev/shm/sem.faketime_sem_${pid}`, `/dev/shm/faketime_shm_${pid}`];

test('a fake clock works after a killed process with the same id left its files', (context) => {
  requireProgram(context, 'faketime');
  const script = `touch ${filesOf('$$').join(' ')} && exec "$@"`;
  const command = [...withFakeClock({ offset: '-9d' }), 'date', '+%s'];
  const { pid, status, stdout } = spawnSync('sh', ['-c', script, 'sh', ...command]);
  for (const file of filesOf(pid)) rmSync(file, { force: true });
  expect(status).toBe(0);
  expect((Date.now() / 1000 - Number(stdout)) / 86_400).toBeCloseTo(9, 0);
});
