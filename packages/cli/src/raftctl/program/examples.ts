import type { Command } from 'commander';

/** The usage examples in `--help`, one for each command. */
export const EXAMPLES: readonly string[] = [
  'raftctl status --endpoints 10.0.0.1:7400,10.0.0.2:7400',
  'raftctl get app/mode',
  'raftctl put app/cursor 42 --guard billing:1234',
  'raftctl elect billing --restart on-lost -- node worker.js',
  'raftctl lock backup --wait 0 -- ./backup.sh',
  'raftctl cron billing @daily --timezone Europe/Berlin -- node bill.js',
  'raftctl range --prefix app/ --limit 100',
  'raftctl delete --prefix app/cache/',
  'raftctl txn transfer.json --guard billing:1234',
  'raftctl watch --prefix app/',
  'raftctl lease grant --ttl 1m --id job-7',
  'raftctl lease renew job-7',
  'raftctl lease revoke job-7',
  'raftctl lease list',
  'raftctl lease show job-7',
  'raftctl election ls tenant/',
  'raftctl election show billing',
  'raftctl election observe billing',
  'raftctl election campaign billing --id worker-1',
  'raftctl election resign billing',
  'raftctl election set billing --lock-delay 5s',
  'raftctl election bind billing invoices/',
  'raftctl election unbind billing invoices/',
  'raftctl election evict billing --expect-token 1234 --reason stuck',
  'raftctl election transfer billing --to worker-2',
  'raftctl election pause billing --reason maintenance',
  'raftctl election resume billing',
  'raftctl election history billing --limit 10',
  'raftctl job list',
  'raftctl job show billing',
  'raftctl job runs billing --limit 10',
  'raftctl job retry billing 2026-01-31T03:00:00Z',
  'raftctl job trigger billing --reason test',
  'raftctl job skip billing --reason holiday',
  'raftctl job backfill billing --from 2026-01-01T00:00:00Z',
  'raftctl job cancel billing --request 1234',
  'raftctl job pause billing --reason maintenance',
  'raftctl job resume billing',
  'raftctl job remove billing',
  'raftctl job next @daily --timezone Europe/Berlin',
  'raftctl fence advance ledger billing 1234',
  'raftctl fence sql postgres',
  'raftctl member list',
  'raftctl member add n4 10.0.0.4:7400',
  'raftctl member replace n3 n4 10.0.0.4:7400',
  'raftctl member remove n3',
  'raftctl member promote n4',
  'raftctl leader transfer --to n2',
  'raftctl doctor',
  'raftctl completion bash',
  'raftctl cert init --peers n1=a:7400,n2=b:7400,n3=c:7400 --out certs',
  'raftctl cert node n4 10.0.0.4 --out certs',
  'raftctl cert client billing --out certs',
  'raftctl auth enable --tls-ca ca.crt --tls-cert admin.crt --tls-key admin.key',
  'raftctl auth status',
  'raftctl auth disable',
  'raftctl user add billing --role worker',
  'raftctl user token billing',
  'raftctl user list',
  'raftctl user grant billing reader',
  'raftctl user revoke billing reader',
  'raftctl user password oncall --new-password-file password.txt',
  'raftctl user revoke-token billing 0f3a9c51d2e84b7f8a6c1d0e5b497a23',
  'raftctl user remove billing',
  'raftctl role add worker --campaign billing --read invoices/ --write invoices/',
  'raftctl role list',
  'raftctl role grant worker --read prices/',
  'raftctl role revoke worker --read prices/',
  'raftctl role remove worker',
  'raftctl snapshot save raftd.backup',
  'raftctl snapshot verify raftd.backup',
  'raftctl snapshot restore raftd.backup --id n1 --peers n1=a:7400,n2=b:7400,n3=c:7400',
  'raftctl force-new-cluster --data-dir n1.raftd',
  'raftctl import etcd --from 127.0.0.1:2379 --prefix /service/',
  'raftctl check',
  'raftctl version',
];

/** The maximum number of examples in the help of a command that has subcommands. */
const SHOWN_MAX = 4;

export function examplesHelp(command: Command): string {
  const lines = EXAMPLES.filter((line) => `${line} `.startsWith(`${pathOf(command)} `));
  const heading = lines.length === 1 ? 'Example' : 'Examples';
  return [`\n${heading}:`, ...lines.slice(0, SHOWN_MAX)].join('\n  $ ');
}

function pathOf(command: Command): string {
  return command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`;
}
