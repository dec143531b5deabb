import { X509Certificate } from 'node:crypto';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StatefulSet } from 'kubernetes-models/apps/v1/StatefulSet';
import { NetworkPolicy } from 'kubernetes-models/networking.k8s.io/v1/NetworkPolicy';
import { PodDisruptionBudget } from 'kubernetes-models/policy/v1/PodDisruptionBudget';
import { ConfigMap } from 'kubernetes-models/v1/ConfigMap';
import { Service } from 'kubernetes-models/v1/Service';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { requireProgram } from '../../src/index.js';
import { blocksOf, docsPage } from '../../src/page.js';
import { COMMITS, LAST_RELEASE } from '../../src/releases.js';
import { containerOf, EVERYTHING, find, makeSite, read, ROOT, WITH_SECRET } from './site.js';

const DEPLOY = join(ROOT, 'packages/cli/deploy');
const podOf = (resources) => find(resources, 'StatefulSet').spec.template.spec;

test('the chart has the version of the package', () => {
  const { version } = JSON.parse(read(ROOT, 'package.json'));
  const chart = parse(read(DEPLOY, 'helm/raftd/Chart.yaml'));
  expect(chart).toMatchObject({ version, appVersion: version });
});

test('the plain manifest is the chart with its defaults', async (context) => {
  const header =
    '# Generated from the Helm chart. See docs/operations/kubernetes.md.\n' +
    '# To regenerate: npx vitest run test/processes/kubernetes/chart.test.ts -u\n';
  // Versions of Helm differ in their blank lines.
  const manifest = (await makeSite(context).template()).replace(/^(# Source: .*)?\n/gm, '');
  await expect(header + manifest).toMatchFileSnapshot(join(DEPLOY, 'kubernetes/raftd.yaml'));
});

test('the chart passes helm lint, and its resources match the API schemas', async (context) => {
  const { run, render } = makeSite(context);
  const models = { ConfigMap, NetworkPolicy, PodDisruptionBudget, Service, StatefulSet };
  const shared = ['--set=backup.enabled=true,backup.existingClaim=nfs,spread.zones=none'];
  for (const values of [[...shared, WITH_SECRET], EVERYTHING]) {
    await run(['helm', 'lint', '--strict', './raftd', ...values]);
    const resources = await render(...values);
    for (const it of resources) if (it.kind in models) new models[it.kind](it).validate();
    const { volumeClaimTemplates: claims } = find(resources, 'StatefulSet').spec;
    const { volumes, containers } = podOf(resources);
    const names = (list) => list.map(({ name }) => name).sort();
    expect(names(containers[0].volumeMounts)).toEqual(
      names([...volumes, ...claims.map(({ metadata }) => metadata)]),
    );
  }
});

test('unknown values and other sizes are refused', async (context) => {
  const { render } = makeSite(context);
  for (const [value, field] of [
    ['replicas=4', 'replicas'],
    ['featureLevel=latest', 'featureLevel'],
    ['backup.enable=true', 'enable'],
    ['backup.enabled=true,backup.interval=1hr', 'interval'],
    ['backup.existingClaim=shared', 'backup.enabled'],
    ['resources.limit.memory=4Gi', 'limit'],
    ['probes.liveness.timeout=9', 'timeout'],
    ['probes.startup.periodSeconds=0', 'periodSeconds'],
    ['storage.size=10GB', 'size'],
    ['enabled=false', 'condition: raftd.enabled'],
    ['secretName=a,tls.certManager.enabled=true', 'either secretName'],
    ['secretName=a,auth.admin=root', 'auth.admin'],
    ['secretName=a,extraArgs={--http-hosts=a}', 'use extraHosts'],
    ['extraHosts={a}', 'extraHosts'],
    ['fullnameOverride=Locks', 'DNS label.*fullnameOverride'],
    [`fullnameOverride=${'a'.repeat(53)}`, '52 characters'],
  ]) {
    // The message starts with the command, which also has the field's name.
    await expect(render(`--set=${value}`)).rejects.toThrow(new RegExp(`Error: .*${field}`, 's'));
  }
});

test('a rollout goes on only after DNS caches of 30 s have the new address', async (context) => {
  const [{ readinessProbe }] = podOf(await makeSite(context).render()).containers;
  expect(readinessProbe.initialDelaySeconds).toBeGreaterThan(30);
});

test("a value changes one of a probe's times, and keeps the others", async (context) => {
  const { render } = makeSite(context);
  const [expected] = podOf(await render()).containers;
  expected.startupProbe.timeoutSeconds = 9;
  expected.livenessProbe.failureThreshold = 6;
  expected.readinessProbe.initialDelaySeconds = 0;
  const resources = await render(
    '--set=probes.startup.timeoutSeconds=9,probes.liveness.failureThreshold=6',
    '--set=probes.readiness.initialDelaySeconds=0',
  );
  expect(podOf(resources).containers).toEqual([expected]);
});

test("the last release's values give the same pods and network policy", async (context) => {
  const commit = COMMITS[LAST_RELEASE];
  requireProgram(context, 'git', ['-C', ROOT, 'cat-file', '-t', commit]);
  const [released, current, reused] = [1, 2, 3].map(() => makeSite(context));
  const archive = `git -C ${ROOT} archive ${commit}:packages/cli/deploy`;
  await released.run(['bash', '-ec', `${archive} | tar -x; rm -r raftd; cp -rL helm/raftd .`]);
  // With --reuse-values, Helm takes even the defaults from the installed release.
  writeFileSync(join(reused.cwd, 'raftd/values.yaml'), read(released.cwd, 'raftd/values.yaml'));
  for (const from of [
    [],
    ['--set-json=networkPolicy.from=[]'],
    ['--set=networkPolicy.from[0].podSelector.matchLabels.app=billing'],
  ]) {
    const render = async (site) => {
      const all = await site.render('--is-upgrade', '--set=image.tag=a', ...EVERYTHING, ...from);
      return all.filter(({ kind }) => !['Certificate', 'PrometheusRule'].includes(kind));
    };
    const before = await render(released);
    for (const site of [current, reused]) expect(await render(site)).toEqual(before);
  }
});

test("the guide's network policy admits the namespace beside Prometheus", async (context) => {
  const resources = await makeSite(context).render('-f', 'values.yaml');
  const [{ from }] = find(resources, 'NetworkPolicy').spec.ingress;
  expect(from).toContainEqual({ podSelector: {} });
  expect(JSON.stringify(from)).toContain('prometheus');
});

test('certificates have every name of the client Service', async (context) => {
  const { cwd, run, render } = makeSite(context);
  const [commands] = blocksOf(docsPage('operations/kubernetes', 'With certificate files'), 'sh');
  await run(['bash', '-ec', commands.slice(0, commands.indexOf('kubectl'))]);
  const certificate = new X509Certificate(read(cwd, 'tls/raftd-0.crt'));
  const { dnsNames } = find(await render(...EVERYTHING), 'Certificate', 'raftd-0').spec;
  for (const domain of ['', '.raftd', '.raftd.svc', '.raftd.svc.cluster.local']) {
    expect.soft(certificate.checkHost(`raftd-client${domain}`), domain).toBeDefined();
    expect.soft(dnsNames).toContain(`raftd-client${domain}`);
  }
});

test('with the secret, only its group reads it, and Prometheus has a token', async (context) => {
  const values = '--set=monitoring.serviceMonitor=true,extraHosts={raftd.example.com}';
  const resources = await makeSite(context).render(WITH_SECRET, values);
  const { volumes, securityContext } = podOf(resources);
  expect([volumes[0].secret.defaultMode, securityContext.fsGroup]).toEqual([0o440, 1000]);
  const [{ tlsConfig, authorization }] = find(resources, 'ServiceMonitor').spec.endpoints;
  expect(authorization.credentials).toEqual({ name: 'raftd-prometheus', key: 'prometheus.token' });
  expect(Object.keys(tlsConfig)).toEqual(['serverName', 'ca']);
  expect(containerOf(resources, 'raftd-1').variables.RAFTD_HTTP_HOSTS.split(',')).toEqual(
    expect.arrayContaining([
      tlsConfig.serverName,
      'raftd-1.raftd.raftd.svc.cluster.local',
      'raftd.example.com',
    ]),
  );
});

test('featureLevel and an IPv6 address reach the node, and restart the pods', async (context) => {
  const { cwd, run, render } = makeSite(context);
  const listen = '--set=extraArgs={--listen=[::]:7400}';
  const [held, free] = [await render(listen, '--set=featureLevel=9'), await render(listen)];
  expect(podOf(held)).not.toEqual(podOf(free));
  expect(containerOf(free, 'raftd-0').variables).not.toHaveProperty('RAFTD_FEATURE_LEVEL');
  const container = JSON.stringify(containerOf(held, 'raftd-0'));
  const { args, variables } = JSON.parse(container.replace(/\/(etc|var)\//g, `${cwd}$&`));
  await run(['raftctl', 'cert', 'init', '--out=etc/raftd/tls', '--peers', variables.RAFTD_PEERS]);
  const checked = await run(['raftd', ...args, '--check-config'], variables);
  expect(checked).toMatch(/feature-level: "?9/);
  expect(checked).toContain('[::]:7400');
  expect(checked).not.toContain('warning');
});

test('only an install may form a cluster, unless the values say otherwise', async (context) => {
  const { render } = makeSite(context);
  const bootstrap = async (...args) =>
    find(await render(...args), 'ConfigMap').data.RAFTD_BOOTSTRAP;
  expect(await bootstrap()).toBe('');
  expect(await bootstrap('--is-upgrade')).toBe('false');
  expect(await bootstrap('--set=bootstrap=false')).toBe('false');
  expect(await bootstrap('--is-upgrade', '--set=bootstrap=true')).toBe('true');
});

test('two dependencies share no name or pod with each other or the application', async (context) => {
  const { run, dependOn } = makeSite(context);
  await dependOn({ condition: 'raftd.enabled' }, { alias: 'job_Locks' });
  const render = async (...args: string[]) =>
    parseAllDocuments(await run(['helm', 'template', 'billing', './billing', ...args])).map((it) =>
      it.toJS(),
    );
  const values = ['raftd', 'job_Locks'].flatMap((name) =>
    EVERYTHING.map((flag) => flag.replace(/(?<=^--set=|,)/g, `${name}.`)),
  );
  const resources = await render('--set=raftd.enabled=true', ...values);
  const ids = resources.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  expect(ids).toEqual([...new Set(ids)]);
  const workloads = resources.filter(({ spec }) => spec?.template);
  const names = workloads.map(({ metadata }) => metadata.name);
  expect(new Set(names)).toEqual(new Set(['billing', 'billing-job-locks', 'billing-raftd']));
  for (const { kind, metadata, spec } of resources) {
    const selector = spec?.selector ?? spec?.podSelector;
    if (selector === undefined || kind === 'ServiceMonitor') continue;
    const labels = Object.entries(selector.matchLabels ?? selector);
    const selected = names.filter((_, at) =>
      labels.every(([key, value]) => workloads[at].spec.template.metadata.labels[key] === value),
    );
    expect(selected, kind).toEqual([metadata.name.replace(/-client$/, '')]);
  }

  expect(find(await render('--set=raftd.enabled=false'), 'StatefulSet', 'billing-raftd')).toBe(
    undefined,
  );
  // Without a server, nothing shows that this upgrade adds the dependency.
  const { data } = find(await render('--is-upgrade'), 'ConfigMap', 'billing-raftd');
  expect(data.RAFTD_BOOTSTRAP).toBe('false');
});

test('fullnameOverride replaces the name of the release everywhere', async (context) => {
  const { run, template } = makeSite(context);
  const other = ['helm', 'template', 'other', './raftd', '-n', 'raftd', ...EVERYTHING];
  expect(await run([...other, '--set=fullnameOverride=raftd'])).toBe(await template(...EVERYTHING));
});

test('OpenShift chooses the user and the group', async (context) => {
  const resources = await makeSite(context).render('--api-versions=security.openshift.io/v1');
  expect(JSON.stringify(resources)).not.toMatch(/runAsUser|runAsGroup|fsGroup/);
});

test('Prometheus gets the alert rules, and scrapes pods that are not ready', async (context) => {
  const resources = await makeSite(context).render(...EVERYTHING);
  const rules = parse(read(DEPLOY, 'prometheus/alerts.yaml'));
  expect(find(resources, 'PrometheusRule').spec).toEqual(rules);
  const { selector, endpoints } = find(resources, 'ServiceMonitor').spec;
  const { metadata, spec } = find(resources, 'Service');
  expect([selector.matchLabels, spec.publishNotReadyAddresses]).toEqual([metadata.labels, true]);
  const [{ serverName, keySecret }] = endpoints.map(({ tlsConfig }) => tlsConfig);
  expect(find(resources, 'Certificate', 'raftd-0').spec.dnsNames).toContain(serverName);
  expect(find(resources, 'Certificate', keySecret.name).spec.commonName).toBe('prometheus');
});

test('a node accepts a certificate that is issued as cert-manager is asked to', async (context) => {
  const { cwd, run, render } = makeSite(context);
  const resources = await render(...EVERYTHING);
  const { spec } = find(resources, 'Certificate', 'raftd-4');
  expect(spec.dnsNames).toContain('raftd-client.raftd.svc.cluster.local');
  const openssl = (line: string) =>
    run(`openssl req -x509 -config /dev/null -newkey rsa:2048 -nodes ${line}`.split(' '));
  await openssl('-subj /CN=ca -addext basicConstraints=CA:TRUE -keyout ca.key -out ca.crt');
  const names = [...spec.dnsNames.map((it) => `DNS:${it}`), `IP:${spec.ipAddresses[0]}`];
  const usages = spec.usages.flatMap((it) => it.match(/^\w+(?= auth)/)?.[0].concat('Auth') ?? []);
  await openssl(
    `-subj /OU=${spec.subject.organizationalUnits}/CN=${spec.commonName} ` +
      `-addext extendedKeyUsage=${usages} -addext subjectAltName=${names} ` +
      '-CA ca.crt -CAkey ca.key -keyout tls.key -out tls.crt',
  );
  for (const { secret } of podOf(resources).volumes[0].projected.sources) {
    for (const { key, path } of secret.items) {
      if (secret.name !== spec.secretName && key !== 'ca.crt') continue;
      cpSync(join(cwd, key), join(cwd, 'etc/raftd/tls', path));
    }
  }
  const container = JSON.stringify(containerOf(resources, 'raftd-4'));
  const { args, variables } = JSON.parse(container.replace(/\/(etc|var)\//g, `${cwd}$&`));
  const checked = await run(['raftd', ...args, '--check-config'], variables);
  expect(checked).toContain('advertise: raftd-4.raftd.raftd.svc:7400');
  expect(checked).not.toContain('warning');
});
