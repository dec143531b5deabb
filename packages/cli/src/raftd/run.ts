import { isIPv6 } from 'node:net';
import { dirname, relative } from 'node:path';
import {
  LogOutput,
  makeLogger,
  NodeCertificates,
  type NodeLogger,
  openStderr,
  type RaftdSettings,
  type RunningNode,
  runNode,
  STOP_MAX_MS,
} from '@raftd/node/internal';
import { EXIT } from '../exit-codes.js';
import { describeExit, exitReason } from './exit-reason.js';
import { HelpShown, parseFlags } from './flags.js';
import { loadSettings } from './load-settings.js';
import type { SignalHandlers } from './signal-handlers.js';

const output = new LogOutput(openStderr());

export async function runRaftd(signals: SignalHandlers): Promise<void> {
  try {
    await run(signals);
  } catch (error) {
    if (!(error instanceof HelpShown)) end(error);
  }
}

async function run(signals: SignalHandlers): Promise<void> {
  // A closed stdout must not stop a node, or crash --help.
  process.stdout.on('error', () => undefined);
  const flags = parseFlags(process.argv.slice(2));
  const { settings, warnings } = loadSettings(flags, process.env);
  if (flags.checkConfig) {
    const { checkConfig } = await import('./check-config.js');
    process.stdout.write(await checkConfig({ settings, warnings }));
    return;
  }
  const certificates = settings.tls && (await NodeCertificates.load(settings, settings.tls));
  const log = makeLogger(settings, output);
  if (certificates !== undefined) signals.onReload = () => void certificates.reload(log, true);
  process.on('uncaughtException', (error) => endLogged(log, error));
  process.on('unhandledRejection', (error) => endLogged(log, error));
  signals.onIgnored = (signal) => log.info({ event: 'signal_ignored', signal }, 'signal ignored');
  signals.onStop = (signal) => {
    log.info({ event: 'stopping', signal }, 'stopping during start-up');
    exit(EXIT.ok);
  };
  const fatal = (error: Error): void => endLogged(log, error);
  const node = await runNode(settings, { log, fatal, certificates, warnings });
  signals.onStop = gracefulStop(node, log);
  process.stdout.on('error', (error) =>
    log.warn({ event: 'stdout_failed', error }, 'cannot write to stdout'),
  );
  process.stdout.write(readyLine(settings));
}

function readyLine({ id, listen, advertise, dataDirectory }: RaftdSettings): string {
  const bound = `${isIPv6(listen.host) ? `[${listen.host}]` : listen.host}:${listen.port}`;
  const address = advertise === bound ? bound : `${bound} (as ${advertise})`;
  const cwd = process.cwd();
  const path = relative(cwd, dataDirectory);
  const directory = path.startsWith('..') || cwd === dirname(cwd) ? dataDirectory : `./${path}`;
  return `raftd ${id} ready on ${address}, data in ${directory}\n`;
}

/**
 * Returns a signal handler that stops the node. The process exits with code 1 if a second signal
 * arrives or if stopping takes too long.
 */
function gracefulStop(node: RunningNode, log: NodeLogger): SignalHandlers['onStop'] {
  let stopping = false;
  return (signal) => {
    // Ignore a second SIGHUP, because both the shell and the kernel may send one when a terminal
    // closes.
    if (stopping && signal === 'SIGHUP') return;
    if (stopping) process.exit(EXIT.internal);
    stopping = true;
    log.info({ event: 'stopping', signal }, 'stopping');
    setTimeout(() => process.exit(EXIT.internal), STOP_MAX_MS).unref();
    node.stop().then(
      () => exit(EXIT.ok),
      (error: unknown) => endLogged(log, error),
    );
  };
}

function endLogged(log: NodeLogger, error: unknown): never {
  const { exitCode } = exitReason(error);
  if (exitCode === EXIT.internal)
    log.fatal({ event: 'internal_error', err: error }, 'internal error');
  return end(error);
}

function end(error: unknown): never {
  const reason = exitReason(error);
  output.write(describeExit(reason));
  return exit(reason.exitCode);
}

function exit(code: number): never {
  output.flush();
  process.exit(code);
}
