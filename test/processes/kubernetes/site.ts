import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished, type TestContext } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { requireProgram } from '../../src/index.js';
import { blocksOf, docsPage } from '../../src/page.js';

export const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
export const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

// .ci/install installs Helm here.
process.env['PATH'] += `:${join(homedir(), '.cache/raftd/kubernetes/bin')}`;

/** Values that turn on every resource of the chart. */
export const EVERYTHING = [
  '--set=replicas=5,tls.certManager.enabled=true,backup.enabled=true,networkPolicy.enabled=true',
  '--set=monitoring.serviceMonitor=true,monitoring.alerts=true,monitoring.labels.release=watch',
  '--set=spread.hosts=preferred,spread.zones=required,nodeSelector.disk=ssd',
  '--set=image.pullSecrets={pull},storage.className=fast,podAnnotations.team=billing',
  '--set=tolerations[0].operator=Exists,extraArgs={--election-timeout=1s}',
];

export const WITH_SECRET = '--set=secretName=raftd-secret';

/** A directory with the packaged chart and the page's values file, as the page describes. */
export function makeSite(context: TestContext) {
  requireProgram(context, 'helm');
  const cwd = mkdtempSync(join(tmpdir(), 'raftd-kubernetes-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(join(ROOT, 'dist/cli/deploy/helm'), cwd, { recursive: true });
  writeFileSync(join(cwd, 'values.yaml'), blocksOf(docsPage('operations/kubernetes'), 'yaml')[0]);
  const env = {
    // A node warns about the test runner's RAFTD_ variables.
    ...Object.fromEntries(Object.entries(process.env).filter(([it]) => !it.startsWith('RAFTD_'))),
    PATH: `${join(ROOT, 'test/node_modules/.bin')}:${process.env['PATH']}`,
    KUBECONFIG: join(cwd, 'kubeconfig'),
  };
  const attempt = ([program, ...args]: string[], added = {}) =>
    new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
      execFile(program, args, { cwd, env: { ...env, ...added } }, (error, stdout, stderr) =>
        resolve({ code: error?.code ?? 0, stdout, stderr }),
      );
    });
  const run = async (command: string[], added = {}) => {
    const { code, stdout, stderr } = await attempt(command, added);
    if (code !== 0) throw new Error(`${command.join(' ')}: ${stdout}${stderr}`);
    return stdout;
  };
  const template = (...args: string[]) =>
    run(['helm', 'template', 'raftd', './raftd', '-n', 'raftd', ...args]);
  const render = async (...args: string[]) =>
    parseAllDocuments(await template(...args)).map((it) => it.toJS());
  /** Makes `billing`, a new application's chart, depend on these copies of the chart. */
  const dependOn = async (...dependencies: object[]) => {
    if (!existsSync(join(cwd, 'billing'))) await run(['helm', 'create', 'billing']);
    const chart = {
      ...{ apiVersion: 'v2', name: 'billing', version: '1.0.0', appVersion: '1' },
      dependencies: dependencies.map((it) => ({
        ...{ name: 'raftd', version: '*', repository: 'file://../raftd' },
        ...it,
      })),
    };
    writeFileSync(join(cwd, 'billing/Chart.yaml'), JSON.stringify(chart));
    await run(['helm', 'dependency', 'update', '--skip-refresh', 'billing']);
  };
  return { cwd, env, attempt, run, template, render, dependOn };
}

export const find = (resources, kind: string, name = 'raftd') =>
  resources.find((it) => it.kind === kind && it.metadata.name === name);

/** The arguments and variables of a pod's container, with `$(NAME)` expanded as Kubernetes does. */
export function containerOf(resources, pod: string) {
  const [{ args, env, envFrom }] = find(resources, 'StatefulSet').spec.template.spec.containers;
  const variables = { ...find(resources, 'ConfigMap', envFrom[0].configMapRef.name).data };
  const expand = (text: string) => text.replace(/\$\((\w+)\)/g, (all, it) => variables[it] ?? all);
  for (const { name, value, valueFrom } of env) {
    variables[name] = valueFrom?.fieldRef.fieldPath === 'metadata.name' ? pod : expand(value);
  }
  return { args: args.map(expand), variables };
}
