import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { init, issueClient } from '../../src/raftctl/security/cert-files.js';

vi.mock('node:fs', async (original) => {
  const fs = await original<{ renameSync: typeof renameSync }>();
  return { ...fs, renameSync: vi.fn(fs.renameSync) };
});

test('cert init works after a kill, although a container gives it the same process id', async () => {
  const out = mkdtempSync(join(tmpdir(), 'raftd-certs-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  writeFileSync(join(out, `ca.crt.${process.pid}.tmp`), 'half');
  expect(await init({ out, days: 1, peers: 'n1=localhost:7400' })).toContain(join(out, 'ca.crt'));
});

test.each([0, 1, 2, 5])('cert init can be repeated after only %i renames', async (count) => {
  const out = mkdtempSync(join(tmpdir(), 'raftd-certs-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  const options = { out, days: 1, peers: 'n1=localhost:7400' };
  const rename = vi.mocked(renameSync);
  const real = rename.getMockImplementation();
  for (let at = 0; at < count; at += 1) rename.mockImplementationOnce(real);
  rename.mockImplementationOnce(() => {
    throw new Error('killed');
  });
  await expect(init(options)).rejects.toThrow('killed');
  await init(options);
  await issueClient('worker', options);
  await expect(init(options)).rejects.toThrow('exists');
  // A complete CA is kept even if one of its files is stored elsewhere.
  for (const file of ['ca.key', 'ca.crt']) {
    renameSync(join(out, file), join(out, 'moved'));
    await expect(init(options)).rejects.toThrow('exists');
    renameSync(join(out, 'moved'), join(out, file));
  }
});
