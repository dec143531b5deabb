import { parseArgs, styleText } from 'node:util';

import { connect } from '@raftd/client';

import { startCluster } from '../cluster/local-cluster.js';
import { NodeExited } from '../cluster/node-process.js';

const FIRST_PORT = 7_401;

const EXIT_USAGE = 2;
const USAGE = 'npm start -- [--nodes N] [--data-dir DIR]';

interface Flags {
  readonly nodes: string;
  readonly 'data-dir'?: string | undefined;
}

function end(exitCode: number, reason: string): never {
  process.stderr.write(`npm start: ${reason.replace(/\s*\n\s*/g, ' ')}\n`);
  process.exit(exitCode);
}

function givenFlags(): Flags {
  const nodes = { type: 'string', default: '3' } as const;
  try {
    const help = { type: 'boolean' } as const;
    const { values } = parseArgs({ options: { nodes, 'data-dir': { type: 'string' }, help } });
    if (values.help === true) {
      process.stdout.write(`${USAGE}\n`);
      process.exit(0);
    }
    return values;
  } catch (error) {
    return end(EXIT_USAGE, `${(error as Error).message}; use ${USAGE}`);
  }
}

function nodeCount(text: string): number {
  const nodes = Number(text);
  if (Number.isInteger(nodes) && nodes >= 1 && nodes <= 9) return nodes;
  return end(EXIT_USAGE, `--nodes must be a whole number from 1 to 9, not '${text}'`);
}

/** With the node's own exit code: 10 where its port or its data are in use. */
function endUnstarted(error: unknown): never {
  if (!(error instanceof NodeExited)) throw error;
  return end(error.exit.code ?? 1, error.reason);
}

const flags = givenFlags();
const nodes = nodeCount(flags.nodes);
const directory = flags['data-dir'];
const cluster = await startCluster({
  nodes,
  ports: Array.from({ length: nodes }, (_, number) => FIRST_PORT + number),
  ...(directory === undefined ? {} : { directory }),
}).catch(endUnstarted);

async function leader(): Promise<string> {
  await using client = await connect(cluster.endpoints);
  for (;;) {
    const { leader: id } = await client.status();
    if (id !== undefined) return id;
  }
}

const bold = (text: string): string => styleText('bold', text);
process.stdout.write(`
${bold('raftd is up')}: ${nodes} nodes on ${cluster.endpoints}, ${await leader()} leads.
Data in ${cluster.directory}${directory === undefined ? ' (temporary)' : ''}.

Try this in another terminal, in the same directory:
  export PATH="$PWD/node_modules/.bin:$PATH"
  export RAFTD_ENDPOINTS=${cluster.endpoints}
  raftctl status
  raftctl put greeting hello
  raftctl get greeting
  raftctl elect billing -- sh -c 'echo "I lead with token $RAFTD_TOKEN"; sleep 60'
  raftctl election show billing
  kill -9 ${cluster.node('n1').pid}        # kills n1; the cluster keeps working

Ctrl-C stops the cluster.
`);

let stopping = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => {
    if (stopping) process.exit(1);
    stopping = true;
    process.stdout.write('stopping\n');
    void cluster.stop().then(() => process.exit(0));
  });
}
