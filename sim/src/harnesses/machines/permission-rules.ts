import type {
  Access,
  AuthChange,
  ClientCommand,
  CommandResult,
  Coordinator,
  Principal,
  Query,
  QueryResult,
} from '@raftd/coordinator';
import { campaignsOf } from '../../checkers/history/campaigns.js';
import { InvariantBroken } from '../../checkers/invariants/invariant.js';
import type { MachineEntry } from './machine-rules.js';

/** The owner that is recorded for the leases and grants of a user who was removed. */
const REMOVED = 'a removed user';

/** The ids of the invariants that `PermissionRules` checks. */
export const PERMISSION_RULES: readonly string[] = ['A1', 'A2', 'A3', 'A4'];

/**
 * Checks that each request changed or revealed only what its sender's roles allowed at that point
 * in the log.
 */
export class PermissionRules {
  readonly #model = new PermissionModel();
  /** The users of sessions, leases and grants, by id or token. */
  readonly #owners = new Map<string | bigint, string | undefined>();
  /**
   * The ids in `#owners` that are sessions. When a user is removed, its sessions still belong to
   * its name, but its leases and grants do not.
   */
  readonly #sessions = new Set<string | bigint>();
  /** The requests that have run. */
  readonly #executedRequests = new Set<string>();
  /** The cluster time until which each lease certainly exists. */
  readonly #liveUntilMs = new Map<string, number>();
  /** The lease of each key that has one. */
  readonly #keyLeases = new Map<string, string>();
  /** Names the entry or query that is being checked, for failure messages. */
  #context = '';

  /** Checks one applied entry and updates the model. Call it for every entry, in log order. */
  check(entry: MachineEntry): void {
    const { index, logged, result, changes } = entry;
    this.#context = `entry ${index} (${logged?.command.type})`;
    if (logged?.stamp !== undefined) {
      const { stamp, command, principal } = logged;
      const id = `${stamp.session} ${stamp.sequence}`;
      const isNew = command.type === 'lease-renew' || !this.#executedRequests.has(id);
      const code = result.type === 'refused' ? result.refusal.code : undefined;
      const isDenied = code === 'UNAUTHENTICATED' || code === 'PERMISSION_DENIED';
      if (code === undefined) {
        const user = this.#checkSender(principal);
        if (user !== undefined) this.#checkReply(user, stamp.session, result);
        if (user !== undefined && isNew) this.#checkEffects(user, command, entry);
        if (isNew) this.#follow(command, stamp.session, principal?.user);
        if (isNew) this.#followLease(command, entry.clusterTimeMs);
      } else if (isDenied && isNew) this.#checkDenial(command, stamp.session, principal);
      if (isCached(result) && command.type !== 'lease-renew') this.#executedRequests.add(id);
    }
    for (const event of changes?.events ?? []) {
      if (event.type === 'granted')
        this.#owners.set(event.leader.token, this.#owners.get(event.leader.lease));
      if (event.type === 'delete') this.#keyLeases.delete(event.key);
      if (event.type === 'put') this.#keyLeases.set(event.record.key, event.record.lease ?? '');
    }
  }

  /**
   * Runs a query and checks what it reveals. `machine` must have applied exactly the entries that
   * were passed to `check`.
   */
  checkQuery(machine: Coordinator, query: Query, principal: Principal | undefined): void {
    this.#context = `${query.type} after entry ${machine.appliedIndex}`;
    if (machine.queryRefusal(query, principal) !== undefined) return;
    const user = this.#checkSender(principal);
    if (user !== undefined) this.#checkRevealed(user, machine.query(query, undefined, principal));
  }

  #follow(command: ClientCommand, session: string, user: string | undefined): void {
    if (command.type === 'auth-change') this.#model.follow(command, user);
    if (command.type === 'auth-change' && command.action === 'user-remove') {
      for (const [id, owner] of this.#owners)
        if (owner === command.name && !this.#sessions.has(id)) this.#owners.set(id, REMOVED);
    }
    this.#sessions.add(session);
    if ('ttlMs' in command) this.#owners.set(command.lease, user);
    if (command.type !== 'lease-renew')
      this.#owners.set(session, this.#owners.get(session) ?? user);
  }

  #followLease(command: ClientCommand, timeMs: number): void {
    if ('ttlMs' in command) this.#liveUntilMs.set(command.lease, timeMs + command.ttlMs);
    if (command.type === 'lease-revoke' || command.type === 'release')
      this.#liveUntilMs.delete(command.lease);
  }

  /** Returns the user, or undefined if authentication is off. */
  #checkSender(principal: Principal | undefined): string | undefined {
    if (!this.#model.isEnabled) return undefined;
    if (this.#model.isKnownUser(principal)) return principal.user;
    throw new InvariantBroken('A1', `${this.#context} succeeded without valid credentials`);
  }

  #checkReply(user: string, session: string, result: CommandResult): void {
    if ((this.#owners.get(session) ?? user) !== user) {
      throw new InvariantBroken('A3', `${this.#context}: ${user} used the session ${session}`);
    }
    this.#checkRevealed(user, result);
  }

  /** Checks that the user may see every key and election that appears anywhere in a result. */
  #checkRevealed(user: string, result: CommandResult | QueryResult): void {
    const visit = (value: unknown): void => {
      if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return;
      if ('key' in value) this.#require('A2', user, 'read', String(value.key));
      if ('election' in value && typeof value.election === 'string')
        this.#require('A2', user, 'observe', value.election);
      if ('digest' in value && value.digest !== '')
        throw new InvariantBroken('A2', `${this.#context} revealed a digest`);
      Object.values(value).forEach(visit);
    };
    if (result.type === 'lease-list') this.#require('A2', user, 'monitor');
    else if (result.type !== 'lease-show') visit(result);
    else if (!this.#model.allows(user, 'monitor'))
      this.#requireLeaseAccess(user, result.lease?.lease);
  }

  #checkEffects(user: string, command: ClientCommand, entry: MachineEntry): void {
    const { result, changes, clusterTimeMs } = entry;
    const endsEtcdLease =
      (command.type === 'lease-revoke' || command.type === 'release') && isEtcd(command.lease);
    for (const event of changes?.events ?? []) {
      if (event.type === 'put') this.#require('A1', user, 'write', event.record.key);
      if (event.type === 'delete' && (event.reason === 'user' || endsEtcdLease))
        this.#require('A1', user, 'write', event.key);
    }
    for (const { election, token } of 'guards' in command ? command.guards : []) {
      if (this.#model.allows(user, 'operate', election)) continue;
      this.#require('A1', user, 'campaign', election);
      this.#requireOwner(user, token);
    }
    for (const { key } of command.type === 'txn' ? command.compares : [])
      this.#require('A2', user, 'read', key);
    for (const { start, end } of command.type === 'etcd-txn' ? command.txn.compares : [])
      if (end === undefined || start < end) this.#require('A2', user, 'read', start);
    for (const { outcome, lease } of result.type === 'lease-renew' ? result.renewals : []) {
      if (outcome === 'renewed') this.#requireLeaseAccess(user, lease);
    }
    const { type } = command;
    if (type === 'put' || type === 'campaign' || type === 'lease-revoke')
      this.#requireOwner(user, command.lease);
    // Anyone may release a lease that no longer exists, which has no effect.
    if (type === 'release' && clusterTimeMs < (this.#liveUntilMs.get(command.lease) ?? 0))
      this.#requireOwner(user, command.lease);
    if (type === 'auth-change') this.#require('A1', user, 'admin');
    for (const { election } of campaignsOf(command))
      this.#require('A1', user, 'campaign', election);
    if ('reason' in command) this.#require('A1', user, 'operate', command.election);
  }

  /** A4: fails if the model is certain that the denied command was allowed. */
  #checkDenial(command: ClientCommand, session: string, principal: Principal | undefined): void {
    const model = this.#model;
    if (model.isEnabled) {
      if (!model.isKnownUser(principal) || session !== principal.user) return;
      const isPlain = command.type === 'delete' && command.guards.length === 0;
      if (!model.allows(principal.user, isPlain ? 'write' : 'admin', isPlain ? command.key : ''))
        return;
    }
    throw new InvariantBroken('A4', `${this.#context} was denied, although it is allowed`);
  }

  #require(rule: 'A1' | 'A2', user: string, access: Access, name = ''): void {
    if (this.#model.allows(user, access, name)) return;
    throw new InvariantBroken(rule, `${this.#context}: ${user} lacks ${access} for '${name}'`);
  }

  /**
   * Checks that the user may renew or show a lease. Besides its owner, any user who may write all
   * the keys of an etcd lease may do so.
   */
  #requireLeaseAccess(user: string, lease: string | undefined): void {
    const isShared = lease !== undefined && isEtcd(lease) && this.#owners.get(lease) !== REMOVED;
    const mayWrite = [...this.#keyLeases].every(
      ([key, its]) => its !== lease || this.#model.allows(user, 'write', key),
    );
    if (!isShared || !mayWrite) this.#requireOwner(user, lease);
  }

  #requireOwner(user: string, id: string | bigint | undefined): void {
    const owner = (id === undefined ? undefined : this.#owners.get(id)) ?? user;
    if (owner === user || this.#model.allows(user, 'admin')) return;
    throw new InvariantBroken('A3', `${this.#context}: ${user} used ${id} of ${owner}`);
  }
}

function isEtcd(lease: string): boolean {
  return lease.startsWith('etcd:');
}

/** Whether a retry gets the same result. */
function isCached(result: CommandResult): boolean {
  if (result.type !== 'refused') return true;
  const { refusal } = result;
  return refusal.code === 'PERMISSION_DENIED'
    ? refusal.lacking !== 'session'
    : refusal.code !== 'UNAUTHENTICATED';
}

/** Stored in place of `end` for a permission that covers a prefix and not a range. */
const PREFIX = '(prefix)';

/**
 * A reference model of users and roles. It stores them as a list of facts and does not use the
 * coordinator's tables.
 */
class PermissionModel {
  /** Whether authentication is on. */
  isEnabled = false;
  /** `[kind, subject, …]`, such as `['member', user, role]`. */
  #facts: (readonly string[])[] = [['allows', 'admin', 'admin', '']];

  isKnownUser(principal: Principal | undefined): principal is Principal {
    if (principal === undefined || this.#find('user', principal.user).length === 0) return false;
    const { user, secret } = principal;
    return secret === undefined || this.#find('secret', user).some((fact) => fact[3] === secret);
  }

  allows(user: string, access: Access, name = ''): boolean {
    const enough = ['admin', access, ...(access === 'observe' ? ['campaign', 'operate'] : [])];
    return this.#find('member', user)
      .flatMap(([, , role = '']) => this.#find('allows', role))
      .some(([, , granted = '', start = '', end]) => {
        if (!enough.includes(granted)) return false;
        if (end === PREFIX || end === undefined) return name.startsWith(start);
        return end === '' ? name === start : name >= start && (end === '\0' || name < end);
      });
  }

  /** Applies a change that the state machine accepted. */
  follow(change: AuthChange, sender: string | undefined): void {
    const { action, name, roles, permissions, secret } = change;
    const listed = [
      ...roles.map((role) => ['member', name, role]),
      ...permissions.map(({ access, prefix, end = PREFIX }) => [
        'allows',
        name,
        access,
        prefix,
        end,
      ]),
      ...(secret ? [['secret', name, secret.kind, secret.id]] : []),
    ];
    if (action.endsWith('set-keys')) {
      for (const { prefix, end = PREFIX } of permissions)
        for (const access of ['read', 'write']) this.#drop('allows', name, access, prefix, end);
    }
    if (action === 'role-unset-keys') return;
    if (action === 'auth-disable') this.isEnabled = false;
    else if (action === 'auth-enable') this.#enable(sender);
    else if (action === 'auth-enable-root') this.isEnabled = true;
    else if (action === 'app-add')
      this.#facts.push(...listed, ['user', name], ['member', name, name]);
    else if (action === 'user-remove') {
      for (const kind of ['user', 'member', 'secret']) this.#drop(kind, name);
    } else if (action === 'role-remove') {
      this.#drop('allows', name);
      this.#facts = this.#facts.filter(([kind, , role]) => kind !== 'member' || role !== name);
    } else if (action.endsWith('-revoke') || action === 'secret-remove') {
      for (const fact of listed) this.#drop(...fact);
    } else {
      if (secret?.kind === 'password') this.#drop('secret', name, 'password');
      this.#facts.push(...listed, ...(action === 'user-add' ? [['user', name]] : []));
    }
  }

  #enable(sender: string | undefined): void {
    this.isEnabled = true;
    if (sender === undefined || this.#find('user', sender).length > 0) return;
    this.#facts.push(['user', sender], ['member', sender, 'admin']);
  }

  #find(...start: readonly string[]): readonly (readonly string[])[] {
    return this.#facts.filter((fact) => start.every((part, at) => fact[at] === part));
  }

  #drop(...start: readonly string[]): void {
    const dropped = this.#find(...start);
    this.#facts = this.#facts.filter((fact) => !dropped.includes(fact));
  }
}
