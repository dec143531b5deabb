import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { startCluster } from '@raftd/scripts';
import { expect, onTestFinished } from 'vitest';

/** Runs an ES module in its own process until the test ends. */
export function startProgram(source: string) {
  const child = spawn(process.execPath, ['--input-type=module', '--eval', source], {
    cwd: new URL('../..', import.meta.url),
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    signal: (signal: NodeJS.Signals) => void child.kill(signal),
    send: (line: string) => void child.stdin.write(`${line}\n`),
    /** The next line of output, or `undefined` if the program has exited. */
    next: async (): Promise<string | undefined> => (await lines.next()).value,
  };
}

/** The customers that `freezeLeader` must leave charged, in order. */
export const CHARGED = ['before', 'successor', 'after'];

/**
 * Two workers run an example for each customer that they are given. The first is frozen until the
 * second has replaced it. It must then be refused, stay alive and lead again.
 */
export async function freezeLeader(example: string, variables: object): Promise<void> {
  await using cluster = await startCluster({ nodes: 1 });
  const source = `
    import { createInterface } from 'node:readline';
    import { connect } from '@raftd/client';
    const load = (name) => import(name);
    // Loading a driver can block for longer than the TTL.
    await Promise.all(${JSON.stringify(example.match(/(?<=load\(')[^']+/g))}.map(load));
    const { ${Object.keys(variables)} } = ${JSON.stringify(variables)};
    const customers = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
    const charge = async (leadership, customer, cents) => { ${example} };
    const client = await connect('${cluster.endpoints}');
    await client.election('billing').run({ ttlMs: 5000 }, async (leadership) => {
      console.log('leading');
      for (;;) {
        const { value: customer } = await customers.next();
        if (customer === 'resign') return;
        await charge(leadership, customer, 4900).catch((error) => {
          console.log(error.code ?? error.message);
          throw error;
        });
        console.log('charged');
      }
    });`;
  const first = startProgram(source);
  first.send('before');
  expect([await first.next(), await first.next()]).toEqual(['leading', 'charged']);
  first.signal('SIGSTOP');
  const second = startProgram(source);
  second.send('successor');
  expect([await second.next(), await second.next()]).toEqual(['leading', 'charged']);
  first.send('stale');
  first.signal('SIGCONT');
  expect(await first.next()).toBe('FENCED');
  second.send('resign');
  first.send('after');
  expect([await first.next(), await first.next()]).toEqual(['leading', 'charged']);
}
