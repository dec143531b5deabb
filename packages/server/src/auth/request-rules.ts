import type { ClientRequest, Refusal, Rights, WatchTarget } from '@raftd/protocol';

type Rule<R> = (rights: Rights, request: R) => Refusal | undefined;

const anyUser = (): undefined => undefined;
const admin: Rule<unknown> = (rights) => rights.check('admin');

/** The permission check that each request type must pass on arrival, after authentication. */
const RULES: { readonly [R in ClientRequest as R['type']]: Rule<R> } = {
  // Any user may send commands and queries, because the state machine checks permissions later,
  // when it applies the command or answers the query.
  command: anyUser,
  query: anyUser,
  watch: (rights, { target }) => checkWatch(rights, target),
  unwatch: anyUser,
  // Any user may send `status` and `member-list`, because clients need them to find the leader.
  status: anyUser,
  'member-list': anyUser,
  'member-change': admin,
  transfer: admin,
  backup: (rights) => (rights.has('backup') ? undefined : rights.check('admin')),
  'state-check': (rights, { begin }) => rights.check(begin ? 'admin' : 'monitor'),
};

/** Returns a refusal if `rights` do not allow the request to be accepted. */
export function checkRequest(rights: Rights, request: ClientRequest): Refusal | undefined {
  return (RULES[request.type] as Rule<ClientRequest>)(rights, request);
}

/** Returns a refusal if `rights` do not allow a watch of `target`. */
export function checkWatch(rights: Rights, target: WatchTarget): Refusal | undefined {
  switch (target.type) {
    case 'range':
      return [target, ...(target.others ?? [])]
        .map(({ start, end }) => rights.checkRange('read', start, end))
        .find(Boolean);
    case 'election':
    case 'campaign':
      return rights.check('observe', target.election);
    case 'elections':
      return rights.hasAll('observe', target.prefix)
        ? undefined
        : rights.denied('observe', target.prefix);
  }
}
