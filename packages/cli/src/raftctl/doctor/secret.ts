import type { TlsOptions } from '@raftd/client';
import { isReadableByAll, parseClusterSecret, readClusterSecret } from '@raftd/transport';

import type { Finding, ProbedNode } from './checks.js';

const IF_READ = 'If others may have read it, see "A stolen secret" in docs/operations/security.md.';
const MAKE_PRIVATE = `Give the file to the user who needs it, and run chmod o-r. ${IF_READ}`;
const USE_CRT = `Give workers only the file that ends in .crt, or an application's URL. ${IF_READ}`;
const FINISH = 'Run raftctl secret status, and take the step that it shows.';

function warning(node: string | null, detail: string, remedy: string): Finding {
  return { check: 'secret', node, result: 'warning', detail, remedy };
}

/** Checks this machine's copy of the secret. `hasLogin` is true with a token or a password. */
export function ownSecretFindings(tls: TlsOptions | undefined, hasLogin: boolean): Finding[] {
  const { ca, key } = tls ?? {};
  const secrets = [ca, key].filter(isSecret);
  const findings = [];
  if (secrets.some(isReadableByAll))
    findings.push(warning(null, 'every user of this machine can read the secret', MAKE_PRIVATE));
  if (isSecret(ca) && (hasLogin || !isSecret(key))) {
    const detail = 'this login has the secret as its CA file, and the secret gives full access';
    findings.push(warning(null, detail, USE_CRT));
  }
  return findings;
}

export function nodeSecretFindings(nodes: readonly ProbedNode[]): Finding[] {
  const all = nodes.flatMap(({ probe }) =>
    probe.type === 'status' && probe.status.secret
      ? [{ node: probe.status.id, ...probe.status.secret }]
      : [],
  );
  const findings = all
    .filter((it) => it.isReadableByAll)
    .map(({ node }) => warning(node, 'every user of its host can read the secret', MAKE_PRIVATE));
  if (new Set(all.flatMap(({ ids }) => ids)).size > 1)
    findings.push(
      warning(null, 'the nodes trust several secrets, as during a replacement', FINISH),
    );
  return findings;
}

function isSecret(source: unknown): source is string {
  try {
    return typeof source === 'string' && Boolean(parseClusterSecret(readClusterSecret(source)));
  } catch {
    return false;
  }
}
