// Runs a node for the playground, with the flags of raftd and a network that can be partitioned.

import { parseArgs } from 'node:util';
import { EXIT } from '@raftd/cli';
import { describeExit, exitReason } from '@raftd/cli/exit-reason';
import {
  checkSettings,
  collectSettings,
  KEYS,
  LogOutput,
  makeLogger,
  NO_REPAIR,
  NodeCertificates,
  openStderr,
  runNode,
} from '@raftd/node/internal';
import { partitioned } from './partitioned-network.js';

const output = new LogOutput(openStderr());

function fatal(error: unknown): never {
  const reason = exitReason(error);
  output.write(describeExit(reason));
  output.flush();
  process.exit(reason.exitCode);
}
process.on('uncaughtException', fatal);

const options = Object.fromEntries(KEYS.map((key) => [key, { type: 'string' } as const]));
const flags = parseArgs({ options }).values;
const settings = checkSettings(collectSettings(flags, process.env, undefined), NO_REPAIR);
const node = await runNode(settings, {
  log: makeLogger(settings, output),
  certificates: settings.tls && (await NodeCertificates.load(settings, settings.tls)),
  wrapNetwork: (network) => partitioned(network, settings),
  fatal,
});
let stopped: Promise<void> | undefined;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {
    stopped ??= node.stop().then(() => process.exit(EXIT.ok));
  });
}
process.stdout.write(`${settings.id} is ready\n`);
