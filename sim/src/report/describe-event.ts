import { describeEntry, describeMessage } from '@raftd/raft';
import type { LogWrite } from '@raftd/raft';
import type { PhaseChanged, StormEvent, WatchSeen } from '../harnesses/storm/events.js';
import type { Cause, Stepped } from '../kernel/events.js';
import { describeCall, describeOutcome, describeRecord } from './describe-call.js';
import type { WorldSize } from './describe-command.js';
import { describeCommand } from './describe-command.js';

/** Formats an event for traces, diagrams and the determinism check. */
export function describeStormEvent(event: StormEvent, size: WorldSize): string {
  switch (event.type) {
    case 'stepped':
      return describeStep(event);
    case 'sent':
      return `sends ${describeMessage(event.message)}`;
    case 'delivered': {
      const copy = event.copy === 'original' ? '' : ` (${event.copy})`;
      return `receives ${describeMessage(event.message)}${copy}`;
    }
    case 'lost':
      return `does not receive ${describeMessage(event.message)}: ${event.reason}`;
    case 'write-started':
      return `starts writing ${describeWrite(event.write)}`;
    case 'write-done':
      return `synced ${describeWrite(event.write)}`;
    case 'applied':
      return `applies ${describeEntry(event.entry)}`;
    case 'proposed':
      return `proposal ${event.outcome}`;
    case 'read-answered':
      return `${event.kind} read ${event.outcome.type}, floor ${event.floorIndex}`;
    case 'crashed':
      return `crash: ${event.lostWrites} writes lost, ${event.landedWrites} persisted`;
    case 'restarted':
      return 'restart';
    case 'frozen':
      return 'frozen';
    case 'thawed':
      return `resumed after ${event.frozenMs.toFixed(3)} ms`;
    case 'rewired':
      return event.cuts.length === 0 ? 'network healed' : `network cut ${event.cuts.join(' ')}`;
    case 'requested':
      return `${event.request === 'change' ? 'membership change' : 'transfer'} ${event.outcome}`;
    case 'snapshot-taken':
      return `takes a snapshot at index ${event.snapshot.index}`;
    case 'restored':
      return `restores the snapshot at index ${event.snapshot.index}`;
    case 'emptied':
      return `gets an empty disk, as ${event.incarnation}`;
    case 'machine-applied': {
      const kind = event.payload.length === 0 ? 'time' : `${event.payload.length} B`;
      const { type } = event.result;
      return `state machine at ${event.index}: ${kind} at ${event.clusterTimeMs} ms: ${type}`;
    }
    case 'snapshot-fetched': {
      const { from, index, fromPart, outcome } = event;
      const after = fromPart === 0 ? '' : `, after ${fromPart} parts`;
      return `fetches the snapshot at index ${index} from ${from}${after}: ${outcome}`;
    }
    case 'state-seen':
      return `state after ${event.index} has checksum ${event.checksum.toString(16)}`;
    case 'node-ended':
      return `exits with ${event.code}: ${event.message}`;
    case 'node-refused':
      return `refuses to start: ${event.code}`;
    case 'tail-cut':
      return 'discards a partly written batch';
    case 'fault-injected':
      return `fault: ${event.kind}${event.of === undefined ? '' : ` of ${event.of}`}`;
    case 'commanded':
      return `--- ${describeCommand(event.command, size)}`;
    case 'administered':
      return `operators: ${event.request} … ${event.outcome}`;
    case 'phase':
      return describePhase(event);
    default:
      return describeClientEvent(event);
  }
}

type NodeEvent = Extract<StormEvent, { readonly type: 'node-ended' }>;
type ClientEvent = Exclude<Extract<StormEvent, { readonly client: string }> | WatchSeen, NodeEvent>;

function describeClientEvent(event: ClientEvent): string {
  switch (event.type) {
    case 'client-started':
      return 'process starts';
    case 'client-killed':
      return 'process killed';
    case 'client-frozen':
      return 'process frozen';
    case 'client-thawed':
      return 'process resumed';
    case 'operation-invoked':
      return `#${event.operation} ${describeCall(event.call)} …`;
    case 'operation-returned':
      return `#${event.operation} … ${describeOutcome(event.outcome)}`;
    case 'leadership-won':
      return `leads ${event.election}, token ${event.token}, ttl ${event.ttlMs} ms`;
    case 'leadership-ended':
      return `stops leading ${event.election}, token ${event.token}: ${event.reason}`;
    case 'resource-write': {
      const verdict = event.accepted ? 'accepted' : 'refused';
      const asked = event.asked ? '' : ', without checking its leadership';
      const { election, token } = event;
      return `writes to the resource of ${election}, token ${token}: ${verdict}${asked}`;
    }
    case 'watch-compacted':
      return 'watch revision is compacted';
    case 'watch-opened':
    case 'watch-stands':
    case 'watch-event':
    case 'watch-closed':
      return describeWatch(event);
  }
}

function describePhase(event: PhaseChanged): string {
  switch (event.phase) {
    case 'storm':
      return '=== storm';
    case 'liveness':
      return `=== liveness: ${event.core.join(' ')} are healthy from here on`;
    case 'converged':
      return '=== the healthy nodes have converged: all watches must catch up';
    case 'all-shown':
      return '=== all watches have caught up';
  }
}

function describeWatch(event: WatchSeen): string {
  switch (event.type) {
    case 'watch-opened': {
      const { scope } = event;
      const what =
        scope.type === 'keys' ? `${scope.start} to ${scope.end}` : `election ${scope.election}`;
      return `watch ${event.watch} opens: ${what}`;
    }
    case 'watch-stands':
      return `watch ${event.watch} established at revision ${event.fromRevision}`;
    case 'watch-event':
      return `watch ${event.watch} receives ${describeSight(event.event)}`;
    case 'watch-closed':
      return `watch ${event.watch} ends${event.code === undefined ? '' : `: ${event.code}`}`;
  }
}

function describeSight(event: Extract<WatchSeen, { type: 'watch-event' }>['event']): string {
  switch (event.type) {
    case 'put':
      return `${describeRecord(event.record)} (revision ${event.revision})`;
    case 'delete':
      return `${event.key} deleted at r${event.revision}, ${event.reason}`;
    case 'leader':
      return event.token === undefined ? 'no leader' : `leader with token ${event.token}`;
  }
}

function describeStep({ cause, after, log }: Stepped): string {
  const cut = log.truncatedFrom === undefined ? '' : `, log truncated from ${log.truncatedFrom}`;
  const vote = after.votedFor === undefined ? '' : `, vote ${after.votedFor}`;
  const indexes = `applied ${after.appliedIndex}, commit ${after.commitIndex}`;
  const state = `${after.role} of term ${after.term}${vote}, ${indexes}, last ${after.lastIndex}`;
  return `${state}${cut}, after ${describeCause(cause)}`;
}

function describeCause(cause: Cause): string {
  return cause.type === 'message' ? `${cause.message.type} from ${cause.message.from}` : cause.type;
}

function describeWrite({ hardState, truncateFrom, entries, lastIndex }: LogWrite): string {
  const parts: string[] = [];
  if (hardState !== undefined) {
    parts.push(`term ${hardState.term} vote ${hardState.votedFor ?? '-'}`);
    if (hardState.promiseMs > 0) parts.push(`promise ${hardState.promiseMs} ms`);
  }
  if (truncateFrom !== undefined) parts.push(`truncate from ${truncateFrom}`);
  parts.push(`${entries.length} entries to ${lastIndex}`);
  return parts.join(', ');
}
