// The sections of the operators' pages that the tests follow, each with what a reader does for its
// sentences. `HowTo` runs the commands by itself, and fails if a page no longer has a sentence.

import { expect } from 'vitest';
import type { Reading, Sentences } from '../../src/how-to.js';
import { sectionsOf } from '../../src/page.js';
import { CONFIG, type Deployment, EVENTUALLY, shipped } from './site.js';

type Action = (reading: Reading & { site: Deployment }) => unknown;

const follow: Action = ({ link }) => link();
/** For a sentence that names a command without telling the reader to run it now. */
const ignore: Action = () => undefined;

/** The shipped settings, as the comment in that file says to change them. */
function settingsOf(site: Deployment, id: string): string {
  return shipped('systemd/raftd.yaml')
    .replace(/n1(?!=)/g, id)
    .replace(/^peers: .*/m, `peers: ${site.peers}`);
}

const SET_ADDRESSES = 'In `raftd.yaml`, set the addresses';
const ADD_USERS = 'Give the workers copies of `raftd.secret.crt` and `billing.token`';

const withToken = (host: string, user: string): Action => {
  return ({ site }) => site.copy(site.others.get(host), 'raftd.secret.crt', `${user}.token`);
};
const filesOf = (name: string): string[] => [`tls/${name}.crt`, `tls/${name}.key`];

/** Replaces the CA file of the service `billing`. */
async function giveCa({ site }: { site: Deployment }): Promise<void> {
  site.worker.write('ca.crt', site.own.read(site.ca));
  await site.worker.run('install -o billing -m 400 ca.crt /opt/billing');
}

/** Gives the new CAs to the service `billing`, and to the workers of the application `shop`. */
async function giveTrust({ site }: { site: Deployment }): Promise<void> {
  await giveCa({ site });
  await site.admin('raftctl app url shop > billing.url');
  site.copy(site.worker, 'billing.url');
  await site.worker.run('install -o billing -m 400 billing.url /etc/raftd');
}

export async function giveCredentials(site: Deployment): Promise<void> {
  await giveCa({ site });
  await site.worker.run('install -o billing -m 400 billing.token /opt/billing');
  site.configureWorker({
    RAFTD_ENDPOINTS: site.addresses.join(),
    RAFTD_TLS_CA: '/opt/billing/ca.crt',
    RAFTD_API_TOKEN_FILE: '/opt/billing/billing.token',
  });
}

const DEPLOYMENT: Record<string, Record<string, Action>> = {
  'start-with-one-node': {
    'Write `raftd.yaml`': ({ hosts, block }) => hosts.get('n1').write('raftd.yaml', block),
    '[Prepare the host]': ({ link }) => link({ instead: { [SET_ADDRESSES]: ignore } }),
    '[start the node]': follow,
    // The tests do not install PM2.
    '`pm2 startup` shows how to start PM2 at boot.\n\n```sh': ignore,
    'start your workers': async ({ site }) => {
      // The node listens only on its own host.
      site.others.set('worker', site.nodes.get('n1'));
      await site.installWorker('127.0.0.1:7400');
      await site.worker.run('systemctl start billing');
    },
  },
  'turn-on-tls': {
    '[Create the secret]': follow,
    '[install it]': follow,
    "Replace the node's settings": ({ site, hosts }) =>
      hosts.get('n1').write(CONFIG, settingsOf(site, 'n1')),
    'Stop the workers': ({ site }) => site.worker.run('systemctl stop billing'),
    '[Log in]': ({ link }) => link({ replace: { ',10.0.0.2:7400,10.0.0.3:7400': '' } }),
    '[add a user for each service]': follow,
    'start the workers': ({ site }) => site.worker.run('systemctl start billing'),
  },
  'grow-to-three-nodes': {
    'Deploy the workers with all three addresses': async ({ site }) => {
      for (const id of ['n2', 'n3']) await site.addHost(id);
      site.configureWorker({ RAFTD_ENDPOINTS: site.addresses.join() });
      await site.worker.run('systemctl restart billing');
    },
    '[Add the nodes]': async ({ link }) => {
      const instead = { '[Update the lists of nodes]': ignore };
      await link({ on: ['n2'], replace: { n4: 'n2', '0.0.4': '0.0.2' }, instead });
      await link({ on: ['n3'], replace: { n4: 'n3', '0.0.4': '0.0.3' } });
    },
  },
  'create-the-secret': {},
  'prepare-the-hosts': {
    'the files of the directory `systemd`': ({ hosts }) => {
      for (const host of hosts.values())
        host.write('raftd.service', shipped('systemd/raftd.service'));
    },
    [SET_ADDRESSES]: ({ site, hosts }) => {
      for (const [id, host] of hosts) host.write('raftd.yaml', settingsOf(site, id));
    },
    'First mount a disk': async ({ site, hosts }) => {
      for (const [id, host] of hosts) {
        await site.network.mount(host, site.prefix, '/mnt/backups');
        // Real hosts have different system users, so that `useradd` would choose different ids.
        await host.run(`for n in $(seq ${id.slice(1)}); do useradd --system other$n; done`);
      }
    },
  },
  'install-the-secret': {
    'Copy `raftd.secret` to each host': ({ site, hosts }) => {
      for (const host of hosts.values()) site.copy(host, 'raftd.secret');
    },
  },
  'start-the-nodes': {},
  'log-in': {},
  'run-a-program-on-the-leading-host': {
    'Add `--pass-credentials`': ({ site }) =>
      site.worker.write('raftd-worker@.service', shipped('systemd/raftd-worker@.service')),
    'Copy `billing.url`': ({ site }) => site.copy(site.worker, 'billing.url'),
  },
};

const BACKUPS: Record<string, Record<string, Action>> = {
  'schedule-backups': {},
  'verify-a-backup': {},
  'save-a-backup-now': {},
  '1-stop-the-workers-and-the-nodes': {},
  '2-choose-a-file': {},
  '3-restore-it': {
    'Copy `chosen.backup` to every host': ({ site }) => {
      const [first, ...others] = site.nodes.values();
      for (const host of others) host.write('chosen.backup', first.read('chosen.backup'));
    },
  },
  '5-start-the-workers': {},
  '6-decide-about-the-work-since-the-backup': {
    '`raftctl doctor`, the alerts': async ({ site }) =>
      expect(await site.admin('raftctl doctor || true')).toContain('nothing shows whether'),
    // recovery/gap.test.ts runs these commands.
    'has run with `raftctl job skip': ignore,
    'run the others with `raftctl job retry': ignore,
    'Correct its key with `raftctl put checkpoint/NAME JSON`': ({ site }) =>
      site.admin(`raftctl put checkpoint/billing '{"done":2}'`),
    'Then run `raftctl election resume NAME`': ({ site }) =>
      site.admin('raftctl election resume billing'),
  },
  'the-second-site': {
    '[create a secret]': follow,
    '[Prepare its hosts]': follow,
    '[install the secret]': follow,
    'the administrator its secret': ({ site }) => {
      site.definitions.push('export RAFTD_SECRET_FILE=raftd.secret');
      site.definitions.push(`export RAFTD_ENDPOINTS=${site.addresses.join()}`);
    },
  },
  'run-a-restore-drill': {
    '[Choose a file]': ({ link }) => link({ replace: { '/mnt/backups': '/mnt/production' } }),
    '[restore it]': ({ link }) => link({ on: ['n1'] }),
  },
  'make-a-staging-copy': { '[Restore that file]': follow },
  'switch-to-a-standby-site': {
    "Give the workers the standby's endpoints": ignore,
    '[Restore a backup]': follow,
  },
};
BACKUPS['restore-a-backup'] = {
  ...BACKUPS['3-restore-it'],
  ...BACKUPS['6-decide-about-the-work-since-the-backup'],
};

const RECOVERY: Record<string, Record<string, Action>> = {
  recovery: {},
  'recover-a-single-node': { '[restore a backup]': follow },
  'after-a-start-without-the-data': {
    '[Stop the workers and the node]': follow,
    "correct the node's directory": ({ hosts }) =>
      hosts
        .get('n1')
        .edit(CONFIG, (text) => text.replace('/var/lib/raftd-other', '/var/lib/raftd')),
    '[Start the workers]': follow,
    '[decide about the work in between]': follow,
  },
  'replace-a-dead-node': { '[Add a node]': ({ link }) => link({ on: ['n4'] }) },
  'repair-one-node': {},
  'rejoin-automatically': {},
  'recover-from-the-loss-of-a-majority': {
    '[Repair the other nodes]': async ({ link }) => {
      await link({ replace: { n3: 'n2', '0.0.3': '0.0.2' } });
      await link();
    },
    '[Start the workers]': follow,
    '[decide about the work in between]': follow,
  },
};

const OPERATIONS: Record<string, Record<string, Action>> = {
  ...commandsOnly('check-the-cluster', 'see-who-leads', 'transfer-leadership', 'evict-a-leader'),
  ...commandsOnly('pause-an-election', 'bind-keys-to-an-election', 'advance-a-fence'),
  ...commandsOnly('restart-a-node', 'move-the-raft-leadership'),
  'add-a-node': {
    '[Prepare its host]': follow,
    '[install the secret]': follow,
    'If it stays a learner, run `raftctl doctor`': ignore,
    '[Update the lists of nodes]': ({ link }) => link({ on: undefined }),
  },
  'remove-a-node': {
    '[update the lists of nodes]': ({ site, link }) => site.nodes.delete('n4') && link(),
  },
  'update-the-lists-of-nodes': {
    'in the config file or the flags, to the present members': ({ site, hosts }) => {
      for (const host of hosts.values())
        host.edit(CONFIG, (text) => text.replace(/^peers: .*/m, `peers: ${site.peers}`));
    },
    'a new URL from `raftctl app url NAME`': ignore,
    '`RAFTD_ENDPOINTS` of your workers and your own shell': ({ site }) => {
      site.configureWorker({ RAFTD_ENDPOINTS: site.addresses.join() });
      site.definitions.push(`export RAFTD_ENDPOINTS=${site.addresses.join()}`);
    },
  },
};

const onEachNode = async ({ site, link }: Parameters<Action>[0]): Promise<void> => {
  for (const [id, { address }] of site.nodes)
    await link({ replace: { n2: id, '10.0.0.2': address } });
};

const OTHERS: Record<string, Record<string, Action>> = {
  'applications#add-an-application': {},
  'security#lost-admin-credentials': {},
  'security#a-stolen-secret': {
    '[Replace the secret]': follow,
    'Give every worker a new token or URL': async ({ site }) => {
      await site.admin('raftctl user token billing > billing.token');
      site.copy(site.worker, 'billing.token');
      await site.worker.run('install -o billing -m 400 billing.token /opt/billing');
    },
    '[Revoke all other logins]': follow,
  },
  'security#a-stolen-token': {},
  'certificates#replace-the-secret': {
    'For each of these stages, `raftctl secret replace`': ignore,
    '[Install the file]': follow,
    'the URL from `raftctl app url billing`': giveTrust,
    '[Install the second file]': follow,
    '[Install the last file]': follow,
    'by repeating step 3': giveTrust,
  },
  'certificates#use-certificate-files': {
    'put these settings in place of `secret-file`': ({ site, hosts, block }) => {
      site.ca = 'tls/ca.crt';
      for (const [id, host] of hosts)
        host.edit(CONFIG, (text) => text.replace(/^secret-file.*\n/m, block.replaceAll('n1', id)));
    },
  },
  'certificates#install-the-certificates': {
    "Copy `ca.crt` and the node's own two files": ({ site, hosts }) => {
      for (const [id, host] of hosts) site.copy(host, 'tls/ca.crt', ...filesOf(id));
    },
  },
  'certificates#renew-all-certificates': { '[the nodes]': follow },
  'certificates#use-your-own-ca': { 'run `raftctl member add` for a new node': ignore },
  'monitoring#alerts-and-grafana': {
    'Copy that file': withToken('prometheus', 'prometheus'),
    'Configure Prometheus': async ({ site }) => {
      const host = site.others.get('prometheus');
      for (const file of ['prometheus.yaml', 'alerts.yaml'])
        host.write(file, shipped(`prometheus/${file}`).replaceAll('interval: 15s', 'interval: 1s'));
      await host.run('install -m 644 prometheus.yaml alerts.yaml /etc/prometheus');
      await host.run('install -d -o prometheus /var/lib/prometheus');
      host.start(
        'runuser -u prometheus -- prometheus --config.file /etc/prometheus/prometheus.yaml',
      );
    },
    'Check that the query `up{job="raftd"}` gives 1 for each node': async ({ site }) => {
      const query = `curl -sSg 'http://127.0.0.1:9090/api/v1/query?query=sum(up{job="raftd"})'`;
      const host = site.others.get('prometheus');
      await expect.poll(() => host.run(query), EVENTUALLY).toContain('"3"]');
    },
  },
  'upgrading#upgrade-a-cluster': {
    'run `systemctl edit raftd` and add': async ({ hosts, block }) => {
      for (const host of hosts.values()) await host.run('systemctl edit raftd', block);
    },
    '[restart the node]': onEachNode,
  },
  ...commandsOnly(
    ...['nobody-leads', 'two-workers-seem-to-lead', 'a-job-ran-twice-or-not-at-all'].map(
      (anchor) => `troubleshooting#${anchor}`,
    ),
    'troubleshooting#every-write-is-refused',
    'troubleshooting#failover-is-slow',
  ),
};

function commandsOnly(...places: string[]): Record<string, Record<string, Action>> {
  return Object.fromEntries(places.map((place) => [place, {}]));
}

function under(prefix: string, sections: Record<string, Record<string, Action>>) {
  return Object.fromEntries(Object.entries(sections).map(([name, it]) => [prefix + name, it]));
}

export const SECTIONS: Record<string, Sentences> = {
  ...under('operations/deployment#', DEPLOYMENT),
  ...under('operations/backups#', BACKUPS),
  ...under('operations/recovery#', RECOVERY),
  ...under('operations/operations#', OPERATIONS),
  ...under('operations/', OTHERS),
  'reference/security#add-a-user-with-a-role': {
    [ADD_USERS]: ({ site }) => {
      site.copy(site.worker, 'billing.token');
      return giveCredentials(site);
    },
  },
  ...commandsOnly(...sectionsOf('runbook').keys()),
  'runbook#raftdelectionstuck': { '`raftctl election set --lock-delay` sets': ignore },
};
