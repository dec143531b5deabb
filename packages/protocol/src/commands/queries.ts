import type { CampaignId, Query } from '@raftd/coordinator';
import { assertNever } from '../assert.js';
import { bytesOf } from '../wire/byte-string.js';
import { unknownKind } from '../wire/decoded.js';
import {
  atMost,
  bound,
  expectLength,
  flag,
  key,
  name,
  optional,
  taggedRow,
  text,
} from '../wire/fields.js';
import { boundBytesMax, type WireLimits } from '../wire/limits.js';
import { QUERY } from '../wire/tags.js';
import { packEtcdTxn, readEtcdTxn } from './etcd.js';
import { leaseId, packOthers, readOthers } from './operations.js';

export function packQuery(query: Query): readonly unknown[] {
  const tag = QUERY[query.type];
  switch (query.type) {
    case 'get':
      return [tag, bytesOf(query.key)];
    case 'range': {
      const end = query.end === undefined ? undefined : bytesOf(query.end);
      return [tag, bytesOf(query.start), end, query.limit, ...packOthers(query.others)];
    }
    case 'range-next':
      return [tag, query.cursor];
    case 'auth-show':
      return query.details ? [tag, true] : [tag];
    case 'etcd-read':
      return [tag, packEtcdTxn(query.txn)];
    case 'etcd-status':
      return [tag, query.progress];
    case 'etcd-lease-keys':
      return [tag, query.lease, bytesOf(query.after)];
    case 'etcd-leases':
      return [tag, bytesOf(query.after)];
    case 'lease-show':
      return [tag, query.lease];
    case 'lease-list':
      return [tag, query.limit];
    case 'election-show':
      return [tag, query.election];
    case 'election-list':
      return [tag, query.prefix, query.limit, ...(query.after === undefined ? [] : [query.after])];
    case 'campaign-show':
      return [tag, query.election, query.campaignId];
    case 'election-history':
      return [tag, query.election, query.limit];
    default:
      return assertNever(query);
  }
}

export function readQuery(value: unknown, limits: WireLimits): Query {
  const fields = taggedRow(value, 'query');
  switch (fields[0]) {
    case QUERY.get:
    case QUERY.range:
    case QUERY['range-next']:
      return readKeyQuery(fields, limits);
    case QUERY['auth-show']:
      if (fields.length === 2) return { type: 'auth-show', details: flag(fields[1], 'details') };
      expectLength(fields, 'auth-show', 1);
      return { type: 'auth-show' };
    case QUERY['etcd-read']:
      expectLength(fields, 'etcd-read', 2);
      return { type: 'etcd-read', txn: readEtcdTxn(fields[1], limits) };
    case QUERY['etcd-status']:
      expectLength(fields, 'etcd-status', 2);
      return { type: 'etcd-status', progress: flag(fields[1], 'progress') };
    case QUERY['etcd-lease-keys']:
      expectLength(fields, 'etcd-lease-keys', 3);
      return {
        type: 'etcd-lease-keys',
        lease: leaseId(fields[1], limits),
        after: bound(fields[2], 'after', boundBytesMax(limits)),
      };
    case QUERY['etcd-leases']:
      expectLength(fields, 'etcd-leases', 2);
      return { type: 'etcd-leases', after: bound(fields[1], 'after', limits.keyBytesMax) };
    case QUERY['lease-show']:
      expectLength(fields, 'lease-show', 2);
      return { type: 'lease-show', lease: leaseId(fields[1], limits) };
    case QUERY['lease-list']:
      expectLength(fields, 'lease-list', 2);
      return { type: 'lease-list', limit: atMost(fields[1], 'limit', limits.rangeLimitMax) };
    default:
      return readElectionQuery(fields, limits);
  }
}

function readKeyQuery(fields: readonly unknown[], limits: WireLimits): Query {
  const { keyBytesMax } = limits;
  switch (fields[0]) {
    case QUERY.get:
      expectLength(fields, 'get', 2);
      return { type: 'get', key: key(fields[1], 'key', keyBytesMax) };
    case QUERY.range:
      if (fields.length !== 5) expectLength(fields, 'range', 4);
      return {
        type: 'range',
        start: bound(fields[1], 'start', keyBytesMax),
        end: optional(fields[2], (end) => bound(end, 'end', keyBytesMax)),
        limit: atMost(fields[3], 'limit', limits.rangeLimitMax),
        ...readOthers(fields[4], limits),
      };
    default:
      expectLength(fields, 'range-next', 2);
      return { type: 'range-next', cursor: name(fields[1], 'cursor', cursorCharsMax(limits)) };
  }
}

/**
 * The maximum length of a range cursor, which holds three numbers, the next key and the end of the
 * range.
 */
function cursorCharsMax(limits: WireLimits): number {
  return 2 * boundBytesMax(limits) + 64;
}

function readElectionQuery(fields: readonly unknown[], limits: WireLimits): Query {
  const { nameCharsMax } = limits;
  switch (fields[0]) {
    case QUERY['election-show']:
      expectLength(fields, 'election-show', 2);
      return { type: 'election-show', election: name(fields[1], 'election', nameCharsMax) };
    case QUERY['election-list']:
      if (fields.length !== 4) expectLength(fields, 'election-list', 3);
      return {
        type: 'election-list',
        prefix: text(fields[1], 'prefix', nameCharsMax),
        limit: atMost(fields[2], 'limit', limits.rangeLimitMax),
        after: optional(fields[3], (after) => name(after, 'after', nameCharsMax)),
      };
    case QUERY['campaign-show']:
      expectLength(fields, 'campaign-show', 3);
      return {
        type: 'campaign-show',
        election: name(fields[1], 'election', nameCharsMax),
        campaignId: name<CampaignId>(fields[2], 'campaignId', nameCharsMax),
      };
    case QUERY['election-history']:
      expectLength(fields, 'election-history', 3);
      return {
        type: 'election-history',
        election: name(fields[1], 'election', nameCharsMax),
        limit: atMost(fields[2], 'limit', limits.rangeLimitMax),
      };
    default:
      throw unknownKind('query', fields[0]);
  }
}
