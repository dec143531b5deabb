// Gives what a client sends the cluster's names. No switch here has a default, so that a new type
// of request does not compile until it is mapped.

import {
  type ClientCommand,
  type ClientRequest,
  type Operation,
  prefixEnd,
  type Query,
  type WatchTarget,
} from '@raftd/protocol';
import { invalidArgument } from '../base/errors.js';
import type { ByteRange } from '../keys/keys.js';
import { fullKey, fullRanges, splitAtRoots } from './names.js';

function named<T extends { readonly election: string }>(prefix: string, it: T): T {
  return { ...it, election: prefix + it.election };
}

/** An empty key stays empty, so that the node refuses it. */
function keyed<T extends { readonly key: string }>(prefix: string, it: T): T {
  return { ...it, key: it.key && fullKey(prefix, it.key) };
}

function ranged<T extends ByteRange>(prefix: string, it: T): T {
  const [first, ...others] = fullRanges(prefix, it);
  return { ...it, ...first, ...(others.length > 0 && { others }) };
}

/** One range delete can become several. `withJoinedDeletes` adds up their results. */
function operations(prefix: string, all: readonly Operation[]): Operation[] {
  return all.flatMap((it): Operation | Operation[] =>
    it.type === 'delete-range'
      ? fullRanges(prefix, it).map((range) => ({ type: it.type, ...range }))
      : keyed(prefix, it),
  );
}

export function fullCommand(prefix: string, it: ClientCommand): ClientCommand {
  switch (it.type) {
    case 'put':
    case 'delete':
      return { ...keyed(prefix, it), guards: it.guards.map((one) => named(prefix, one)) };
    case 'delete-range': {
      const guards = it.guards.map((one) => named(prefix, one));
      if (splitAtRoots(it).length === 1) return { ...ranged(prefix, it), guards };
      return { type: 'txn', compares: [], success: operations(prefix, [it]), failure: [], guards };
    }
    case 'txn':
      return {
        ...it,
        compares: it.compares.map((one) => keyed(prefix, one)),
        success: operations(prefix, it.success),
        failure: operations(prefix, it.failure),
        guards: it.guards.map((one) => named(prefix, one)),
      };
    case 'acquire-all':
      return { ...named(prefix, it), others: it.others.map((one) => named(prefix, one)) };
    case 'fence-advance':
      return { ...named(prefix, it), resource: prefix + it.resource };
    case 'election-bind':
      if (splitAtRoots({ start: it.prefix, end: prefixEnd(it.prefix) }).length === 1)
        return { ...named(prefix, it), prefix: fullKey(prefix, it.prefix) };
      throw invalidArgument('prefix', "covers raftd's own keys in a namespace; bind a longer one");
    case 'campaign':
    case 'withdraw':
    case 'acquire':
    case 'release':
    case 'reclaim':
    case 'election-evict':
    case 'election-transfer':
    case 'election-pause':
    case 'election-resume':
    case 'election-configure':
    case 'semaphore-configure':
      return named(prefix, it);
    case 'lease-grant':
    case 'lease-renew':
    case 'lease-revoke':
    case 'lease-release':
    case 'auth-change':
    case 'session-touch':
    case 'session-close':
      return it;
    case 'etcd-enable':
    case 'etcd-txn':
    case 'etcd-compact':
    case 'etcd-advance':
      throw invalidArgument('namespace', 'cannot be used with the etcd API');
  }
}

function fullQuery(prefix: string, it: Query): Query {
  switch (it.type) {
    case 'get':
      return keyed(prefix, it);
    case 'range':
      return ranged(prefix, it);
    case 'election-show':
    case 'election-history':
    case 'campaign-show':
      return named(prefix, it);
    case 'election-list':
      return { ...it, prefix: prefix + it.prefix, after: it.after && prefix + it.after };
    case 'range-next':
    case 'auth-show':
    case 'lease-show':
    case 'lease-list':
      return it;
    case 'etcd-read':
    case 'etcd-status':
    case 'etcd-leases':
    case 'etcd-lease-keys':
      throw invalidArgument('namespace', 'cannot be used with the etcd API');
  }
}

function fullTarget(prefix: string, it: WatchTarget): WatchTarget {
  switch (it.type) {
    case 'range':
      return ranged(prefix, it);
    case 'elections':
      return { ...it, prefix: prefix + it.prefix };
    case 'election':
    case 'campaign':
      return named(prefix, it);
  }
}

/** `Requests` maps a command before it encodes it, so that it is encoded only once. */
export function fullRequest(prefix: string, it: ClientRequest): ClientRequest {
  switch (it.type) {
    case 'query':
      return { ...it, query: fullQuery(prefix, it.query) };
    case 'watch':
      return { ...it, target: fullTarget(prefix, it.target) };
    case 'command':
    case 'unwatch':
    case 'status':
    case 'member-list':
    case 'member-change':
    case 'transfer':
    case 'backup':
    case 'state-check':
      return it;
  }
}
