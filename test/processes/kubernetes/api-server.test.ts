import { spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { allocatePorts } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';
import { requireProgram } from '../../src/index.js';
import { blocksOf, docsPage, stepsOf } from '../../src/page.js';
import { COMMITS, LAST_RELEASE, type Release } from '../../src/releases.js';
import { EVERYTHING, find, makeSite, ROOT } from './site.js';

// `npm run soak -- kubernetes` runs this. No controller or kubelet runs, so no pod starts.
const SOAK = { skip: process.env['RAFTD_KUBE_APISERVER'] !== '1' };

async function startApiServer(context, { cwd, run }): Promise<void> {
  const [client, peer, port] = await allocatePorts(3);
  const token = randomUUID();
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  writeFileSync(join(cwd, 'signing.key'), privateKey.export({ type: 'pkcs1', format: 'pem' }));
  writeFileSync(join(cwd, 'tokens.csv'), `${token},test,test,system:masters\n`);
  const start = (name: string, args: string) => {
    const child = spawn(requireProgram(context, name), args.split(/\s+/), { cwd, stdio: 'ignore' });
    const exit = once(child, 'exit');
    onTestFinished(async () => void (child.kill('SIGKILL') && (await exit)));
  };
  const etcd = `http://127.0.0.1:${client}`;
  start(
    'etcd',
    `--listen-client-urls ${etcd} --advertise-client-urls ${etcd}
     --listen-peer-urls http://127.0.0.1:${peer}`,
  );
  start(
    'kube-apiserver',
    `--etcd-servers ${etcd} --bind-address 127.0.0.1 --secure-port ${port} --cert-dir api
     --advertise-address 127.0.0.1 --endpoint-reconciler-type none --token-auth-file tokens.csv
     --service-account-key-file signing.key --service-account-signing-key-file signing.key
     --service-account-issuer test --service-cluster-ip-range 10.96.0.0/16
     --disable-admission-plugins ServiceAccount`,
  );
  const cluster = {
    server: `https://127.0.0.1:${port}`,
    'certificate-authority': 'api/apiserver.crt',
  };
  const config = {
    clusters: [{ name: 'test', cluster }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    'current-context': 'test',
  };
  writeFileSync(join(cwd, 'kubeconfig'), JSON.stringify(config), { mode: 0o600 });
  const ready = () => run(['kubectl', 'get', '--raw', '/readyz']);
  await expect.poll(ready, { timeout: 120_000, interval: 1_000 }).toBe('ok');
}

test('kube-apiserver accepts the chart and the manifest', SOAK, async (context) => {
  const site = makeSite(context);
  await startApiServer(context, site);
  const shell = (script: string) => site.run(['bash', '-euc', script]);
  const get = async (kind: string) =>
    JSON.parse(await shell(`kubectl -n raftd get ${kind} raftd -o json`));
  for (const [heading, replicas] of [
    ['Install', 3],
    ['Upgrade', 3],
    ['Scale from three to five', 5],
    ['Scale from five to three', 3],
  ]) {
    for (const { command } of stepsOf(docsPage('operations/kubernetes', heading))) {
      if (/^(helm|raftctl cert|kubectl.* create) /.test(command)) await shell(command);
    }
    // As for an Ingress. It has no certificates of nodes.
    if (heading === 'Install')
      await shell('kubectl -n raftd create secret generic raftd-tls --from-literal=tls.crt=other');
    const { spec } = await get('statefulset');
    expect(spec.replicas).toBe(replicas);
    expect(spec.template.spec.volumes[0].secret.secretName).toBe('raftd-secret');
    expect((await get('configmap')).data.RAFTD_BOOTSTRAP).toBe(
      heading === 'Install' ? '' : 'false',
    );
  }

  await shell(blocksOf(docsPage('operations/kubernetes', 'Replace the secret'), 'sh')[0]);

  await shell('helm uninstall raftd -n raftd');
  await shell('kubectl label namespace raftd pod-security.kubernetes.io/enforce=restricted');
  const resources = await site.render(...EVERYTHING);
  const { template, volumeClaimTemplates } = find(resources, 'StatefulSet').spec;
  const claims = volumeClaimTemplates.map(({ metadata: { name } }) => ({
    name,
    persistentVolumeClaim: { claimName: name },
  }));
  const spec = { ...template.spec, volumes: [...template.spec.volumes, ...claims] };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'raftd-0' }, spec };
  const builtIn = resources.filter((it) => !/cert-manager|coreos/.test(it.apiVersion));
  const items = [...builtIn, ...volumeClaimTemplates, pod];
  writeFileSync(
    join(site.cwd, 'all.json'),
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
  );
  const apply = 'kubectl -n raftd apply --validate=strict --warnings-as-errors';
  expect((await shell(`${apply} --dry-run=server -f all.json`)).match(/created/g)).toHaveLength(9);

  // The manifest applies on top of the last one that was released.
  const manifest = 'packages/cli/deploy/kubernetes/raftd.yaml';
  await shell(`git -C ${ROOT} show ${COMMITS[LAST_RELEASE]}:${manifest} | ${apply} -f -`);
  expect(await shell(`${apply} -f ${ROOT}/${manifest}`)).toMatch(
    /statefulset.apps\/raftd (configured|unchanged)/,
  );
});

/**
 * A site with a running API server, and with a released chart in `released`. Chart 0.2.0 gave
 * volumes other names, which an upgrade must keep.
 */
async function startSite(context, release: Release = '0.2.0') {
  const site = makeSite(context);
  await startApiServer(context, site);
  const shell = (script: string) => site.run(['bash', '-euo', 'pipefail', '-c', script]);
  const deploy = `${COMMITS[release]}:packages/cli/deploy`;
  await shell(`git -C ${ROOT} archive ${deploy} | tar -x helm prometheus
    cp -rL helm/raftd released`);
  const list = async (kinds: string) =>
    JSON.parse(await shell(`kubectl get ${kinds} -l app.kubernetes.io/name -o json`)).items;
  const bootstraps = async () =>
    Object.fromEntries(
      (await list('configmaps')).map(({ metadata, data }) => [metadata.name, data.RAFTD_BOOTSTRAP]),
    );
  /** An equal result means that nothing was replaced or changed. */
  const installed = async () =>
    (await list('statefulsets,services,poddisruptionbudgets,networkpolicies')).map(
      ({ metadata: { name, uid }, spec }) => ({ name, uid, spec }),
    );
  return { ...site, shell, bootstraps, installed };
}

test('an application installs the chart, and adds a second copy later', SOAK, async (context) => {
  const { shell, dependOn, bootstraps } = await startSite(context);
  const raftd = { condition: 'raftd.enabled' };
  await dependOn(raftd);
  await shell('helm install billing ./billing --set raftd.enabled=true');
  expect(await bootstraps()).toEqual({ 'billing-raftd': '' });
  await dependOn(raftd, { alias: 'locks' });
  await shell('helm upgrade billing ./billing');
  expect(await bootstraps()).toEqual({ 'billing-raftd': 'false', 'billing-locks': '' });
  await shell('helm upgrade billing ./billing');
  expect(await bootstraps()).toEqual({ 'billing-raftd': 'false', 'billing-locks': 'false' });
  expect((await shell('kubectl get deployments,statefulsets -o name')).split(/\s/)).toEqual([
    'deployment.apps/billing',
    'statefulset.apps/billing-locks',
    'statefulset.apps/billing-raftd',
    '',
  ]);
});

test('a released installation upgrades in place, also as a dependency', SOAK, async (context) => {
  const { shell, dependOn, bootstraps, installed } = await startSite(context);
  await dependOn({ repository: 'file://../released' });
  // The released chart could only be the dependency of a chart without a Service of that name.
  await shell(`rm -r billing/templates
    helm install alone ./released -f values.yaml --set image.tag=0.2.0
    helm install wrapped ./billing --set raftd.image.tag=0.2.0`);
  const before = await installed();
  expect(before).toHaveLength(9);
  // The only change, for which the pods restart one at a time.
  for (const { spec } of before.filter((it) => it.spec.template))
    spec.template.spec.containers[0].readinessProbe.initialDelaySeconds = 35;
  await dependOn({});
  for (const flag of ['--reuse-values', '--reset-then-reuse-values']) {
    await shell(`helm upgrade alone ./raftd ${flag}; helm upgrade wrapped ./billing ${flag}`);
    expect(await installed()).toEqual(before);
    expect(await bootstraps()).toEqual({ alone: 'false', wrapped: 'false' });
  }
  await dependOn({}, { alias: 'locks' });
  await shell('helm upgrade wrapped ./billing --reset-then-reuse-values');
  expect(await installed()).toEqual(expect.arrayContaining(before));
  expect(await bootstraps()).toEqual({ alone: 'false', wrapped: 'false', 'wrapped-locks': '' });
});

test('the last release upgrades unchanged, and its volumes can grow', SOAK, async (context) => {
  const { cwd, shell, installed } = await startSite(context, LAST_RELEASE);
  await shell(`kubectl create namespace raftd; kubectl config set-context test --namespace raftd
    helm install raftd ./released -f values.yaml --set image.tag=a,storage.className=fast \\
      --set-json 'networkPolicy.from=[]'`);
  await shell(blocksOf(docsPage('operations/kubernetes', 'With certificate files'), 'sh')[0]);
  await shell('kubectl create secret generic raftd-secret --from-literal=raftd.secret=unused');
  const before = await installed();
  for (const flag of ['--reuse-values', '--reset-then-reuse-values']) {
    await shell(`helm upgrade raftd ./raftd ${flag}`);
    expect(await installed()).toEqual(before);
  }

  // This test does the work of the controllers: it binds claims, and finishes the deletion.
  const { template, volumeClaimTemplates: claims } = before[0].spec;
  const items = [0, 1, 2].map((at) => ({ ...claims[0], metadata: { name: `data-raftd-${at}` } }));
  items.push({
    ...{ apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name: 'fast' } },
    ...{ provisioner: 'test', allowVolumeExpansion: true },
  });
  writeFileSync(join(cwd, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await shell(`kubectl apply -f all.json
    kubectl patch pvc data-raftd-{0,1,2} --subresource=status -p '{"status":{"phase":"Bound"}}'`);
  const [patch, remove, upgrade] = stepsOf(
    docsPage('operations/kubernetes', 'Enlarge the volumes'),
  );
  expect((await shell(patch.command)).match(/patched$/gm)).toHaveLength(3);
  await shell(`${remove.command} --wait=false
    kubectl patch statefulset raftd -p '{"metadata":{"finalizers":null}}'
    ${upgrade.command}`);
  const [{ spec }] = await installed();
  expect(spec.template).toEqual(template);
  expect(spec.volumeClaimTemplates[0].spec.resources.requests.storage).toBe('20Gi');

  await shell(stepsOf(docsPage('operations/kubernetes', 'Upgrade'))[1].command);
  expect((await installed())[0].spec.template.spec.containers[0].image).toMatch(/:\d+\.\d+\.\d+/);
});
