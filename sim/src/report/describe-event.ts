import { describeEntry, describeMessage, type LogWrite } from '@raftd/raft';
import type {
  Call,
  OperationReturned,
  PhaseChanged,
  StormEvent,
} from '../harnesses/storm/events.js';
import type { Cause, Stepped } from '../kernel/events.js';
import { describeFields } from './describe-fields.js';
import { describeCommand, type ClusterSize } from './describe-plan.js';

/** Formats an event for traces, diagrams and the determinism check. */
export function describeStormEvent(event: StormEvent, size: ClusterSize): string {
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
    case 'rewired':
      return event.cuts.length === 0 ? 'network healed' : `network cut ${event.cuts.join(' ')}`;
    case 'snapshot-taken':
      return `takes a snapshot at index ${event.snapshot.index}`;
    case 'restored':
      return `restores the snapshot at index ${event.snapshot.index}`;
    case 'machine-applied': {
      const kind = event.payload.length === 0 ? 'time' : `${event.payload.length} B`;
      const { type } = event.result;
      return `state machine at ${event.index}: ${kind} at ${event.clusterTimeMs} ms: ${type}`;
    }
    case 'fault-injected':
      return `fault: ${event.kind}${event.of === undefined ? '' : ` of ${event.of}`}`;
    case 'commanded':
      return `--- ${describeCommand(event.command, size)}`;
    case 'phase':
      return describePhase(event);
    case 'operation-invoked':
      return `#${event.operation} ${describeCall(event.call)} …`;
    case 'operation-returned':
      return `#${event.operation} … ${describeOutcome(event.outcome)}`;
    default:
      return describeFields(event);
  }
}

export function describeCall(call: Call): string {
  return call.type === 'other' ? call.name : describeFields(call);
}

export function describeOutcome(outcome: OperationReturned['outcome']): string {
  if (outcome.type === 'failed') return `${outcome.class}: ${outcome.code}`;
  const { answer } = outcome;
  if (answer.type === 'nothing') return 'done';
  return describeFields(
    answer.type === 'page' ? { ...answer, records: answer.records.length } : answer,
  );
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
