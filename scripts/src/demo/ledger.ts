import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';

import { FenceError } from '@raftd/fencing/level';

import type { Charge, LedgerSummary } from './ledger-api.js';
import { openLevel, openPostgres } from './stores.js';

// The protected resource. In `open` mode it accepts every charge; in `fenced` mode the same
// writes go through the guard.
const LOCK = 'billing';

type Refusal = { readonly status: 412; readonly code: string; readonly message: string };

const [mode, location = '', customers] = process.argv.slice(2);
const store = location.startsWith('postgres:') ? await openPostgres(location) : openLevel(location);
const fenced = mode === 'fenced';
let refused = 0;

function charge(entry: Charge): Promise<Refusal | undefined> {
  return guarded(() => store.insert(entry, fenced ? { ...entry, lock: LOCK } : undefined));
}

/** A new leader raises the fence before it reads which customers are uncharged. */
async function raise(entry: Pick<Charge, 'token' | 'holder'>): Promise<Refusal | undefined> {
  return fenced ? guarded(() => store.raise({ ...entry, lock: LOCK })) : undefined;
}

async function guarded(write: () => Promise<unknown>): Promise<Refusal | undefined> {
  try {
    await write();
    return undefined;
  } catch (error) {
    // Any other error is unexpected and ends the process.
    if (!(error instanceof FenceError) || error.code !== 'FENCED') throw error;
    refused += 1;
    return { status: 412, code: error.code, message: error.message };
  }
}

async function summary(): Promise<LedgerSummary> {
  const perCustomer = new Map<string, number>();
  for (const { customer } of await store.charges()) {
    perCustomer.set(customer, (perCustomer.get(customer) ?? 0) + 1);
  }
  const counts = [...perCustomer.values()];
  return {
    charges: counts.reduce((sum, count) => sum + count, 0),
    doubleCharges: counts.filter((count) => count > 1).length,
    rejectedStaleWrites: refused,
  };
}

async function uncharged(): Promise<string[]> {
  const charged = new Set((await store.charges()).map(({ customer }) => customer));
  const all = Array.from({ length: Number(customers) }, (_, number) => `customer-${number + 1}`);
  return all.filter((customer) => !charged.has(customer));
}

async function body<Value>(request: IncomingMessage): Promise<Value> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  return JSON.parse(Buffer.concat(chunks).toString()) as Value;
}

async function answer(request: IncomingMessage): Promise<unknown> {
  switch (`${request.method} ${request.url}`) {
    case 'POST /charge':
      return charge(await body(request));
    case 'POST /fence':
      return raise(await body(request));
    case 'GET /uncharged':
      return uncharged();
    case 'GET /summary':
      return summary();
    default:
      return { status: 404 };
  }
}

const server = createServer((request: IncomingMessage, response: ServerResponse) => {
  void answer(request).then((reply) => {
    const refusal = reply as Refusal | undefined;
    response.statusCode = refusal?.status ?? 200;
    response.end(JSON.stringify(reply ?? {}));
  });
});
// Keep a frozen worker's connection open, so that its stale write arrives.
server.keepAliveTimeout = 0;
server.listen(0, '127.0.0.1', () => {
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  process.stdout.write(
    `${JSON.stringify({ type: 'listening', url: `http://127.0.0.1:${port}` })}\n`,
  );
});
