import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createFence } from '@raftd/fencing/files';
import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import { execute } from '../../src/execute.js';
import { requireProgram } from '../../src/require-program.js';
import { exampleOf } from '../../suites/fencing/examples.js';
import { CHARGED, freezeLeader, startProgram } from '../../suites/fencing/frozen-leader.js';

let directory = '';
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'raftd-files-'));
  return () => rmSync(directory, { recursive: true, maxRetries: 5 });
});

const withFence = (source: string) => `
  import * as fs from 'node:fs';
  import { createInterface } from 'node:readline';
  import { createFence } from '@raftd/fencing/files';
  process.chdir('${directory}');
  const fence = createFence('.');
  const grant = (token) => ({ lock: 'report', token, holder: 'worker' });
  const say = (text) => fs.writeSync(1, text + '\\n');
  ${source}`;

test('the example in the manual refuses a frozen leader', async () => {
  await freezeLeader(exampleOf('guides/fencing-stores.md', 'Files'), { directory });
  const names = readdirSync(directory).filter((name) => name.endsWith('.csv'));
  expect(new Set(names)).toEqual(new Set(CHARGED.map((customer) => `${customer}.csv`)));
});

test('200 freezes and kills lose no acknowledged update, and show no partial file', {
  timeout: 900_000,
}, async () => {
  const fence = createFence(directory);
  const own = (token) => ({ lock: 'report', token, holder: 'test' });
  await fence.write(own(1n), 'report', '[]');
  const path = join(directory, 'report');
  // The padding comes first, so that no part of a file is valid JSON.
  const writer = withFence(`
    for await (const token of createInterface({ input: process.stdin })) {
      try {
        await fence.raise(grant(token));
        for (let count = 0; ; count += 1) {
          const updates = [...JSON.parse(fs.readFileSync('report')), token + '/' + count];
          await fence.write(grant(token), 'report', JSON.stringify(updates).padStart(600000));
          say(updates.at(-1));
        }
      } catch (error) {
        say(error.code ?? error);
      }
    }`);
  const reader = startProgram(
    withFence(`setInterval(() => JSON.parse(fs.readFileSync('report')), 20);
      process.stdin.on('data', () => say('every read was whole'));`),
  );
  const acknowledged = [];
  const lastLineOf = async (program) => {
    for (let line; ; acknowledged.push(line))
      if (!(line = await program.next())?.includes('/')) return line;
  };
  let [current, other] = [startProgram(writer), startProgram(writer)];
  current.send('2');
  acknowledged.push(await current.next());
  for (const [round, delayMs] of (
    await fc.sample(fc.noBias(fc.nat(10)), { numRuns: 200 })
  ).entries()) {
    await sleep(delayMs);
    const isKill = round % 8 === 0;
    current.signal(isKill ? 'SIGKILL' : 'SIGSTOP');
    other.send(`${round + 3}`);
    acknowledged.push(await other.next());
    // The successor rests, so that it cannot repair what the old holder overwrites.
    other.signal('SIGSTOP');
    current.signal('SIGCONT');
    expect(await lastLineOf(current)).toBe(isKill ? undefined : 'FENCED');
    const stored = new Set(JSON.parse(readFileSync(path, 'utf8')));
    expect(acknowledged.filter((update) => !stored.has(update))).toEqual([]);
    other.signal('SIGCONT');
    [current, other] = [other, isKill ? startProgram(writer) : current];
  }
  current.signal('SIGKILL');
  await lastLineOf(current);
  await fence.raise(own(1_000n));
  const hidden = readdirSync(join(directory, '.raftd-fence'), { recursive: true });
  const files = hidden.filter((name) => /\/\d/.test(name));
  expect(files).toEqual([expect.stringMatching(/1000\.token$/)]);
  reader.send('');
  expect(await reader.next()).toBe('every read was whole');
  reader.signal('SIGKILL');
});

test('a stream of 1 GB needs flat memory', async () => {
  const program = startProgram(
    withFence(`async function* chunks(count) {
        for (let at = 0; at < count; at += 1) yield Buffer.alloc(1e6, at);
      }
      for (const count of [100, 1000]) {
        await fence.write(grant(1n), 'report', chunks(count));
        say(process.resourceUsage().maxRSS / 1000);
      }
      say(fs.statSync('report').size);`),
  );
  const [small, large] = [Number(await program.next()), Number(await program.next())];
  console.info(`peak memory: ${small} MB for 100 MB, ${large} MB for 1 GB`);
  expect(large - small).toBeLessThan(100);
  expect(await program.next()).toBe('1000000000');
});

test('a full disk leaves the old file, and the next holder frees what was staged', async (context) => {
  const mounting = ['-rm', 'sh', '-c', 'mount -t tmpfs -o size=1m none "$0" && "$@"', directory];
  const unshare = requireProgram(context, 'unshare', [...mounting, 'true']);
  const program = withFence(`
    await fence.write(grant(1n), 'report', 'old');
    await fence.write(grant(1n), 'report', Buffer.alloc(2e6)).catch(({ code }) => say(code));
    say(fs.readFileSync('report'));
    // A holder was killed when it had filled the disk.
    const folder = fs.readdirSync('.raftd-fence').find((name) => name !== '.keep');
    const staged = '.raftd-fence/' + folder + '/1.killed.staged';
    await fs.promises.writeFile(staged, Buffer.alloc(2e6)).catch(({ code }) => say(code));
    await fence.write(grant(2n), 'report', 'new');
    say(fs.readFileSync('report'));`);
  const node = [process.execPath, '--input-type=module', '-e', program];
  const output = await execute(import.meta.dirname, unshare, ...mounting, ...node);
  expect(output).toBe('ENOSPC\nold\nENOSPC\nnew\n');
});
