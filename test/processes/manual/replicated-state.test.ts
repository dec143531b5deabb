import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { connect } from '@raftd/client';
import { allocatePorts } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { userEnvironment } from '../../src/execute.js';
import { followGuide } from '../../src/guide.js';
import { isRunning } from '../../src/index.js';
import { stepsOf } from '../../src/page.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const IDS = ['n1', 'n2', 'n3'];
const PORTS = ['7400', '7401', '7402', '7403', '8081', '8082', '8083'];
const project = mkdtempSync(join(tmpdir(), 'raftd-seats-'));
const free = await allocatePorts(PORTS.length);
const withFreePorts = (text: string): string =>
  text.replace(new RegExp(PORTS.join('|'), 'g'), (port) => `${free[PORTS.indexOf(port)]}`);
const read = (path: string): string => withFreePorts(readFileSync(join(project, path), 'utf8'));
const chapter = (heading: string): string =>
  read('README.md')
    .split(/^## /m)
    .find((text) => text.startsWith(heading));

const serving = new Map<string, { url: string; pid: number }>();
const terminals = new Map<number, Promise<unknown>>();

/** Runs a command in its own process group, and waits until all three processes serve. */
function start(command: string): Promise<void> {
  const options = { cwd: project, env: userEnvironment(), shell: true, detached: true };
  const child = spawn(command, options);
  terminals.set(
    child.pid,
    once(child, 'close').then(() => terminals.delete(child.pid)),
  );
  let output = '';
  return new Promise((resolve, reject) => {
    child.on('close', () => reject(new Error(`${command} ended:\n${output}`)));
    child.stderr.on('data', (text) => (output += text));
    child.stdout.on('data', (text) => {
      output += text;
      for (const [, id, url, pid] of output.matchAll(/(n\d) serves (\S+) \(pid (\d+)\)/g))
        serving.set(id, { url, pid: Number(pid) });
      if (serving.size === IDS.length) resolve();
    });
  });
}

async function stopAll(signal: string): Promise<void> {
  for (const pid of terminals.keys()) process.kill(-pid, signal);
  await Promise.all(terminals.values());
  serving.clear();
}

async function kill(id: string): Promise<void> {
  const { pid } = serving.get(id);
  serving.delete(id);
  process.kill(pid, 'SIGKILL');
  await expect.poll(() => isRunning(pid)).toBe(false);
}

/** Returns the HTTP status, or 504, as for any unknown outcome, if the connection fails. */
const book = (url: string, seat: string, customer: string): Promise<number> =>
  fetch(`${url}/seats/${seat}/${customer}`, { method: 'PUT' })
    .then((response) => response.text().then(() => response.status))
    .catch(() => 504);

const seatsOf = async (id: string) => (await fetch(`${serving.get(id).url}/seats`)).json();

beforeAll(async () => {
  cpSync(join(ROOT, 'examples/replicated-state'), project, { recursive: true });
  writeFileSync(join(project, 'src/main.ts'), read('src/main.ts'));
  // These links replace `npm install`. `npm start` also checks the example's types.
  mkdirSync(join(project, 'node_modules/.bin'), { recursive: true });
  const links = { raftd: '..', '@types': '@types', '.bin/tsc': 'typescript/bin/tsc' };
  for (const [name, target] of Object.entries(links))
    symlinkSync(join(ROOT, 'node_modules', target), join(project, 'node_modules', name));
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const [install, run] = stepsOf(chapter('Run'));
  expect(install.command).toBe(`npm install ./raftd-${version}.tgz`);
  await start(run.command);
});

afterAll(async () => {
  await stopAll('SIGKILL');
  rmSync(project, { recursive: true });
});

test('the commands and the program of the README work', async () => {
  cpSync(join(project, 'dist/replica.js'), join(project, 'replica.mjs'));
  const page = chapter('Book a seat') + chapter('Use it in your application');
  await expect(followGuide(page, project, '')).resolves.toBeUndefined();
});

test('no seat is sold twice while each process is killed in turn', async () => {
  const answers: { seat: string; customer: string; status: number }[] = [];
  const sold = () => answers.filter(({ status }) => status === 200);
  let [next, isDone] = [0, false];
  const callers = [1, 2, 3].map(async () => {
    while (!isDone) {
      const seat = `s${next++}`;
      const offers = [...serving].map(async ([customer, { url }]) => {
        answers.push({ seat, customer, status: await book(url, seat, customer) });
      });
      await Promise.all(offers);
    }
  });
  const sellMore = () => expect.poll(() => sold().length).toBeGreaterThan(sold().length + 20);
  try {
    for (const id of IDS) {
      await sellMore();
      await kill(id);
      await sellMore();
      await start(`node dist/main.js ${id}`);
    }
    await sellMore();
  } finally {
    isDone = true;
    await Promise.all(callers);
  }
  expect(new Set(sold().map(({ seat }) => seat)).size).toBe(sold().length);
  const known = answers.filter(({ status }) => status !== 504);
  for (const id of IDS) {
    const owners = await seatsOf(id);
    expect(known.filter((it) => (owners[it.seat] === it.customer) !== (it.status === 200))).toEqual(
      [],
    );
  }
});

test('a process returns after the commands that it missed were compacted', async () => {
  const before = await seatsOf('n3');
  await kill('n3');
  await using client = await connect(withFreePorts('127.0.0.1:7401,127.0.0.1:7402'));
  const log = async () => (await client.rangeAll({ prefix: 'seats/log/' })).records;
  const sell = async (seat: string): Promise<void> => {
    await expect.poll(() => book(serving.get('n1').url, seat, 'eve')).toBe(200);
    before[seat] = 'eve';
  };
  await sell('missed');
  const missed = (await log()).at(-1);
  for (let count = 0; count < 100; count++) await sell(`late${count}`);
  expect((await log())[0].modRevision).toBeGreaterThan(missed.modRevision);
  const then = Array.from({ length: 100 }, (_, at) => ({ type: 'put', key: `k${at}`, value: '' }));
  for (let count = 0; count < 120; count++) await client.txn({ then });
  const watch = client.watch({ prefix: 'seats/' }, { fromRevision: missed.modRevision });
  await expect(watch.next()).rejects.toMatchObject({ code: 'COMPACTED' });

  await start('node dist/main.js n3');
  expect(await seatsOf('n3')).toEqual(before);
  await kill('n1'); // the majority now needs the node of n3
  await expect.poll(() => book(serving.get('n3').url, 'missed', 'bob')).toBe(409);
  await expect.poll(() => book(serving.get('n3').url, 'last', 'bob')).toBe(200);
});

test('the bookings remain after Ctrl-C and a new start', async () => {
  await expect.poll(() => book(serving.get('n2').url, 'kept', 'ada')).toBe(200);
  const before = await seatsOf('n2');
  await stopAll('SIGINT');
  await start('node dist/start.js');
  for (const id of IDS) expect(await seatsOf(id)).toEqual(before);
});
