import { type Permission, utf8ByteString } from '@raftd/protocol';
import { historyPrefix, recordKey, requestPrefix } from '../stored/records.js';

/** What the workers of a job need. It covers no other job. */
export function jobPermissions(name: string): readonly Permission[] {
  const keys = (['read', 'write'] as const).flatMap((access) => [
    { access, prefix: utf8ByteString(recordKey(name)), end: '' },
    { access, prefix: utf8ByteString(historyPrefix(name)) },
    { access, prefix: utf8ByteString(requestPrefix(name)) },
  ]);
  return [{ access: 'campaign', prefix: name, end: '' }, ...keys];
}
