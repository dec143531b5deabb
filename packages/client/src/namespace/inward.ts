// Gives what a client receives the names of its namespace. No switch here has a default either.

import type {
  ChangeEvent,
  ClientCommand,
  CommandResult,
  ElectionRecord,
  Operation,
  OperationResult,
  QueryResult,
} from '@raftd/protocol';
import { shortKey, shortName, splitAtRoots } from './names.js';

type Named = { readonly election: string };
type Result = CommandResult | QueryResult;

function named<T extends Named>(prefix: string, it: T): T {
  return { ...it, election: shortName(prefix, it.election) };
}

function keyed<T extends { readonly key: string } | undefined>(prefix: string, it: T): T {
  return it && { ...it, key: shortKey(prefix, it.key) };
}

/** Leases belong to no namespace, so one can have grants outside. */
function granted<T extends { lease: string; grants?: readonly Named[] }>(prefix: string, it: T): T {
  const own = it.grants?.filter(({ election }) => election.startsWith(prefix));
  return own === undefined ? it : { ...it, grants: own.map((one) => named(prefix, one)) };
}

function election(prefix: string, it: ElectionRecord): ElectionRecord {
  const prefixes = it.settings.prefixes.map((one) => shortKey(prefix, one));
  const leader = it.leader && named(prefix, it.leader);
  return { ...named(prefix, it), leader, settings: { ...it.settings, prefixes } };
}

export function shortEvent(prefix: string, it: ChangeEvent): ChangeEvent {
  switch (it.type) {
    case 'put':
      return { ...it, record: keyed(prefix, it.record), previous: keyed(prefix, it.previous) };
    case 'delete':
      return { ...keyed(prefix, it), previous: keyed(prefix, it.previous) };
    case 'granted':
    case 'ending':
      return { ...it, leader: named(prefix, it.leader) };
    case 'queued':
    case 'left':
    case 'ended':
      return named(prefix, it);
  }
}

export function shortResult(prefix: string, it: Result): Result {
  switch (it.type) {
    case 'get':
      return { ...it, record: keyed(prefix, it.record) };
    case 'range':
      return { ...it, records: it.records.map((one) => keyed(prefix, one)) };
    case 'txn': {
      const short = (one: OperationResult): OperationResult =>
        one.type === 'get' ? { ...one, record: keyed(prefix, one.record) } : one;
      return { ...it, results: it.results.map(short) };
    }
    case 'lease-renew':
      return { ...it, renewals: it.renewals.map((one) => granted(prefix, one)) };
    case 'lease-show':
      return { ...it, lease: it.lease && granted(prefix, it.lease) };
    case 'lease-list':
      return { ...it, leases: it.leases.map((one) => granted(prefix, one)) };
    case 'campaign':
    case 'campaign-show':
      if (it.state.state !== 'granted') return it;
      return { ...it, state: { ...it.state, leader: named(prefix, it.state.leader) } };
    case 'election-show':
      return { ...it, election: it.election && election(prefix, it.election) };
    case 'election-list':
      return { ...it, elections: it.elections.map((one) => election(prefix, one)) };
    case 'election-history': {
      const handOvers = it.history?.handOvers.map((one) => named(prefix, one)) ?? [];
      return { ...it, history: it.history && { ...named(prefix, it.history), handOvers } };
    }
    case 'refused':
      // A denial keeps the full name, because roles have full names.
      return 'election' in it.refusal ? { ...it, refusal: named(prefix, it.refusal) } : it;
    case 'put':
    case 'delete':
    case 'delete-range':
    case 'lease-grant':
    case 'lease-revoke':
    case 'acquire-all':
    case 'withdraw':
    case 'fence-advance':
    case 'intervention':
    case 'done':
    case 'auth-show':
    case 'cursor-expired':
    case 'etcd-result':
    case 'etcd-status':
    case 'etcd-names':
      return it;
  }
}

/** Adds up the results of the range deletes that `fullCommand` has split. */
export function withJoinedDeletes(asked: ClientCommand, result: CommandResult): CommandResult {
  if (result.type !== 'txn') return result;
  const left = [...result.results];
  const next = (it: Operation): OperationResult => {
    if (it.type !== 'delete-range') return left.shift() as OperationResult;
    const parts = left.splice(0, splitAtRoots(it).length) as { deleted: number }[];
    return {
      type: it.type,
      deleted: parts.reduce((sum, one) => sum + one.deleted, 0),
      more: false,
    };
  };
  if (asked.type === 'delete-range')
    return { ...next(asked), revision: result.revision } as CommandResult;
  if (asked.type !== 'txn') return result;
  return { ...result, results: (result.succeeded ? asked.success : asked.failure).map(next) };
}
