// The pages with which the manual's index starts. guide-programs.test.ts runs the commands of
// those that use a development node.

import { chmodSync } from 'node:fs';
import { posix } from 'node:path';

import { findDatabaseProgram, startPostgres } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { execute } from '../../src/execute.js';
import { filesOf } from '../../src/guide.js';
import { HowTo, type Sentences } from '../../src/how-to.js';
import { requireProgram } from '../../src/index.js';
import { PACKAGE } from '../../src/machine/machine.js';
import { createNetwork } from '../../src/machine/programs.js';
import { blocksOf, docsPage, sectionsOf } from '../../src/page.js';
import { Deployment, EVENTUALLY } from './site.js';

test('the path has at most five pages and 5,000 words, and each page leads to the next', () => {
  const [, first] = docsPage('README').split(/^## /m);
  const names = [...first.matchAll(/^\d+\. \[.*\]\((.*)\.md\)/gm)].map(([, name]) => name);
  expect(names.length).toBeGreaterThan(0);
  expect(names.length).toBeLessThanOrEqual(5);
  const pages = names.map((name) => docsPage(name));
  expect(pages.join('').match(/\S+/g).length).toBeLessThanOrEqual(5_000);
  const following = pages.map((page, at) =>
    posix.join(names[at], '..', /\]\(([^)]*)\.md[^)]*\)\.\n$/.exec(page)[1]),
  );
  expect(following).toEqual([...names.slice(1), 'README']);
});

/** For a sentence that names a command without telling the reader to run it now. */
const ignore = () => undefined;

test('the path ends with a job that runs on a secure cluster', async (context) => {
  requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
  requireProgram(context, 'psql');
  await using network = await createNetwork(context);
  await using database = await startPostgres();
  // The worker's machine reaches PostgreSQL through the socket in this directory.
  chmodSync(database.directory, 0o711);
  const site = await Deployment.create(network, ['n1', 'n2', 'n3']);
  const { worker } = site;
  const psql = (sql: string) => execute('.', 'psql', '-XAtc', sql, database.url);
  const tutorial = docsPage('guides/tutorial');
  const files = filesOf(
    tutorial + docsPage('guides/cluster') + docsPage('operations/applications'),
  );

  const sections: Record<string, Sentences> = {
    'guides/cluster#create-the-secret': {},
    'guides/cluster#start-the-nodes': {
      'Copy that file': ({ hosts }) => {
        for (const [id, host] of hosts) {
          host.write('raftd.yaml', files.get('raftd.yaml').replace('id: n1', `id: ${id}`));
          site.copy(host, 'raftd.secret');
        }
      },
    },
    'guides/cluster#check-the-cluster': {
      'expect a warning about backups': async () =>
        expect(await site.admin('raftctl doctor')).toMatch(/backup +warning/),
    },
    'operations/applications#add-an-application': {},
    'operations/applications#prepare-the-database': {
      'Create your tables': async () => {
        await psql('CREATE USER billing; GRANT CREATE ON SCHEMA public TO billing');
        for (const [, , sql] of tutorial.matchAll(/psql -qc (['"])(CREATE.*)\1/g))
          await psql(`SET ROLE billing; ${sql}`);
      },
    },
    'operations/applications#start-the-workers': {
      'Copy both files': async () => {
        const variables = files
          .get('billing.env')
          .replace(/raftds:.*/, site.own.read('billing.url').toString().trim())
          .replace('db.internal', `${database.directory}\nPGPORT=${database.port}`)
          .replace('PGDATABASE=billing', 'PGDATABASE=postgres');
        worker.write('billing.env', variables);
        worker.write('billing.service', files.get('billing.service'));
        worker.write('/opt/billing/billing.mjs', files.get('billing.mjs'));
        await worker.run(`cd /opt/billing; mkdir node_modules; chmod -R a+rX .
          ln -s ${PACKAGE} node_modules/raftd; ln -s ${PACKAGE}/test/node_modules/pg node_modules`);
      },
      'To deploy a new version': () =>
        expect.poll(() => site.admin('raftctl job list'), EVENTUALLY).toContain(' idle '),
    },
    'operations/applications#check-the-job': { 'each `raftctl job` command': ignore },
  };
  const withCommands = ['guides/cluster', 'operations/applications']
    .flatMap((page) => [...sectionsOf(page)])
    .filter(([, text]) => blocksOf(text, '(?:sh|console)').length > 0);
  expect(Object.keys(sections)).toEqual(expect.arrayContaining(withCommands.map(([it]) => it)));
  const howTo = new HowTo(sections);
  const replace = { '/usr/local/lib/node_modules/raftd': PACKAGE };
  for (const place of Object.keys(sections)) await howTo.follow(place, { site, replace });

  await site.nodes.get('n1').powerOff();
  await site.admin('raftctl --namespace billing job trigger nightly');
  await expect
    .poll(() => psql('SELECT DISTINCT customer FROM charges ORDER BY 1'), EVENTUALLY)
    .toBe('ada\nbob\n');
});
