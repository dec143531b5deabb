import type { QueryResult } from '@raftd/coordinator';
import { assertNever } from '../assert.js';
import { packAuth, readAuth } from '../records/auth.js';
import { packElection, readElection } from '../records/elections.js';
import { packHistory, readHistory } from '../records/history.js';
import {
  packCampaignState,
  packKeyRecord,
  packLeaseRecord,
  readCampaignState,
  readKeyRecord,
  readLeaseRecord,
  revision,
} from '../records/records.js';
import { bytesOf } from '../wire/byte-string.js';
import {
  expectLength,
  flag,
  integer,
  key,
  list,
  name,
  optional,
  taggedRow,
  unknownTag,
} from '../wire/fields.js';
import { QUERY_RESULT } from '../wire/tags.js';
import { packEtcdResult, readEtcdResult } from './etcd.js';
import { packRefusal, readRefusal } from './refusals.js';

const ANY = Number.MAX_SAFE_INTEGER;

export function packQueryResult(result: QueryResult): readonly unknown[] {
  const tag = QUERY_RESULT[result.type];
  switch (result.type) {
    case 'get':
      return [tag, result.revision, maybe(result.record, packKeyRecord)];
    case 'range':
      return [tag, result.revision, result.records.map(packKeyRecord), result.cursor];
    case 'auth-show':
      return [tag, result.revision, result.user, ...packAuth(result.auth)];
    case 'etcd-result':
      return [tag, ...packEtcdResult(result)];
    case 'etcd-status':
      return [tag, result.revision, result.compacted];
    case 'etcd-names':
      return [tag, result.revision, result.names.map(bytesOf), result.more];
    case 'refused':
      return [tag, packRefusal(result.refusal)];
    case 'lease-show':
      return [tag, result.revision, maybe(result.lease, packLeaseRecord)];
    case 'lease-list':
      return [tag, result.revision, result.leases.map(packLeaseRecord), result.more];
    case 'election-show':
      return [tag, result.revision, maybe(result.election, packElection)];
    case 'election-list':
      return [tag, result.revision, result.elections.map(packElection), result.more];
    case 'campaign-show':
      return [tag, result.revision, packCampaignState(result.state)];
    case 'election-history':
      return [tag, result.revision, maybe(result.history, packHistory)];
    case 'cursor-expired':
      return [tag];
    default:
      return assertNever(result);
  }
}

function maybe<T>(value: T | undefined, pack: (present: T) => unknown): unknown {
  return value === undefined ? undefined : pack(value);
}

export function readQueryResult(value: unknown): QueryResult {
  const fields = taggedRow(value, 'result');
  switch (fields[0]) {
    case QUERY_RESULT.get:
      expectLength(fields, 'get', 3);
      return {
        type: 'get',
        revision: revision(fields[1]),
        record: optional(fields[2], readKeyRecord),
      };
    case QUERY_RESULT.range:
      expectLength(fields, 'range', 4);
      return {
        type: 'range',
        revision: revision(fields[1]),
        records: list(fields[2], 'records', ANY, readKeyRecord),
        cursor: optional(fields[3], (cursor) => name(cursor, 'cursor', ANY)),
      };
    case QUERY_RESULT['auth-show']:
      expectLength(fields, 'auth-show', 6);
      return {
        type: 'auth-show',
        revision: revision(fields[1]),
        user: optional(fields[2], (user) => name(user, 'user', ANY)),
        auth: readAuth(fields.slice(3)),
      };
    case QUERY_RESULT['etcd-result']:
      return readEtcdResult(fields);
    case QUERY_RESULT['etcd-status']:
      expectLength(fields, 'etcd-status', 3);
      return {
        type: 'etcd-status',
        revision: revision(fields[1]),
        compacted: optional(fields[2], (present) => integer(present, 'compacted')),
      };
    case QUERY_RESULT['etcd-names']:
      expectLength(fields, 'etcd-names', 4);
      return {
        type: 'etcd-names',
        revision: revision(fields[1]),
        names: list(fields[2], 'names', ANY, (item) => key(item, 'name', ANY)),
        more: flag(fields[3], 'more'),
      };
    case QUERY_RESULT.refused:
      expectLength(fields, 'refused', 2);
      return { type: 'refused', refusal: readRefusal(fields[1]) };
    case QUERY_RESULT['cursor-expired']:
      expectLength(fields, 'cursor-expired', 1);
      return { type: 'cursor-expired' };
    default:
      return readElectionResult(fields);
  }
}

function readElectionResult(fields: readonly unknown[]): QueryResult {
  const at = (): ReturnType<typeof revision> => revision(fields[1]);
  switch (fields[0]) {
    case QUERY_RESULT['lease-show']:
      expectLength(fields, 'lease-show', 3);
      return { type: 'lease-show', revision: at(), lease: optional(fields[2], readLeaseRecord) };
    case QUERY_RESULT['lease-list']:
      expectLength(fields, 'lease-list', 4);
      return {
        type: 'lease-list',
        revision: at(),
        leases: list(fields[2], 'leases', ANY, readLeaseRecord),
        more: flag(fields[3], 'more'),
      };
    case QUERY_RESULT['election-show']:
      expectLength(fields, 'election-show', 3);
      return { type: 'election-show', revision: at(), election: optional(fields[2], readElection) };
    case QUERY_RESULT['election-list']:
      expectLength(fields, 'election-list', 4);
      return {
        type: 'election-list',
        revision: at(),
        elections: list(fields[2], 'elections', ANY, readElection),
        more: flag(fields[3], 'more'),
      };
    case QUERY_RESULT['campaign-show']:
      expectLength(fields, 'campaign-show', 3);
      return { type: 'campaign-show', revision: at(), state: readCampaignState(fields[2]) };
    case QUERY_RESULT['election-history']:
      expectLength(fields, 'election-history', 3);
      return {
        type: 'election-history',
        revision: at(),
        history: optional(fields[2], readHistory),
      };
    default:
      throw unknownTag('result', fields[0]);
  }
}
