import { isInsecure, plainTextProblem, readSecretFile } from '@raftd/client/internal';
import type { CopiedAuth, ImportPhase, ImportResult, SourceOptions } from '@raftd/gateway/import';
import { parseHostPort } from '@raftd/node/internal/values';
import type { Command } from 'commander';
import { formatBytes, jsonBytes, printable } from '@raftd/protocol';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { ProgressBar } from '../output/progress.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { notice } from '../output/notice.js';

interface ImportFlags {
  readonly from: string;
  readonly prefix?: string;
  readonly overwrite?: true;
  readonly dryRun?: true;
  readonly users?: true;
  readonly fromCa?: string;
  readonly fromCert?: string;
  readonly fromKey?: string;
  readonly fromUser?: string;
  readonly fromPasswordFile?: string;
}

export function addImportCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('import')
    .description('copy data from another system')
    .command('etcd')
    .description('copy the keys of an etcd cluster, except those with a lease')
    .requiredOption('--from <LIST>', 'etcd endpoints: [http[s]://]HOST:PORT,…')
    .option('--prefix <PREFIX>', 'copy only the keys with this prefix')
    .option('--overwrite', 'overwrite keys that already have a different value in raftd')
    .option('--dry-run', 'check and report what would be copied, but change nothing')
    .option('--users', 'also copy all users and roles, without their passwords')
    .option('--from-ca <FILE>', 'CA certificate for verifying etcd')
    .option('--from-cert <FILE>', 'client certificate for etcd')
    .option('--from-key <FILE>', 'private key for --from-cert')
    .option('--from-user <NAME>', 'etcd user')
    .option('--from-password-file <FILE>', "password file for --from-user, or '-' for stdin")
    .action((flags: ImportFlags) => importEtcd(globals(), flags));
}

function importEtcd(globals: GlobalOptions, flags: ImportFlags): Promise<void> {
  const source = sourceOf(flags, globals.timeoutMs);
  return withSession(globals, async ({ client, output }) => {
    if ((globals.settings.options.namespace ?? '/') !== '/')
      throw new ExitError(EXIT.usage, "import keeps etcd's names, so it needs --namespace=/");
    const { importFromEtcd } = await import('@raftd/gateway/import');
    let shown: { readonly phase: ImportPhase; readonly progress: ProgressBar } | undefined;
    const onProgress = (phase: ImportPhase, bytes: number, total: number | undefined): void => {
      if (shown?.phase !== phase) shown = { phase, progress: new ProgressBar(phase, total) };
      shown.progress.update(bytes);
    };
    const { prefix = '', overwrite = false, dryRun = false, users = false } = flags;
    const { mismatched, ...result } = await importFromEtcd(client, {
      ...source,
      prefix,
      overwrite,
      dryRun,
      users,
      onProgress,
    }).finally(() => shown?.progress.done());
    if (mismatched[0] !== undefined) {
      const fact = `${mismatched.length} keys differ from etcd after the copy`;
      throw new ExitError(
        EXIT.refused,
        `${fact}, starting with ${formatBytes(mismatched[0])}; stop other writers and import again`,
      );
    }
    await output.text(
      {
        ...result,
        dryRun,
        auth: result.auth ?? null,
        skipped: result.skipped.map(jsonBytes),
        extra: result.extra.map(jsonBytes),
      },
      [summaryOf(result, dryRun), ...(users ? authLines(result.auth, dryRun) : [])].join('\n'),
    );
    if (result.keys + result.skipped.length === 0) {
      const where = prefix && ` with the prefix ${JSON.stringify(prefix)}; check --prefix`;
      notice(`warning: etcd has no keys${where}`);
    }
    if (result.etcdRevisionAfter > result.etcdRevision) {
      process.stderr.write(
        'raftctl: warning: etcd changed during the import; those changes were not copied\n',
      );
    }
  });
}

function summaryOf(
  { keys, extra, skipped, etcdRevision, revision }: Omit<ImportResult, 'mismatched'>,
  dryRun: boolean,
): string {
  const copied = dryRun ? 'dry run, nothing was changed; keys to copy' : 'keys copied and verified';
  return [
    ...skipped.map((key) => `skipped (has a lease): ${printable(formatBytes(key))}`),
    ...extra.map((key) => `kept (not in etcd): ${printable(formatBytes(key))}`),
    `${copied}: ${keys}, skipped: ${skipped.length}, not in etcd: ${extra.length}`,
    `etcd revision: ${etcdRevision}, raftd revision: ${revision}`,
  ].join('\n');
}

function authLines(auth: CopiedAuth | undefined, dryRun: boolean): readonly string[] {
  if (auth === undefined) return ["users and roles were not copied: that needs etcd's root role"];
  const { roles, users, needPassword, skipped } = auth;
  if (roles.length + users.length + skipped.length === 0) return [];
  const copied = dryRun ? 'to copy' : 'copied';
  return [
    ...skipped.map(({ kind, name, reason }) => printable(`skipped ${kind} ${name}: ${reason}`)),
    `roles ${copied}: ${roles.length}, users: ${users.length}, skipped: ${skipped.length}`,
    ...needPassword.map((name) => `needs a password: raftctl user password ${name}`),
  ];
}

function sourceOf(flags: ImportFlags, timeoutMs: number): SourceOptions {
  const { from, fromCa, fromCert, fromKey, fromUser: name, fromPasswordFile } = flags;
  const addresses = from
    .split(/[\s,]+/)
    .filter(Boolean)
    .map((url) => url.replace(/^https?:\/\/|\/$/gi, ''));
  if (addresses.length === 0 || !addresses.every((address) => parseHostPort(address))) {
    throw new ExitError(EXIT.usage, '--from must list endpoints as [http[s]://]HOST:PORT');
  }
  if (!fromCert !== !fromKey)
    throw new ExitError(EXIT.usage, '--from-cert and --from-key must be given together');
  if (!name !== !fromPasswordFile)
    throw new ExitError(EXIT.usage, '--from-user and --from-password-file must be given together');
  const pem = (flag: string, path: string | undefined): Buffer | undefined =>
    path === undefined ? undefined : Buffer.from(readSecretFile(flag, path));
  const tls = {
    ca: pem('--from-ca', fromCa),
    cert: pem('--from-cert', fromCert),
    key: pem('--from-key', fromKey),
  };
  const password = fromPasswordFile && readSecretFile('--from-password-file', fromPasswordFile);
  const isSecure = /https:\/\//i.test(from) || (fromCa ?? fromCert) !== undefined;
  for (const address of password && !isSecure && !isInsecure(process.env) ? addresses : []) {
    const problem = plainTextProblem(address, '--from-ca');
    if (problem !== undefined) throw new ExitError(EXIT.usage, `--from: ${problem}`);
  }
  return {
    addresses,
    tls: isSecure ? tls : undefined,
    user: name && password ? { name, password } : undefined,
    timeoutMs,
  };
}
