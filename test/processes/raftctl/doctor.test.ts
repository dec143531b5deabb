import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { allocatePorts, startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { leaderOf, requireProgram, run, startRaftctl, withFakeClock } from '../../src/index.js';

test('doctor finds a skewed clock, a wrong address and a stopped node', async (context) => {
  requireProgram(context, 'faketime');
  const skewed = withFakeClock({ offset: '+1h' });
  const flags = ['--election-timeout', '2s'];
  await using cluster = await startCluster({
    nodes: 3,
    flags,
    wrapper: (id) => (id === 'n1' ? skewed : []),
  });
  const doctor = (...args) => run('raftctl', ['--endpoints', cluster.endpoints, 'doctor', ...args]);
  await leaderOf(cluster);
  await expect.poll(async () => (await doctor()).code, { timeout: 60_000 }).toBe(0);
  const { stdout } = await doctor();
  expect(stdout).toMatch(/n1 +clock +warning +3[56]\d{5} ms ahead/);
  expect(stdout).toMatch(/n2 +clock +ok/);
  expect(stdout).toMatch(/n2 +lease load +ok +renewals take 0%/);
  expect(stdout).toMatch(/n2 +fsync .* over [1-9]\d* writes/);
  expect(stdout).toContain('Run NTP');

  await Promise.all([cluster.kill('n2'), cluster.kill('n3')]);
  await cluster.kill('n1');
  await cluster.startNode('n1', ['--monitoring', 'off']);
  await cluster.startNode('n2', ['--advertise', `127.0.0.1:${(await allocatePorts(1))[0]}`]);
  const broken = await doctor();
  expect(broken.code).toBe(5);
  expect(broken.stdout).toMatch(/n1 +status +warning .*404/);
  expect(broken.stdout).toMatch(/n2 +address +warning .*ECONNREFUSED/);
  expect(broken.stdout).toMatch(/n3 +reachable +failed/);
  expect(broken.stdout).toContain('Set --advertise');
});

test('status --watch continues through an outage, and --check-config runs beside a node', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const check = (directory: string, ...more) =>
    run('raftd', [
      '--check-config',
      '--id=n1',
      ...cluster.flags('n1'),
      '--data-dir',
      directory,
      ...more,
    ]);
  const unused = join(cluster.directory, 'unused');
  expect((await check(cluster.dataDirectory('n1'))).code).toBe(0);
  expect((await check(unused, '--heartbeat=0.1s')).stdout).toMatch(
    /heartbeat: 100ms[^]*warning: --e/,
  );
  expect(existsSync(unused)).toBe(false);
  for (const flag of ['--heartbeat=5', '--monitoring=maybe', '--http-hosts=a/b', '--tls-ca=x']) {
    expect(await check(unused, flag)).toMatchObject({ code: 2, stdout: '' });
  }
  expect((await check(join(process.execPath, 'x'))).stderr).toContain('is not a directory');

  const watch = startRaftctl(cluster.endpoints, ['status', '--watch', '-o', 'json']);
  const untilLeader = async (id: string | null): Promise<void> => {
    while (JSON.parse((await watch.next()) ?? '').leader !== id);
  };
  await untilLeader('n1');
  await cluster.kill('n1');
  await untilLeader(null);
  await cluster.startNode('n1');
  await untilLeader('n1');
  watch.process.kill('SIGINT');
  expect(await watch.exit).toBe(0);
});

/** Each prints the completions of $LINE. zsh needs a terminal, so two of its calls are stubs. */
const SHELLS = {
  bash: `source <(raftctl completion bash); COMP_LINE=$LINE COMP_POINT=\${#LINE} _raftctl
    echo "\${COMPREPLY[@]}"`,
  zsh: `compdef() { :; }; compadd() { shift; echo $@; }; source <(raftctl completion zsh)
    words=("\${(@s: :)LINE}"); CURRENT=$#words; _raftctl`,
  fish: 'raftctl completion fish | source; echo (complete -C "$LINE")',
};

test.for(Object.entries(SHELLS))(
  '%s completes commands, flags and values',
  ([shell, script], context) => {
    const program = requireProgram(context, shell);
    const bin = fileURLToPath(new URL('../../node_modules/.bin', import.meta.url));
    const complete = (line: string): string[] => {
      const env = {
        ...process.env,
        PATH: `${bin}:${process.env['PATH']}`,
        LINE: `raftctl ${line}`,
      };
      return execFileSync(program, ['-c', script], { env, encoding: 'utf8' })
        .trim()
        .split(' ')
        .sort();
    };
    expect(complete('--endpoints localhost:1 election hi')).toEqual(['history']);
    expect(complete('status --wa')).toEqual(['--watch']);
    expect(complete('get -o ')).toEqual(['json', 'table']);
  },
);
