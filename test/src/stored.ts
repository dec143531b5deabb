import type { NodeId } from '@raftd/raft';
import { type LoadedStore, openLevelStorage } from '@raftd/storage';

/** Loads the data directory of a stopped node. */
export async function storedBy(id: string, directory: string): Promise<LoadedStore> {
  const incarnation = (): string => {
    throw new Error(`${directory} holds nothing`);
  };
  const { store, loaded } = await openLevelStorage({
    directory,
    nodeId: id as NodeId,
    incarnation,
  });
  await new Promise<void>((resolve) => store.close(resolve));
  return loaded;
}
