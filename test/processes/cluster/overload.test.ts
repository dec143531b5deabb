import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';

import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';

import { leaderOf } from '../../src/index.js';

const isLong = process.env.RAFTD_OVERLOAD_SECONDS !== undefined;
const seconds = Number(process.env.RAFTD_OVERLOAD_SECONDS ?? 2);
const connections = isLong ? 10_000 : 500;
// The short form runs beside other tests, which can delay a node for longer than the default.
const flags = isLong ? [] : ['--election-timeout', '2s'];

test.each([
  ['writes', { offered: expect.any(Number) }],
  ['idle', { open: connections }],
  ['watchers', { watching: connections / 10 }],
  ['logins', { UNAUTHENTICATED: expect.any(Number), TOO_MANY_REQUESTS: expect.any(Number) }],
])(
  'too many %s cause no other user to lose a grant, and no Raft election',
  async (kind, expected) => {
    await using cluster = await startCluster({
      nodes: 3,
      shippedTiming: true,
      secure: true,
      flags,
    });
    await using admin = await connect(cluster.endpoints, cluster.admin);
    for (const name of ['noisy', 'quiet']) {
      await admin.auth.addRole(
        name,
        ['read', 'write', 'campaign'].map((access) => ({ access, prefix: name })),
      );
      await admin.auth.addUser({ name, roles: [name], password: name });
    }
    const { ca } = cluster.certificates;
    await using quiet = await connect(cluster.endpoints, {
      tls: { ca },
      auth: { user: 'quiet', password: 'quiet' },
    });
    const leadership = await quiet.election('quiet').campaign({ ttlMs: isLong ? 5_000 : 15_000 });
    const id = await leaderOf(cluster);
    const [leader, follower] = [id, ...cluster.ids.filter((one) => one !== id)].map((one) =>
      cluster.address(one),
    );
    const terms = async (client) => (await client.status()).nodes.map(({ term }) => term);
    const before = await terms(admin);

    const { token } = await admin.auth.createToken('noisy');
    const task = JSON.stringify({ kind, leader, follower, ca, token, seconds, connections });
    const load = fork(new URL('../../dist/overload-main.js', import.meta.url), [task], {
      execArgv: ['--single-threaded'],
    });
    onTestFinished(() => void load.kill('SIGKILL'));
    const [counts] = await Promise.race([once(load, 'message'), once(load, 'exit')]);

    const status = readFileSync(`/proc/${cluster.node(id).pid}/status`, 'utf8');
    const peakMiB = Math.round(Number(/VmHWM:\s+(\d+)/.exec(status)[1]) / 1024);
    if (isLong) process.stdout.write(`${JSON.stringify({ kind, peakMiB, ...counts })}\n`);
    expect(counts).toMatchObject(expected);
    expect(peakMiB).toBeLessThan(2_048);
    await leadership.guard.put('quiet/done', 'yes');
    expect(leadership.signal.aborted).toBe(false);
    await using newcomer = await connect(leader, cluster.admin);
    expect(await terms(newcomer)).toEqual(before);
  },
);
