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
  await using cluster = await startTestCluster({ ...options, onFailure: () => undefined });
  const result = test(cluster);
  // Fail a test that hangs: `until(() => false)` never resolves, but it rejects at the time limit
  // or if the cluster fails.
  await Promise.race([result, cluster.until(() => false)]);
  return await result;
}

function throwUncaught(error: Error): void {
  queueMicrotask(() => {
    throw error;
  });
}
