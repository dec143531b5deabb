import { RaftdError } from '@raftd/client';
import { coreOf } from '@raftd/client/internal';
import type { StatusDocument } from '@raftd/monitor';
import { NODE_UNIT } from '@raftd/transport';
import type { Command } from 'commander';
import { printable } from '@raftd/protocol';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { tlsOf } from '../session/connect.js';
import { notice } from '../output/notice.js';
import type { Output } from '../output/output.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import {
  diagnose,
  type Finding,
  type ProbedNode,
  unaddressedMembers,
  unseenNodes,
} from './checks.js';
import { jobFindings } from './jobs.js';
import { leaseLoadFindings } from './lease-load.js';
import { probePeers } from './peer-probe.js';
import { withProblems } from './problems.js';
import { recoveryFindings } from './recovery.js';
import { nodeSecretFindings, ownSecretFindings } from './secret.js';
import { appFindings } from './apps.js';

export function addDoctorCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('doctor')
    .description('find problems in the cluster and suggest remedies; exit code 5 if a check fails')
    .action(() => doctor({ ...globals(), explainsWait: true, allowsOtherClusters: true }));
}

function doctor(globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const status = await client.status();
    const { nodes, leader } = status;
    const { probe, probeNodes, probeOptionsOf } = await import('./probe.js');
    const options = probeOptionsOf(globals);
    const { auth, loaded } = options;
    const own = ownSecretFindings(tlsOf(globals), auth !== undefined);
    const probed = await probeNodes(status, coreOf(client).endpoints.addresses, options);
    const examined = await Promise.all(
      probed.map(async (it): Promise<ProbedNode> => {
        if (!it.node.reachable || it.addressFailure !== undefined) return it;
        return { ...it, ...(await probePeers(client, it.node, nodes)) };
      }),
    );
    if (examined.some((it) => it.probe.type === 'denied')) {
      // A worker's login usually lacks the permission, and these findings are about its host.
      for (const { detail, remedy } of own) notice(`warning: ${detail}. ${remedy}`);
      const details = { lacking: 'monitor', name: '' };
      const error = new RaftdError('PERMISSION_DENIED', 'doctor needs the monitor permission', {
        details,
      });
      await coreOf(client).requests.explain(error, {});
    }
    const found = diagnose(examined, Date.now(), loaded);
    // If the leader cannot answer, the other checks say why.
    const list =
      leader === undefined
        ? undefined
        : await client.members.list({ timeoutMs: options.timeoutMs }).catch(() => undefined);
    const askLeader = async (): Promise<StatusDocument['jobs']> => {
      const node = nodes.find(({ id }) => id === leader);
      const answer = node && (await probe(node.address, { ...options, query: '?jobs' }));
      return answer?.type === 'status' ? answer.status.jobs : undefined;
    };
    const subject = loaded?.chain[0]?.subject.split('\n');
    const isNode = auth === undefined && subject?.includes(`OU=${NODE_UNIT}`) === true;
    const unaddressed = unaddressedMembers(list?.members ?? [], nodes);
    const checks = [
      ...withProblems(found, examined),
      ...unaddressed,
      ...own,
      ...nodeSecretFindings(examined),
      ...leaseLoadFindings(examined),
      ...(leader === undefined ? [] : await jobFindings(client, askLeader, isNode)),
      ...(leader === undefined ? [] : recoveryFindings(examined, leader)),
      ...(leader === undefined ? [] : appFindings(examined, leader)),
    ];
    const unchecked = [
      ...unseenNodes(examined).map(({ id, address }) => id ?? address),
      ...unaddressed.flatMap(({ node }) => node ?? []),
    ];
    await report(output, globals.output, checks, unchecked);
  });
}

/** Prints the findings, and throws if one has failed. `unchecked` has the names of nodes. */
async function report(
  output: Output,
  format: GlobalOptions['output'],
  checks: readonly Finding[],
  unchecked: readonly string[],
): Promise<void> {
  const problems = checks.filter(({ result }) => result !== 'ok');
  const failed = problems.filter(({ result }) => result === 'failed').length;
  const results = {
    headings: ['NODE', 'CHECK', 'RESULT', 'DETAIL'],
    rows: checks.map(({ node, check, result, detail }) => [node ?? 'all', check, result, detail]),
  };
  const distinct = new Map(problems.map((it) => [`${it.check} ${it.remedy}`, it]));
  const remedies = {
    headings: ['CHECK', 'REMEDY'],
    rows: [...distinct.values()].map(({ check, remedy }) => [check, remedy ?? '']),
  };
  await output.tables(
    { ok: failed === 0, unchecked, checks },
    problems.length > 0 ? [results, remedies] : [results],
  );
  if (unchecked.length > 0 && format === 'table') {
    process.stderr.write(
      `raftctl: warning: could not check ${printable(unchecked.join(', '))}, so this does not ` +
        'show whether the cluster is healthy; the remedies say how to check all nodes\n',
    );
  }
  if (failed > 0)
    throw new ExitError(EXIT.unavailable, `${failed} of ${checks.length} checks failed`);
}
