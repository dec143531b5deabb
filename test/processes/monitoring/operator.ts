import { join } from 'node:path';
import type { Client, Tick } from '@raftd/client';
import type { LocalCluster } from '@raftd/scripts';
import { expect } from 'vitest';
import { BIN, execute } from '../../src/execute.js';

/** Runs a command line in the shell of a secure cluster's administrator. Rejects if it fails. */
export function shell(cluster: LocalCluster, line: string): Promise<string> {
  const { ca, cert, key } = cluster.certificates.of('admin');
  const tls = [`RAFTD_TLS_CA=${ca}`, `RAFTD_TLS_CERT=${cert}`, `RAFTD_TLS_KEY=${key}`];
  const raftctl = `raftctl() { ${join(BIN, 'raftctl')} "$@"; }`;
  const environment = [`RAFTD_ENDPOINTS=${cluster.endpoints}`, ...tls];
  return execute(cluster.directory, 'env', ...environment, 'bash', '-c', `${raftctl}; ${line}`);
}

/** Runs a command line under the program `script`, and answers yes. Rejects if it fails. */
export function onTerminal(script: string, cluster: LocalCluster, line: string): Promise<string> {
  const environment = [
    `RAFTD_ENDPOINTS=${cluster.endpoints}`,
    `PATH=${BIN}:${process.env['PATH']}`,
  ];
  const answered = ['bash', '-c', '"$0" -qec "$1" /dev/null <<< y', script, line];
  return execute(cluster.directory, 'env', ...environment, ...answered);
}

/** Starts a worker that runs until its client closes, and waits until it leads the job. */
export async function startJob(
  client: Client,
  name: string,
  options: object = {},
  body: (tick: Tick) => unknown = Date,
): Promise<void> {
  const quiet = { onError: Date, onNotice: Date };
  const all = { cron: '0 0 29 2 *', timezone: 'UTC', ttlMs: 600_000, ...quiet, ...options };
  client.schedule(name, all, body).catch(Date);
  await expect
    .poll(() => client.job(name).show())
    .toMatchObject({ cron: all.cron, worker: expect.any(String) });
}
