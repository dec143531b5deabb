import { basename, dirname, join } from 'node:path';
import type { TestContext } from 'vitest';
import { requireProgram } from '../require-program.js';
import { Program } from './program.js';

/** Compiles a program that uses etcd's Go client into `directory`, and returns its path. */
export async function buildGo(
  context: TestContext,
  source: string,
  directory: string,
): Promise<string> {
  requireProgram(context, '/usr/share/gocode/src/go.etcd.io/etcd/clientv3');
  const env = {
    HOME: process.env['HOME'] ?? directory,
    GO111MODULE: 'off',
    GOPATH: '/usr/share/gocode',
  };
  const binary = join(directory, basename(source, '.go'));
  const args = ['build', '-o', binary, basename(source)];
  await new Program(requireProgram(context, 'go'), args, { cwd: dirname(source), env }).finish();
  return binary;
}
