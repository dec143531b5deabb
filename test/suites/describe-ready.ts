import {
  describeMessage,
  describeSpan,
  type HardState,
  type LogPosition,
  type LogWrite,
  type Ready,
} from '@raftd/raft';

/** Formats a `Ready` as one line and omits its empty parts. */
export function describeReady(ready: Ready): string {
  const parts: string[] = [];
  if (ready.write !== undefined) parts.push(`write ${describeWrite(ready.write)}`);
  if (ready.messages.length > 0) {
    parts.push(`send [${ready.messages.map(describeMessage).join(', ')}]`);
  }
  if (ready.messagesAfterWrite.length > 0) {
    parts.push(`then [${ready.messagesAfterWrite.map(describeMessage).join(', ')}]`);
  }
  if (ready.restore !== undefined) parts.push(`restore ${describeEnd(ready.restore)}`);
  if (ready.committed.length > 0) parts.push(`apply ${describeSpan(ready.committed)}`);
  for (const read of ready.confirmedReads) parts.push(`read ${read.readId} at ${read.index}`);
  for (const readId of ready.abortedReads) parts.push(`read ${readId} aborted`);
  if (ready.fetch !== undefined) {
    parts.push(`fetch ${describeEnd(ready.fetch.snapshot)} from ${ready.fetch.from}`);
  }
  return parts.join('; ');
}

function describeWrite(write: LogWrite): string {
  const parts: string[] = [];
  if (write.hardState !== undefined) parts.push(describeHardState(write.hardState));
  if (write.truncateFrom !== undefined) parts.push(`truncate from ${write.truncateFrom}`);
  if (write.start !== undefined) {
    const { snapshot, base } = write.start;
    parts.push(`begin after ${describeEnd(base)} with snapshot ${describeEnd(snapshot)}`);
  }
  if (write.entries.length > 0) parts.push(`entries ${describeSpan(write.entries)}`);
  return `{${parts.join(', ')}}`;
}

function describeEnd({ index, term }: LogPosition): string {
  return `${index}/${term}`;
}

function describeHardState(hardState: HardState): string {
  const { term, votedFor, promiseMs } = hardState;
  const promise = promiseMs > 0 ? ` promise ${promiseMs} ms` : '';
  return `term ${term} vote ${votedFor ?? 'none'}${promise}`;
}
