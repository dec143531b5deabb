import { TestCluster, type TestClusterOptions } from './cluster.js';

export interface StartOptions extends TestClusterOptions {
  /**
   * Called if the time limit is reached or the cluster fails internally. By default the error is
   * thrown as an uncaught exception, which the test runner reports.
   */
  readonly onFailure?: ((error: Error) => void) | undefined;
}

/**
 * Starts a cluster and waits for a Raft leader. The caller must close the cluster. Use this
 * function to share a cluster between tests. For a single test, prefer `withTestCluster`, which
 * rejects if the test hangs.
 */
export async function startTestCluster(options: StartOptions = {}): Promise<TestCluster> {
  checkOptions(options, 'onFailure');
  if (arguments[1] !== undefined)
    throw new TypeError('startTestCluster takes only options; to run a test, use withTestCluster');
  const cluster = new TestCluster(options, options.onFailure ?? throwUncaught);
  await cluster.leader();
  return cluster;
}

/**
 * Runs a test against a new cluster, then closes the cluster. Rejects if the test rejects or the
 * virtual time limit is reached.
 */
export async function withTestCluster<Result>(
  options: TestClusterOptions,
  test: (cluster: TestCluster) => Promise<Result>,
): Promise<Result> {
  checkOptions(options);
  if (typeof test !== 'function' || arguments[2] !== undefined)
    throw new TypeError('the arguments of withTestCluster are (options, test)');
  await using cluster = await startTestCluster({ ...options, onFailure: () => undefined });
  const result = test(cluster);
  // Fail a test that hangs: `until(() => false)` never resolves, but it rejects at the time limit
  // or if the cluster fails.
  await Promise.race([result, cluster.until(() => false)]);
  return await result;
}

function checkOptions(options: TestClusterOptions, ...extra: readonly string[]): void {
  const known = ['nodes', 'seed', 'limitMs', 'startTime', ...extra];
  if (typeof options !== 'object' || options === null)
    throw new TypeError('the first argument must be the options, such as {} or { nodes: 3 }');
  for (const [name, value] of Object.entries(options)) {
    if (value !== undefined && !known.includes(name))
      throw new TypeError(`unknown option ${name}; use ${known.join(', ')}`);
  }
}

function throwUncaught(error: Error): void {
  queueMicrotask(() => {
    throw error;
  });
}
