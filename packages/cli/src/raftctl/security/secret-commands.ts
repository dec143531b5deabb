import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '@raftd/client';
import { coreOf } from '@raftd/client/internal';
import { parseClusterSecret, readClusterSecret } from '@raftd/transport';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { table } from '../output/table.js';
import { secretOf } from '../session/connect.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { isApp } from './app-commands.js';
import { nextStage, type Stage, stageOf } from './secret-stages.js';

const POLL_MS = 250;
const REPLACE = 'raftctl secret replace';

/** What a node reports of its secrets. */
interface NodeSecrets {
  readonly node: string;
  readonly uses: string | null;
  readonly trusts: readonly string[];
  /** Why that is unknown. */
  readonly problem: string | null;
}

export function addSecretCommands(program: Command, globals: () => GlobalOptions): void {
  const secret = program.command('secret').description("replace the cluster's secret");
  secret
    .command('status')
    .description('show the secrets that each node uses and trusts, and the next step')
    .action(() => status(globals()));
  secret
    .command('replace')
    .description('write the next of the three versions of --secret-file that replace the secret')
    .option('--force', 'go on although a node cannot be checked')
    .action(({ force }: { force?: boolean }) => replace(globals(), force === true));
}

function status(globals: GlobalOptions): Promise<void> {
  const { name, text } = ownSecret(globals);
  return withSession(globals, async ({ client, output }) => {
    const { ids } = parseClusterSecret(text);
    const nodes = await secretsOfNodes(client, globals);
    const stage = stageOf(text);
    const missing = [...lacking(nodes, text, name), ...unchecked(nodes)];
    const next = missing.length > 0 ? missing : await afterInstalling(client, stage, name);
    const own = { node: name, uses: ids[0], trusts: ids, problem: null };
    const rows = [...nodes, own].map(({ node, uses, trusts }) => [
      node,
      uses ?? 'unknown',
      trusts.toSorted().join(',') || 'unknown',
    ]);
    await output.text(
      { stage, uses: own.uses, trusts: ids, nodes, next },
      `${await table(['NODE', 'USES', 'TRUSTS'], rows)}\n${stepsOf(next)}`,
    );
  });
}

function replace(globals: GlobalOptions, isForced: boolean): Promise<void> {
  const { name, text, isFile } = ownSecret(globals);
  if (!isFile) throw new ExitError(EXIT.usage, '--secret-file must be a path, not the text');
  return withSession(globals, async ({ client, output, signal }) => {
    const { newSecret, overwriteSecret } = await import('./cert-files.js');
    const replaced = await nextStage(text, () => newSecret('next-secret'));
    // A node needs a moment to load a file that has just been installed.
    const deadlineMs = performance.now() + globals.timeoutMs;
    let nodes = await secretsOfNodes(client, globals);
    while (lacking(nodes, text, name).length > 0 && performance.now() < deadlineMs) {
      await sleep(POLL_MS, undefined, { signal });
      nodes = await secretsOfNodes(client, globals);
    }
    const missing = [...lacking(nodes, text, name), ...(isForced ? [] : unchecked(nodes))];
    if (missing.length > 0) throw new ExitError(EXIT.refused, `first ${missing.join('; ')}`);
    const stage = stageOf(replaced);
    const next = [
      `install ${name} on ${nodes.map(({ node }) => node).join(', ')}`,
      ...(stage === 'single'
        ? await forClients(client, name)
        : await afterInstalling(client, stage, name)),
    ];
    const files = overwriteSecret(name, replaced);
    const written = files.map((file) => `wrote ${file}\n`).join('');
    await output.text({ stage, files, next }, written + stepsOf(next));
  });
}

function ownSecret(globals: GlobalOptions): { name: string; text: string; isFile: boolean } {
  const source = secretOf(globals);
  if (source === undefined)
    throw new ExitError(
      EXIT.usage,
      "give the cluster's secret, as --secret-file or RAFTD_SECRET_FILE",
    );
  const isFile = !source.includes('-----BEGIN ');
  return { name: isFile ? source : 'raftd.secret', text: readClusterSecret(source), isFile };
}

async function secretsOfNodes(client: Client, globals: GlobalOptions): Promise<NodeSecrets[]> {
  const { probeNodes, probeOptionsOf } = await import('../doctor/probe.js');
  const { addresses } = coreOf(client).endpoints;
  const probed = await probeNodes(await client.status(), addresses, probeOptionsOf(globals));
  return probed.map(({ node: { id, address }, probe }) => {
    const node = id ?? address;
    const ids = probe.type === 'status' && probe.status.id === id && probe.status.secret?.ids;
    if (ids) return { node, uses: ids[0] ?? null, trusts: ids, problem: null };
    const problem =
      probe.type === 'status' ? `${address} does not report its secret` : probe.reason;
    return { node, uses: null, trusts: [], problem };
  });
}

/** The step for the nodes whose secrets are not those of the file. */
function lacking(nodes: readonly NodeSecrets[], text: string, file: string): string[] {
  const { ids } = parseClusterSecret(text);
  const others = nodes.filter(({ trusts, problem }) => !problem && trusts.join() !== ids.join());
  if (others.length === 0) return [];
  const newId = { single: undefined, trusted: ids.at(-1), used: ids[0] }[stageOf(text)];
  // An outdated copy of the file must not bring the old secret back.
  const ahead = others.find(({ uses }) => uses === newId);
  if (ahead !== undefined) return [`overwrite ${file} with the later version on ${ahead.node}`];
  return [`install ${file} on ${others.map(({ node }) => node).join(', ')}`];
}

function unchecked(nodes: readonly NodeSecrets[]): string[] {
  return nodes
    .filter(({ problem }) => problem !== null)
    .map(
      ({ node, problem }) =>
        `check the file on ${node} yourself (${problem}); "${REPLACE}" then needs --force`,
    );
}

/** What follows once every node has the file of this stage. */
async function afterInstalling(client: Client, stage: Stage, file: string): Promise<string[]> {
  switch (stage) {
    case 'single':
      return [`nothing on the nodes; to start a replacement, run: ${REPLACE}`];
    case 'trusted':
      return [...(await forClients(client, file)), `when all have it, run: ${REPLACE}`];
    case 'used':
      return ['issue any client certificates again', `run: ${REPLACE}`];
  }
}

async function forClients(client: Client, file: string): Promise<string[]> {
  const auth = await client.auth.status();
  const apps = auth.users.filter(({ name }) => isApp(auth, name));
  return [
    ...apps.map(({ name }) => `give the workers of ${name} the URL from: raftctl app url ${name}`),
    `give ${file}.crt to each client that has a copy of it`,
  ];
}

function stepsOf(steps: readonly string[]): string {
  return steps.map((step, at) => `${at === 0 ? 'next' : 'then'}: ${step}`).join('\n');
}
