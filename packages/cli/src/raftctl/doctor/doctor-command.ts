import { authFrom, tlsFrom } from '@raftd/client/internal';
import { certificateValidity } from '@raftd/node/internal/values';
import { loadCertificates, readPems, TlsDialer } from '@raftd/transport';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { diagnose, unaddressedMembers } from './checks.js';
import { jobFindings } from './jobs.js';
import { leaseLoadFindings } from './lease-load.js';
import { probePeers } from './peer-probe.js';
import { withProblems } from './problems.js';

const PROBE_TIMEOUT_MS = 5_000;

export function addDoctorCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('doctor')
    .description('find problems in the cluster and suggest remedies; exit code 5 if a check fails')
    .action(() => doctor({ ...globals(), explainsWait: true }));
}

function doctor(globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { nodes, leader } = await client.status();
    const { probe } = await import('./probe.js');
    // `addCredentialFlags` has copied the credential flags into environment variables.
    const auth = authFrom(process.env);
    const tls = tlsFrom(process.env) ?? (/wss:/i.test(globals.endpoints) ? {} : undefined);
    const loaded = tls && loadCertificates(readPems(tls));
    const dialer = loaded && new TlsDialer({ ...tls, context: () => loaded.context });
    const options = { dialer, auth, timeoutMs: Math.min(globals.timeoutMs, PROBE_TIMEOUT_MS) };
    const probed = await Promise.all(
      nodes.map(async (node) => ({ node, probe: await probe(node.address, options) })),
    );
    const examined = await Promise.all(
      probed.map(async ({ node, probe }) => {
        const isDirect = node.reachable && probe.type !== 'failed';
        return { node, probe, ...(isDirect && (await probePeers(client, node, nodes))) };
      }),
    );
    if (examined.some((it) => it.probe.type === 'denied')) {
      throw new ExitError(EXIT.notPermitted, 'doctor needs the monitor permission');
    }
    const found = diagnose(examined, Date.now(), loaded && certificateValidity(loaded));
    // If the leader cannot answer, the other checks say why.
    const list =
      leader === undefined
        ? undefined
        : await client.members.list({ timeoutMs: options.timeoutMs }).catch(() => undefined);
    const checks = [
      ...withProblems(found, examined),
      ...unaddressedMembers(list?.members ?? [], nodes),
      ...leaseLoadFindings(examined),
      ...(leader === undefined ? [] : await jobFindings(client)),
    ];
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
      { ok: failed === 0, checks },
      problems.length > 0 ? [results, remedies] : [results],
    );
    if (failed > 0)
      throw new ExitError(EXIT.unavailable, `${failed} of ${checks.length} checks failed`);
  });
}
