import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { init } from '../../src/raftctl/security/cert-files.js';

test('cert init works after a kill, although a container gives it the same process id', async () => {
  const out = mkdtempSync(join(tmpdir(), 'raftd-certs-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  writeFileSync(join(out, `ca.crt.${process.pid}.tmp`), 'half');
  expect(await init({ out, days: 1, peers: 'n1=localhost:7400' })).toContain(join(out, 'ca.crt'));
});
