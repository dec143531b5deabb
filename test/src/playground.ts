import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

export interface Playground extends AsyncDisposable {
  /** What `npm start` printed. */
  readonly output: string;
  readonly url: string;
  readonly endpoints: string;
}

/** Runs the program of `npm start` on free ports. */
export async function startPlayground(...flags: readonly string[]): Promise<Playground> {
  const main = fileURLToPath(new URL('../../scripts/dist/start/main.js', import.meta.url));
  const child = spawn(process.execPath, [main, '--port', '0', ...flags], {
    // pnpm's launcher for vitest sets this, which hides modules that would not resolve for a user.
    env: { ...process.env, NODE_PATH: undefined },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  let output = '';
  await new Promise<void>((resolve, reject) => {
    child.once('exit', () => reject(new Error(`npm start exited:\n${output}`)));
    child.stdout.on('data', (bytes: Buffer) => {
      output += bytes.toString();
      if (output.includes('Ctrl-C')) resolve();
    });
  });
  return {
    output,
    url: /Dashboard.*: (\S+)/.exec(output)?.[1] ?? '',
    endpoints: /RAFTD_ENDPOINTS=(\S+)/.exec(output)?.[1] ?? '',
    [Symbol.asyncDispose]: async () => {
      child.kill();
      await exited;
    },
  };
}
