import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs, styleText } from 'node:util';

import { connect } from '@raftd/client';
import { readPems } from '@raftd/transport';

import { startCluster } from '../cluster/local-cluster.js';
import { NodeExited } from '../cluster/node-process.js';
import { allocatePorts } from '../cluster/ports.js';
import { NodeFaults, prepareNodes } from './node-faults.js';
import { servePlayground } from './playground.js';
import { Workers } from './workers.js';
import { SHELL } from '../platform.js';

const NODES_MAX = 9;

const EXIT_USAGE = 2;
const USAGE =
  'npm start -- [--secure] [--nodes N] [--port FIRST] [--data-dir DIR] [--no-playground]';

const OPTIONS = {
  secure: { type: 'boolean', default: false },
  nodes: { type: 'string', default: '3' },
  port: { type: 'string', default: '7401' },
  'data-dir': { type: 'string' },
  'no-playground': { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

function end(exitCode: number, reason: string): never {
  process.stderr.write(`npm start: ${reason.replace(/\s*\n\s*/g, ' ')}\n`);
  process.exit(exitCode);
}

function givenFlags(): ReturnType<typeof parseArgs<{ options: typeof OPTIONS }>>['values'] {
  try {
    return parseArgs({ options: OPTIONS }).values;
  } catch (error) {
    return end(EXIT_USAGE, `${(error as Error).message}; use ${USAGE}`);
  }
}

function wholeNumber(flag: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  return end(EXIT_USAGE, `${flag} must be a whole number from ${min} to ${max}, not '${text}'`);
}

/**
 * Handles a node that failed to start. Exits with the node's own code, which is 10 if its port or
 * data directory is in use.
 */
function endUnstarted(error: unknown): never {
  if (!(error instanceof NodeExited)) throw error;
  return end(error.exit.code ?? 1, error.reason);
}

// The shell may still have the settings and credentials of another cluster.
for (const name of Object.keys(process.env)) {
  if (/^RAFTD_(TLS_|API_TOKEN|PASSWORD|USER$)/.test(name))
    Reflect.deleteProperty(process.env, name);
}

const flags = givenFlags();
if (flags.help) {
  process.stdout.write(`${USAGE}\n`);
  process.exit(0);
}
const nodes = wholeNumber('--nodes', flags.nodes, 1, NODES_MAX);
const firstPort = wholeNumber('--port', flags.port, 0, 65_535 - NODES_MAX);
const ports =
  firstPort === 0
    ? await allocatePorts(nodes)
    : Array.from({ length: nodes }, (_, number) => firstPort + number);
const scratch = mkdtempSync(join(tmpdir(), 'raftd-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true, maxRetries: 3 }));
const directory = resolve(flags['data-dir'] ?? scratch);
const { secure } = flags;
if (!secure && existsSync(join(directory, 'certs', 'admin.crt'))) {
  end(EXIT_USAGE, `${directory} holds a secure cluster; add --secure`);
}
const script = flags['no-playground'] ? undefined : prepareNodes(scratch);
const cluster = await startCluster({
  shippedTiming: true,
  nodes,
  ports,
  secure,
  directory,
  ...(script !== undefined && { bin: () => script }),
}).catch(endUnstarted);
const { endpoints } = cluster;
const tls = secure ? cluster.certificates.of('admin') : undefined;

// After an error or a second signal, no process may stay behind.
process.prependListener('exit', () => void cluster.killAll());
let stopping = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => {
    if (stopping) process.exit(1);
    stopping = true;
    process.stdout.write('stopping\n');
    void cluster.stop().then(() => process.exit(0));
  });
}

async function findLeader(): Promise<string> {
  await using client = await connect(endpoints, { tls });
  for (;;) {
    const { leader: id } = await client.status();
    if (id !== undefined) return id;
  }
}

function startPlayground(): Promise<string> {
  const workers = new Workers({ endpoints, options: { tls } });
  process.prependListener('exit', () => workers.stop());
  const port = firstPort && firstPort + NODES_MAX;
  return servePlayground({
    nodes: new NodeFaults(cluster, scratch),
    workers,
    port,
    tls: tls && readPems(tls),
  });
}

const leader = await findLeader();
const nodeUrl = `${secure ? 'https' : 'http'}://${cluster.address('n1')}/`;
const url = script === undefined ? nodeUrl : await startPlayground();
const credentials = Object.entries(tls ?? {}).map(
  ([kind, path]) => `\n  ${SHELL.set(`RAFTD_TLS_${kind.toUpperCase()}`, path)}`,
);
const security = secure
  ? '\nTLS and authentication are on. The variables below log raftctl and connect() in as admin.' +
    `\nTo log in at ${nodeUrl}, use the output of "raftctl user token admin" as the password.`
  : '';
const bold = (text: string): string => styleText('bold', text);
process.stdout.write(`
${bold('raftd is up')}: ${nodes} nodes on ${endpoints}, ${leader} leads.
Data in ${directory}${directory === scratch ? ' (temporary)' : ''}.${security}

${bold(script === undefined ? 'Dashboard' : 'Dashboard and playground')}: ${url}

Try this in another ${SHELL.name}, in the same directory:
  ${SHELL.addBinToPath}
  ${SHELL.set('RAFTD_ENDPOINTS', endpoints)}${credentials.join('')}
  raftctl status
  raftctl put greeting hello
  raftctl get greeting
  ${SHELL.electCommand}
  raftctl election show billing
  ${SHELL.kill(cluster.node('n1').pid)}        # kills n1; the cluster keeps working

Ctrl-C stops the cluster.
`);
