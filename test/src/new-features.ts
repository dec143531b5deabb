import { RaftdError } from '@raftd/client';

/**
 * Retries until a feature is available. A new leader rejects newer commands until every member has
 * reported support for them.
 */
export async function onceAllKnowIt<T>(ask: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof RaftdError) || error.code !== 'FEATURE_UNAVAILABLE') throw error;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}
