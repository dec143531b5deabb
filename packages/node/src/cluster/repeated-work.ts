// A recovery forgets the latest work. These edits keep workers of any release from repeating it.

import { isUtf8 } from 'node:buffer';
import type { ByteString, KeyRecord, RecoveryEdits, State } from '@raftd/coordinator';
import {
  Advances,
  historyPrefix,
  isJobName,
  JOB_PREFIX,
  type JobRecord,
  outcomesKey,
  parseEntry,
  parseOutcomes,
  parseRecord,
  parseRequest,
  parseSchedules,
  requestPrefix,
  schedulesKey,
  type StoredKeys,
} from '@raftd/jobs';
import { recoveryReason } from '@raftd/monitor';
import { DEFAULT_WIRE_LIMITS, utf8ByteString } from '@raftd/protocol';

const CHECKPOINT_PREFIX = 'checkpoint/';

export interface GapEdits extends RecoveryEdits {
  /** The names of the jobs that get open ticks. */
  readonly opened: readonly string[];
}

/** Moves each job past `nowMs`, and pauses each election that has a checkpoint. */
export function gapEdits(state: State, nowMs: number): GapEdits {
  const keys = new Map<ByteString, Uint8Array | undefined>();
  // A worker pads its values, so that its updates fit when the quota is used up.
  const put = (key: ByteString, json: string): void => {
    const bytes = Math.max(Buffer.byteLength(json), state.keys.get(key)?.value.length ?? 0);
    const value = Buffer.alloc(bytes, ' ');
    value.write(json);
    keys.set(key, value);
  };
  const opened: string[] = [];
  const dataAtMs = Math.floor(state.clusterTimeMs + state.wallOffsetMs);
  const advances = new Advances(dataAtMs);
  for (const [name, record] of jobsIn(state)) {
    const plan = advances.plan(keysOfJob(state, name, record), nowMs);
    if (plan === undefined) continue;
    put(utf8ByteString(JOB_PREFIX + name), plan.record);
    if (plan.outcomes !== undefined) put(utf8ByteString(outcomesKey(name)), plan.outcomes);
    for (const { key } of plan.canceled) keys.set(utf8ByteString(key), undefined);
    if (plan.opened > 0) opened.push(name);
  }
  const reason = recoveryReason(dataAtMs);
  return { keys, opened, pauses: electionsToPause(state, reason), reason, atWallMs: nowMs };
}

/** What the first start will do with this state, for the operator who restores it. */
export function gapNotices(state: State): readonly string[] {
  const jobs = 'moves the jobs past the ticks since the backup, which then stay open';
  const checkpoints = 'pauses the elections that have a checkpoint';
  return [
    ...(jobsIn(state).next().done === true ? [] : [jobs]),
    ...(electionsToPause(state).length === 0 ? [] : [checkpoints]),
  ].map((it) => `at its first start, a node of this release ${it}; "raftctl doctor" lists them`);
}

function* jobsIn(state: State): Generator<readonly [string, JobRecord], void> {
  for (const [name, { value }] of under(state, JOB_PREFIX)) {
    const record = isJobName(name) ? parseRecord(value) : undefined;
    if (record !== undefined) yield [name, record];
  }
}

/** A pause with the reason `own` is from an earlier start that did not serve, and is renewed. */
function electionsToPause(state: State, own?: string): string[] {
  const names: string[] = [];
  for (const [name, { value }] of under(state, CHECKPOINT_PREFIX)) {
    const isName = name !== '' && name.length <= DEFAULT_WIRE_LIMITS.nameCharsMax;
    const { reason = own } = state.elections.get(name)?.pause ?? {};
    if (isName && isJson(value) && reason === own) names.push(name);
  }
  return names;
}

/** No program can resume from any other value, so that is a plain key. */
function isJson(value: Uint8Array): boolean {
  try {
    JSON.parse(new TextDecoder().decode(value));
    return true;
  } catch {
    return false;
  }
}

function keysOfJob(state: State, name: string, record: JobRecord): StoredKeys {
  const valueOf = (key: string): Uint8Array | undefined =>
    state.keys.get(utf8ByteString(key))?.value;
  const [outcomes, schedules] = [valueOf(outcomesKey(name)), valueOf(schedulesKey(name))];
  const entries = [...under(state, historyPrefix(name))].flatMap(
    ([, it]) => parseEntry(it.value) ?? [],
  );
  const requests = [...under(state, requestPrefix(name))].flatMap(([rest, stored]) => {
    const request = parseRequest(stored.value, stored.createRevision);
    return request === undefined ? [] : { ...request, key: requestPrefix(name) + rest };
  });
  return {
    record,
    outcomes: outcomes && parseOutcomes(outcomes),
    schedules: schedules && parseSchedules(schedules),
    history: entries.sort((one, other) => other.id - one.id),
    requests: requests.sort((one, other) => one.id - other.id),
  };
}

/** The keys with this prefix that are UTF-8, each with the rest of its name. */
function* under({ keys }: State, prefix: string): Generator<readonly [string, KeyRecord], void> {
  const start = utf8ByteString(prefix);
  for (const [key, record] of keys.entries(start)) {
    if (!key.startsWith(start)) return;
    const rest = Buffer.from(key.slice(start.length), 'latin1');
    if (isUtf8(rest)) yield [rest.toString(), record];
  }
}
