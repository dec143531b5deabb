import { execFile } from 'node:child_process';

/** Runs a program in a directory and returns its stdout. Rejects with its output if it fails. */
export function execute(cwd: string, program: string, ...args: readonly string[]): Promise<string> {
  // Without what `npm test` and pnpm's shims add: NODE_PATH would supply undeclared dependencies.
  const inherited = /^(NODE_PATH|npm_config_(local_prefix|loglevel))$/;
  const variables = Object.entries(process.env).filter(([name]) => !inherited.test(name));
  const options = { cwd, env: Object.fromEntries(variables), timeout: 900_000, maxBuffer: 2 ** 26 };
  return new Promise((resolve, reject) => {
    execFile(program, args, options, (error, stdout) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${error.message}\n${stdout}`));
    });
  });
}
