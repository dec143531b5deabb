import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { allocatePorts } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';

import { run } from '../../src/index.js';
import { PACKAGE } from '../../src/machine/machine.js';
import { addHosts, createNetwork, serve, stop } from '../../src/machine/programs.js';
import { blocksOf, docsPage } from '../../src/page.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const README = readFileSync(new URL('../../../README.md', import.meta.url), 'utf8');

/** The lines of the shell blocks under a heading. */
function commandsUnder(heading: string): readonly string[] {
  const section = README.split(`## ${heading}\n`)[1]?.split('\n## ')[0] ?? '';
  return blocksOf(section, 'sh').flatMap((block) => block.trim().split('\n'));
}

test("the README's two commands are npm start and npm test", () => {
  expect(commandsUnder('Run and test')).toEqual(['npm start', 'npm test']);
});

test("the README's commands work in a project, without npm start", async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'raftd-readme-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'node_modules/.bin'), { recursive: true });
  for (const name of ['raftd', 'raftctl'])
    symlinkSync(join(ROOT, `packages/cli/bin/${name}.js`), join(cwd, 'node_modules/.bin', name));
  const [port] = await allocatePorts(1);
  const commands = commandsUnder('Try it').join('\n').replaceAll(':7400', `:${port}`);
  const script = `trap 'kill %1; wait' EXIT
    raftctl() { command raftctl --timeout 60s "$@"; }
    ${commands}`;
  const { stdout } = await promisify(execFile)('bash', ['-euc', script], { cwd });
  expect(stdout).toMatch(/leader/);
  expect(stdout).toMatch(/^hello/m);
  expect(stdout).toMatch(/I lead with token \d+/);
});

test('three secure nodes and a worker need at most six commands, and the worker no file', async (context) => {
  await using network = await createNetwork(context);
  const [worker, own, ...nodes] = (await addHosts(network, 5)).reverse();
  const commands = commandsUnder('Run your own nodes');
  expect(commands.length).toBeLessThanOrEqual(6);
  const [create, start, ...rest] = commands;
  await own.run(create);
  await Promise.all(
    nodes.reverse().map((node, at) => {
      node.write('raftd.secret', own.read('raftd.secret'));
      return serve(node, start.replace('--id n1', `--id n${at + 1}`));
    }),
  );
  const patient = 'raftctl() { command raftctl --timeout 60s "$@"; }';
  const url = (await own.run([patient, ...rest.slice(0, -1)].join('\n'))).trim();
  worker.write('leader.mjs', blocksOf(README, 'js')[0]);
  await worker.run(`mkdir node_modules; ln -s ${PACKAGE} node_modules/raftd`);
  expect(await worker.run(rest.at(-1).replace('raftds://shop:…', url))).toMatch(
    /^charged batch-1 .*\ncharged batch-2 /,
  );
});

test("the README's cluster gets a new node, a repair and a restore without a config file", async (context) => {
  await using network = await createNetwork(context);
  const [n1, n2, n3, n4, own] = await addHosts(network, 5);
  const [create, start, login] = commandsUnder('Run your own nodes');
  const admin = (line: string) => own.run(`${login}\nraftctl --timeout 60s ${line}`);
  const voters = async () => (await admin('member list')).match(/^n\d(?=.* voter)/gm)?.sort();
  const withId = (line: string, host) => line.replace('--id n1', `--id n${host.address.at(-1)}`);
  await own.run(create);
  for (const host of [n1, n2, n3, n4]) host.write('raftd.secret', own.read('raftd.secret'));
  const [first, second, third] = await Promise.all(
    [n1, n2, n3].map((host) => serve(host, withId(start, host))),
  );
  await admin('put order 41');

  await stop(first);
  const printed = await admin('member replace n1 n4 10.0.0.4:7400');
  const fourth = await serve(n4, /start the new node with: (.*)/.exec(printed)[1]);
  await expect.poll(voters).toEqual(['n2', 'n3', 'n4']);
  const updated = (line: string, host) =>
    withId(line, host).replace(/n1=10.0.0.1:7400,(\S+)/, '$1,n4=10.0.0.4:7400');

  await stop(third);
  await n3.run('rm -r /var/lib/raftd');
  const repaired = await serve(n3, `${updated(start, n3)} --rejoin`);
  await expect.poll(voters).toEqual(['n2', 'n3', 'n4']);

  await admin('snapshot save chosen.backup');
  await Promise.all([second, repaired, fourth].map(stop));
  const [restore] = blocksOf(docsPage('operations/deployment', 'Without systemd'), 'sh');
  for (const host of [n2, n3, n4]) {
    host.write('chosen.backup', own.read('chosen.backup'));
    await host.run(`rm -r /var/lib/raftd; ${updated(restore, host)}`);
  }
  await Promise.all([n2, n3, n4].map((host) => serve(host, updated(start, host))));
  await expect.poll(voters).toEqual(['n2', 'n3', 'n4']);
  expect(await admin('get order')).toContain('41');
});

test('npm start serves, and a second instance is refused', async () => {
  const start = spawn('npm', ['start'], {
    cwd: ROOT,
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const { stdout: output, pid: group = 0 } = start;
  try {
    let said = '';
    while (!said.includes('Ctrl-C')) {
      const [bytes] = (await Promise.race([
        once(output, 'data'),
        once(start, 'exit').then(() => Promise.reject(new Error(`npm start ended:\n${said}`))),
      ])) as [Buffer];
      said += bytes.toString();
    }
    const endpoints = '127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403';
    expect((await run('raftctl', ['--endpoints', endpoints, 'status'])).stdout).toMatch(/leader/);
    // The first instance is using the ports.
    const second = await startRefused();
    expect(second).toMatchObject({ code: 10, stderr: expect.stringMatching(ONE_LINE) as string });
    expect(second.stderr).toMatch(/127\.0\.0\.1:740\d is in use/);
    const ended = once(start, 'exit');
    process.kill(-group, 'SIGINT');
    await ended;
  } finally {
    if (start.exitCode === null && start.signalCode === null) process.kill(-group, 'SIGKILL');
  }
});

const ONE_LINE = /^npm start: [^\n]+\n$/;

/** Runs the script of `npm start` in a case in which it must exit with an error. */
function startRefused(...args: readonly string[]): Promise<{ code: unknown; stderr: string }> {
  const main = fileURLToPath(new URL('../../../scripts/dist/start/main.js', import.meta.url));
  return new Promise((resolve) => {
    execFile(process.execPath, [main, ...args], (error, _, stderr) => {
      resolve({ code: error?.code, stderr });
    });
  });
}

test.each(['--halp', '--nodes 0', '--nodes', 'five'])(
  'npm start -- %s exits with code 2 and a one-line error',
  async (line) => {
    const { code, stderr } = await startRefused(...line.split(' '));
    expect(stderr).toMatch(ONE_LINE);
    expect(code).toBe(2);
  },
);
