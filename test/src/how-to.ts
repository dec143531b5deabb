import { execFile } from 'node:child_process';
import { chownSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { LocalCluster } from '@raftd/scripts';
import { leaderOf } from './leader.js';
import { docsPage, patternOf, type Step, stepsOf } from './page.js';

export const BIN: string = fileURLToPath(new URL('../node_modules/.bin', import.meta.url));
const PATIENCE_MS = 90_000;
const NOBODY = 65_534;

/** Commands that are safe to repeat until the cluster has settled. */
const REPEATABLE = new RegExp(
  '^(curl|metrics|raftctl (--endpoints \\S+ )?(status|member list|doctor|snapshot verify|' +
    'leader transfer|election (ls|show|history)))',
);
/** raftctl prints this only if the machine is slow. */
const SLOW_NOTICE = /^raftctl: still trying to connect.*\n/gm;
/** The lowest fencing token in the examples. Later grants count up from it. */
const FIRST_TOKEN = 257509731106816n;

/**
 * Runs the `console` blocks of a page against a local cluster. The addresses and paths of
 * docs/operations/operations.md#conventions are replaced by local ones.
 */
export class HowTo {
  readonly #cluster: LocalCluster;
  /** The hosts `s1` to `s3` of a second site, at 10.1.0.N. */
  #second: HowTo | undefined;
  #backups: string;
  /** The `export` and function definitions so far. */
  readonly #definitions: string[] = [];
  /** Lines to add to each node's config file. */
  settings = '';
  /** The real token that takes the place of the lowest one in the examples. */
  firstToken: bigint = FIRST_TOKEN;

  constructor(cluster: LocalCluster) {
    this.#cluster = cluster;
    this.#backups = join(cluster.directory, 'backups');
    // As on a host, the data does not belong to root.
    if (process.getuid?.() === 0) chownSync(cluster.directory, NOBODY, NOBODY);
    this.#definitions.push(`export RAFTD_ENDPOINTS=${cluster.endpoints}`);
  }

  addSite(cluster: LocalCluster): void {
    this.#second = new HowTo(cluster);
    this.#second.#backups = this.#backups;
  }

  /** Runs one section of a page, or all of it. Throws if a command fails or prints other text. */
  async follow(page: string, heading?: string): Promise<void> {
    for (const step of stepsOf(docsPage(page, heading))) {
      if (step.command.includes('10.0.0.4') && !this.#cluster.ids.includes('n4'))
        await this.#cluster.addNode();
      const isSecond = step.host?.startsWith('s') === true || step.command.includes('10.1.0.');
      const site = (isSecond && this.#second) || this;
      await site.#take({ ...step, host: step.host?.replace('s', 'n') });
    }
  }

  async #take(step: Step): Promise<void> {
    if (step.command.includes('--config')) this.#configure(step.host ?? 'n1');
    if (/^(export |\w+\(\) )/.test(step.command)) this.#definitions.push(step.command);
    else if (/^(systemctl|runuser) /.test(step.command)) await this.#control(step);
    else await this.#run(step);
  }

  local(text: string, host = 'n1'): string {
    const cluster = this.#cluster;
    const { firstToken } = this;
    return text
      .replace(/10\.[01]\.0\.(\d):7400/g, (_, at: string) => cluster.address(`n${at}`))
      .replace(/\b2575097311068\d\d\b/g, (token) => `${BigInt(token) - FIRST_TOKEN + firstToken}`)
      .replaceAll('/var/lib/raftd', cluster.dataDirectory(host))
      .replaceAll('/etc/raftd/raftd.yaml', join(cluster.directory, `${host}.yaml`))
      .replaceAll('/mnt/backups', this.#backups);
  }

  async #control({ host = '', command, output }: Step): Promise<void> {
    const cluster = this.#cluster;
    const action = /^systemctl (start|stop|restart) raftd$/.exec(command)?.[1];
    if (action === 'stop' || action === 'restart') await cluster.kill(host, 'SIGTERM');
    if (action === 'stop' || (action === 'start' && cluster.node(host).running)) return;
    const line = action ? 'raftd --config /etc/raftd/raftd.yaml' : command;
    const [, ...flags] = this.local(line.replace('runuser -u raftd -- ', ''), host).split(' ');
    if (flags.includes('--config')) this.#configure(host);
    // This resolves at the ready line.
    await cluster.startNode(host, flags);
    if (output.includes('^C')) await cluster.kill(host, 'SIGINT');
    if (action === 'restart') await leaderOf(cluster);
  }

  #configure(host: string): void {
    const peers = this.#cluster.ids
      .slice(0, 3)
      .map((id, at) => `${id}=10.0.0.${at + 1}:7400`)
      .join();
    const config = `id: ${host}\npeers: ${peers}\ndata-dir: /var/lib/raftd\n${this.settings}`;
    writeFileSync(this.local('/etc/raftd/raftd.yaml', host), this.local(config, host));
  }

  async #run({ host, command, output }: Step): Promise<void> {
    const script = this.local(['exec 2>&1', ...this.#definitions, command].join('\n'), host);
    const expected = output.map((line) => this.local(line, host));
    const shouldFail = expected.some((line) => /^raftctl: (?!warning: )/.test(line));
    const deadlineMs = performance.now() + (REPEATABLE.test(command) ? PATIENCE_MS : 0);
    for (;;) {
      const { hasFailed, text } = await shell(script, this.#cluster.directory);
      const isSilent = command.startsWith('metrics') && text === '';
      if (hasFailed === shouldFail && !isSilent && isShown(text, expected)) return;
      if (performance.now() > deadlineMs)
        throw new Error(`${command} ${hasFailed ? 'failed with' : 'printed'}:\n${text}`);
      await sleep(500);
    }
  }
}

function shell(script: string, cwd: string): Promise<{ hasFailed: boolean; text: string }> {
  const env = { ...process.env, PATH: `${BIN}:${process.env['PATH']}`, RAFTD_CONFIG: '' };
  return new Promise((resolve) => {
    execFile('bash', ['-c', script], { cwd, env, timeout: PATIENCE_MS }, (error, text) =>
      resolve({ hasFailed: error !== null, text: text.replace(SLOW_NOTICE, '') }),
    );
  });
}

/**
 * Whether `lines` start the lines of `text`, apart from what differs between runs. `...` stands
 * for any lines but raftctl's errors and warnings.
 */
function isShown(text: string, lines: readonly string[]): boolean {
  const general = (line: string): string =>
    line
      .replace(/\b([0-9a-f]{8}|[0-9a-f]{32})\b|\d+(\.\d+)?( (KiB|MiB|B)\b)?/g, '0')
      .replace(/\b(leader|follower|pre-candidate|candidate)\b/g, 'role')
      .replace(/\s+/g, ' ');
  const patterns = lines.map((line) =>
    line === '...' ? '(?:(?!raftctl: ).*\\n)*' : `${patternOf(general(line))}.*\\n`,
  );
  return new RegExp(`^${patterns.join('')}$`).test(text.split('\n').map(general).join('\n'));
}
