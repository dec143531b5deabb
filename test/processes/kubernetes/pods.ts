import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { PATIENT } from '../../src/index.js';
import { containerOf, find, type makeSite, read, WITH_SECRET } from './site.js';

const SOON = { timeout: 60_000 };

/**
 * Stands in for Kubernetes: carries out `helm` and `kubectl` commands with real raftd processes.
 * A pod has a loopback port in place of its address, and directories in place of its volumes.
 */
export class Pods {
  readonly addresses: string[];
  readonly #site: ReturnType<typeof makeSite>;
  readonly #running = new Map();
  /** Claims that go away with their pod. */
  readonly #deletedClaims = new Set<string>();
  #values: string[] = [];
  #resources = [];
  /** The number of containers that have been started. */
  starts = 0;

  constructor(site: ReturnType<typeof makeSite>, ports: readonly number[]) {
    this.#site = site;
    this.addresses = ports.map((port) => `127.0.0.1:${port}`);
    onTestFinished(async () => {
      await Promise.all([...this.#running.keys()].map((pod) => this.#stop(pod)));
    }, 60_000);
  }

  get #set() {
    return find(this.#resources, 'StatefulSet').spec;
  }

  get #names(): string[] {
    return Array.from({ length: this.#set.replicas }, (_, at) => `raftd-${at}`);
  }

  logOf(pod: string): string {
    return this.#running.get(pod).log;
  }

  async helm([verb, ...args]: string[]): Promise<void> {
    expect(args.splice(0, 4)).toEqual(['raftd', './raftd', '-n', 'raftd']);
    const isReused = (arg: string): boolean => arg.endsWith('-reuse-values');
    const given = args.filter((arg) => !isReused(arg));
    this.#values = args.some(isReused) ? [...this.#values, ...given] : given;
    const phase = { install: [], upgrade: ['--is-upgrade'] }[verb];
    // `helm template` cannot look the Secret up. api-server.test.ts covers that.
    this.#resources = await this.#site.render(...phase, WITH_SECRET, ...this.#values);
    const surplus = [...this.#running.keys()].filter((pod) => !this.#names.includes(pod));
    for (const pod of surplus) await this.#stop(pod);
    this.#startMissing();
  }

  /** Returns what the command prints, if it is `exec`. */
  async kubectl(words: string[]): Promise<string> {
    const [verb, ...args] = words[0] === '-n' ? words.slice(2) : words;
    const [kind, ...names] = args.filter((arg) => !arg.startsWith('-'));
    const actions = {
      'create namespace': () => undefined,
      'create secret': () => {
        for (const [, file] of args.join(' ').matchAll(/--from-file=(\S+)/g)) {
          cpSync(join(this.#site.cwd, file), this.#volume(`${names[1]}/${basename(file)}`));
        }
      },
      'patch pvc': () => undefined,
      'delete statefulset': () => expect(args).toContain('--cascade=orphan'),
      'rollout status': () => this.#rollOut(),
      'delete pvc': () => names.forEach((claim) => this.#deleteClaim(claim)),
      'delete pod': async () => {
        await Promise.all(names.map((pod) => this.#stop(pod)));
        this.#startMissing();
      },
      wait: () => this.#probe(basename(kind), 'startupProbe'),
      cp: () =>
        cpSync(realpathSync(this.#path(kind)), this.#path(names[0]), {
          recursive: true,
          // A backup that is being written may be renamed during the copy.
          filter: (path) => !basename(path).includes('.') || path.endsWith('.backup'),
        }),
    };
    if (verb === 'exec') return this.#exec(kind, args.slice(args.indexOf('--') + 1));
    await (actions[`${verb} ${kind}`] ?? actions[verb])();
    return '';
  }

  #volume(name: string): string {
    return join(this.#site.cwd, 'volumes', name);
  }

  #path(place: string): string {
    const [pod, path] = place.split(':');
    return path === undefined ? join(this.#site.cwd, place) : this.#local(pod, path);
  }

  #deleteClaim(claim: string): void {
    if (this.#running.has(claim.replace(/^\w+-/, ''))) this.#deletedClaims.add(claim);
    else rmSync(this.#volume(claim), { recursive: true });
  }

  #local(pod: string, text: string): string {
    return text
      .replace('0.0.0.0:7400', `${pod}.raftd.raftd.svc:7400`)
      .replace(/raftd-(\d)\.raftd\.raftd\.svc:7400/g, (_, at) => this.addresses[at])
      .replace(/\/(etc|var)\/[^"]*/g, (path) => {
        // The root file system is read-only.
        const { volumeMounts } = this.#set.template.spec.containers[0];
        expect(volumeMounts.some(({ mountPath }) => path.startsWith(mountPath))).toBe(true);
        return join(this.#site.cwd, pod, path);
      });
  }

  #startMissing(): void {
    for (const pod of this.#names) if (!this.#running.has(pod)) this.#start(pod);
  }

  #start(pod: string): void {
    const { template, volumeClaimTemplates } = this.#set;
    rmSync(join(this.#site.cwd, pod), { recursive: true, force: true });
    for (const { name, mountPath } of template.spec.containers[0].volumeMounts) {
      const isClaim = volumeClaimTemplates.some(({ metadata }) => metadata.name === name);
      const secret = template.spec.volumes.find((it) => it.name === name)?.secret;
      const volume = this.#volume(isClaim ? `${name}-${pod}` : secret.secretName);
      const path = this.#local(pod, mountPath);
      for (const directory of [volume, dirname(path)]) mkdirSync(directory, { recursive: true });
      symlinkSync(volume, path);
    }
    const container = JSON.stringify(containerOf(this.#resources, pod));
    const { args, variables } = JSON.parse(this.#local(pod, container));
    const env = { ...this.#site.env, ...variables };
    const child = spawn('raftd', [...args, ...PATIENT], {
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const running = { child, exit: once(child, 'close'), template, variables, log: '' };
    child.stderr.on('data', (bytes) => (running.log += bytes));
    this.#running.set(pod, running);
    this.starts += 1;
  }

  async #stop(pod: string): Promise<void> {
    const { child, exit } = this.#running.get(pod);
    child.kill();
    await exit;
    this.#running.delete(pod);
    if (this.#deletedClaims.delete(`data-${pod}`)) this.#deleteClaim(`data-${pod}`);
  }

  /** Replaces outdated pods one at a time, from the last, each when all pods are ready. */
  async #rollOut(): Promise<void> {
    const ready = () => Promise.all(this.#names.map((pod) => this.#probe(pod, 'readinessProbe')));
    await ready();
    for (const pod of this.#names.reverse()) {
      if (isDeepStrictEqual(this.#running.get(pod).template, this.#set.template)) continue;
      await this.#stop(pod);
      this.#start(pod);
      await ready();
    }
    await Promise.all(this.#names.map((pod) => this.#probe(pod, 'livenessProbe')));
  }

  async #probe(pod: string, probe: string): Promise<void> {
    const { scheme, path } = this.#set.template.spec.containers[0][probe].httpGet;
    const url = this.#local(pod, `${scheme.toLowerCase()}://0.0.0.0:7400${path}`);
    const ca = read(this.#site.cwd, 'raftd.secret.crt');
    const passes = async () => {
      const { status } = await httpGet(url, { ca }).catch(() => ({}));
      return status === 200 || `${pod} failed its ${probe}: ${this.logOf(pod).slice(-3_000)}`;
    };
    await expect.poll(passes, SOON).toBe(true);
  }

  async #exec(pod: string, command: string[]): Promise<string> {
    const { stdout, stderr } = await this.#site.attempt(
      command.map((word) => this.#local(pod, word)),
      { ...this.#running.get(pod).variables, RAFTD_ENDPOINTS: this.#local(pod, '0.0.0.0:7400') },
    );
    // Unlike a pod, the test may run as root.
    const messages = stderr.replace(/.*files belong to root.*\n/, '');
    return (stdout + messages).replaceAll(join(this.#site.cwd, pod), '');
  }
}
