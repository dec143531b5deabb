import type { ResourceWrite } from '../../harnesses/storm/events.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { at } from './sentence.js';

/**
 * L3: a resource that checks fencing tokens rejects a token if and only if it is below the highest
 * token that the resource has seen.
 */
export function resourceGuard({ probe, broken }: HistoryContext): StormChecker {
  /** The write with the highest token, accepted or not, by election. */
  const highest = new Map<string, { readonly write: ResourceWrite; readonly atMs: number }>();

  const onWrite = (write: ResourceWrite): void => {
    const { client, election, token, accepted } = write;
    const seen = highest.get(election);
    const isStale = seen !== undefined && token < seen.write.token;
    if (!isStale) highest.set(election, { write, atMs: probe.trueMs });
    if (accepted !== isStale) return;
    const what = `the resource of ${election} ${accepted ? 'accepted' : 'refused'} token ${token}`;
    if (isStale) {
      const newer = `token ${seen.write.token} of ${seen.write.client} (${at(seen.atMs)})`;
      broken('L3', `${what} from ${client} (${at(probe.trueMs)}) after it had seen ${newer}`);
    } else {
      broken('L3', `${what} from ${client} (${at(probe.trueMs)}) but had seen no higher token`);
    }
  };

  return {
    ids: ['L3'],
    wants: ['resource-write'],
    observe: (event) => {
      if (event.type === 'resource-write') onWrite(event);
    },
    finish: nothingLeft,
  };
}
