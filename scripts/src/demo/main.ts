import { parseArgs, styleText } from 'node:util';

import { connect } from '@raftd/client';

import { startCluster } from '../cluster/local-cluster.js';
import { startPostgres } from '../databases/servers.js';
import type { LedgerSummary } from './ledger-api.js';
import { CUSTOMERS, type RunResult, runBilling } from './billing-run.js';
import { FREEZE_UNSUPPORTED_REASON } from '../platform.js';

interface DemoReport {
  readonly unfenced: Pick<LedgerSummary, 'charges' | 'doubleCharges'>;
  readonly fenced: LedgerSummary;
  /** Every token granted, in order of grant, over both runs. */
  readonly tokens: readonly string[];
  readonly failoverMs: number;
}

function exitWithUsage(error: unknown): never {
  process.stderr.write(`${error}\nusage: npm run demo -- [--store level|postgres] [--json]\n`);
  process.exit(2);
}

function readFlags(): { json?: boolean; store: string } {
  try {
    const { values } = parseArgs({
      options: { json: { type: 'boolean' }, store: { type: 'string', default: 'level' } },
    });
    if (['level', 'postgres'].includes(values.store)) return values;
    throw new Error(`--store must be level or postgres, not '${values.store}'`);
  } catch (error) {
    return exitWithUsage(error);
  }
}

const { json, store } = readFlags();
if (FREEZE_UNSUPPORTED_REASON !== undefined) exitWithUsage(FREEZE_UNSUPPORTED_REASON);
const out = json ? process.stderr : process.stdout;
const print = (line: string): boolean => out.write(`  ${line}\n`);
const title = (line: string): boolean => out.write(`\n${styleText('bold', line)}\n`);

/** Records every grant of the election, in order, until the signal aborts. */
async function recordTokens(endpoints: string, signal: AbortSignal): Promise<string[]> {
  await using client = await connect(endpoints);
  const tokens: string[] = [];
  try {
    for await (const { leader } of client.election('billing').observe({ signal })) {
      const token = leader === undefined ? undefined : String(leader.token);
      if (token !== undefined && token !== tokens.at(-1)) tokens.push(token);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
  return tokens;
}

function printLedger(result: RunResult): void {
  const { charges, doubleCharges, rejectedStaleWrites } = result.summary;
  const color = doubleCharges > 0 ? 'red' : 'green';
  const verdict = `${charges} charges for ${CUSTOMERS} customers, ${doubleCharges} charged twice`;
  print(styleText(color, `Result: ${verdict}.`));
  if (rejectedStaleWrites > 0) print(`Stale writes refused: ${rejectedStaleWrites}.`);
}

async function main(): Promise<DemoReport> {
  await using postgres =
    store === 'postgres' ? await startPostgres().catch(exitWithUsage) : undefined;
  await using cluster = await startCluster({ nodes: 3, shippedTiming: true });
  // The nodes have no terminal, so they would outlive a closed one.
  process.once('SIGHUP', () => void cluster.stop().then(() => process.exit(129)));
  const finished = new AbortController();
  const recording = recordTokens(cluster.endpoints, finished.signal);
  print('Three raftd nodes, three billing workers and one ledger run as separate processes.');
  title('First run: a ledger that accepts every write');
  const unfenced = await runBilling(cluster.endpoints, 'open', print, postgres?.url);
  printLedger(unfenced);
  title(`Second run: the same workers and freeze, with raftd/fencing/${store}`);
  const fenced = await runBilling(cluster.endpoints, 'fenced', print, postgres?.url);
  printLedger(fenced);
  finished.abort();
  const tokens = await recording;
  title('What made the difference');
  print(`Each election issues a higher token: ${tokens.join(' < ')}.`);
  print('The guard stores the highest token with each write and refuses lower ones.');
  const { charges, doubleCharges } = unfenced.summary;
  return {
    unfenced: { charges, doubleCharges },
    fenced: fenced.summary,
    tokens,
    failoverMs: fenced.failoverMs,
  };
}

const report = await main();
if (json) process.stdout.write(`${JSON.stringify(report)}\n`);
