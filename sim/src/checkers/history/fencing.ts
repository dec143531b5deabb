import { byteString, type Guard, type LoggedCommand, utf8ByteString } from '@raftd/protocol';
import type { Call, GuardSeen, ResourceWrite } from '../../harnesses/storm/events.js';
import type { HistoryContext } from './canonical-log.js';
import {
  formatTime,
  describeCaller,
  type CanonicalEntry,
  type ClientCall,
  isFenced,
  nameEntry,
  type Outcome,
  type StormChecker,
} from './checker.js';
import { writeName } from './replies.js';

type Command = LoggedCommand['command'];
type FenceAdvance = Extract<Command, { readonly type: 'fence-advance' }>;

/**
 * C3: a guarded write takes effect only if its grant is current and not ending, and fails with
 * FENCED only otherwise. The logged guard equals the client's. A resource's fence advances if and
 * only if the grant is current, not ending, exclusive, and of the election to which the resource
 * was first bound.
 */
export class GuardedWrites implements StormChecker {
  readonly ids = ['C3'] as const;
  readonly #context: HistoryContext;
  /** The client call behind each write, by the key and value that it writes. */
  readonly #writes = new Map<string, ClientCall>();
  /** The election to which each resource is bound. */
  readonly #fences = new Map<string, string>();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  onCalled(asked: ClientCall): void {
    for (const { key, value } of writesOf(asked.call)) {
      this.#writes.set(writeName(utf8ByteString(key), utf8ByteString(value)), asked);
    }
  }

  onEntry(entry: CanonicalEntry): void {
    const command = entry.logged?.command;
    if (command === undefined) return;
    if ('guards' in command) {
      this.#checkLoggedGuards(entry, command, command.guards);
      if (!entry.isRepeat) this.#checkGuards(entry, command.guards);
    }
    if (command.type === 'fence-advance' && !entry.isRepeat) this.#checkFence(entry, command);
  }

  /**
   * Checks a call that failed with FENCED. An ended grant never becomes current again, so the error
   * is wrong if all the call's grants are still current.
   */
  onReturned(asked: ClientCall, outcome: Outcome): void {
    const guards = guardsOf(asked.call);
    if (guards.length === 0 || asked.call.type === 'fence-advance') return;
    if (outcome.type !== 'failed' || outcome.code !== 'FENCED') return;
    if (!guards.every((guard) => this.#isCurrentGrant(guard))) return;
    const told =
      `the write ${describeCaller(asked)} was FENCED ` +
      `(${formatTime(this.#context.probe.trueMs)})`;
    this.#broken(
      `${told} although ${guards.map((guard) => this.#describeGrant(guard)).join(', ')}`,
    );
  }

  /** Checks that the entry carries exactly the guards that the client's call had. */
  #checkLoggedGuards(entry: CanonicalEntry, command: Command, guards: readonly Guard[]): void {
    const asked = this.#writerOf(command);
    if (asked === undefined) return;
    const wanted = guardsOf(asked.call);
    const isCarried =
      guards.length === wanted.length &&
      wanted.every((it) => guards.some((guard) => isSameGuard(guard, it)));
    if (isCarried) return;
    const inLog = guards.map(describeGuard).join(' and ');
    const what = `${nameEntry(entry)}, the write ${describeCaller(asked)},`;
    const given = wanted.map(describeGuard).join(' and ') || 'none';
    this.#broken(
      `${what} is guarded by ${inLog === '' ? 'nothing' : inLog}; the client sent ${given}`,
    );
  }

  #writerOf(command: Command): ClientCall | undefined {
    for (const { key, value } of putsOf(command)) {
      const asked = this.#writes.get(writeName(key, byteString(value)));
      if (asked !== undefined) return asked;
    }
    return undefined;
  }

  /** Checks that the entry was refused if a guard is invalid, and was not FENCED otherwise. */
  #checkGuards(entry: CanonicalEntry, guards: readonly Guard[]): void {
    const failing = guards.find((guard) => !this.#isCurrentGrant(guard));
    if (failing === undefined ? !isFenced(entry) : entry.result.type === 'refused') return;
    const what = nameEntry(entry);
    if (failing === undefined) {
      const all = guards.map((guard) => this.#describeGrant(guard)).join(', ');
      this.#broken(`${what} was FENCED although ${all === '' ? 'it has no guard' : all}`);
    } else {
      const sentence = `${what} wrote under token ${failing.token}`;
      const when = `when ${this.#describeGrant(failing)}`;
      this.#broken(`${sentence}, ${when}: a guard must be valid when the entry is applied`);
    }
  }

  #checkFence(entry: CanonicalEntry, command: FenceAdvance): void {
    const { resource, election, token } = command;
    const isMoved = entry.result.type === 'fence-advance';
    if (!isMoved && !isFenced(entry)) return;
    const bound = this.#fences.get(resource);
    const isOfAnother = bound !== undefined && bound !== election;
    const isShared = this.#context.log.elections.grantOf(token)?.shared === true;
    const isDue = this.#isCurrentGrant(command) && !isOfAnother && !isShared;
    if (isMoved) this.#fences.set(resource, bound ?? election);
    if (isMoved === isDue) return;
    const moving = `moving the fence of ${resource} to ${token}`;
    const what = `${nameEntry(entry)}, ${moving},`;
    const verdict = isMoved ? 'was accepted, when' : 'was FENCED although';
    const standing = this.#describeGrant(command) + (isShared ? ', shared with other holders' : '');
    const why = isOfAnother ? `${resource} is bound to ${bound}` : standing;
    this.#broken(`${what} ${verdict} ${why}`);
  }

  #isCurrentGrant({ election, token }: GuardSeen): boolean {
    const grant = this.#context.log.elections.get(election)?.grants.get(token);
    return grant !== undefined && !grant.isEnding;
  }

  #describeGrant({ election, token }: GuardSeen): string {
    const grants = this.#context.log.elections.get(election)?.grants;
    if (grants === undefined || grants.size === 0) return `nobody held ${election}`;
    const grant = grants.get(token);
    if (grant === undefined)
      return `${election} was held by token ${[...grants.keys()].join(', ')}`;
    return grant.isEnding
      ? `token ${token} of ${election} was ending`
      : `token ${token} was current`;
  }

  #broken(sentence: string): void {
    this.#context.broken('C3', sentence);
  }
}

function guardsOf(call: Call): readonly GuardSeen[] {
  const guarded = 'guarded' in call ? call.guarded : undefined;
  return guarded === undefined ? [] : (guarded.set ?? [guarded]);
}

function writesOf(call: Call): readonly { readonly key: string; readonly value: string }[] {
  switch (call.type) {
    case 'put':
      return [call];
    case 'transact':
      return call.writes;
    case 'odd-transaction':
      return [...call.then, ...call.otherwise].filter((one) => one.type === 'put');
    default:
      return [];
  }
}

/** Returns the puts that a command may run, from both branches of a transaction. */
function putsOf(command: Command): readonly Put[] {
  if (command.type === 'put') return [command];
  if (command.type !== 'txn') return [];
  return [...command.success, ...command.failure].filter((one) => one.type === 'put');
}

type Put = Pick<Extract<Command, { readonly type: 'put' }>, 'key' | 'value'>;

function isSameGuard(one: GuardSeen, other: GuardSeen): boolean {
  return one.election === other.election && one.token === other.token;
}

function describeGuard({ election, token }: GuardSeen): string {
  return `token ${token} of ${election}`;
}

/**
 * L3: a resource that checks fencing tokens rejects a token if and only if it is below the highest
 * token that the resource has seen.
 */
export function resourceGuard({ probe, broken }: HistoryContext): StormChecker {
  /** The write with the highest token, accepted or not, by election. */
  const highest = new Map<string, { readonly write: ResourceWrite; readonly atMs: number }>();

  const onWrite = (write: ResourceWrite): void => {
    const { client, election, token, accepted } = write;
    const seen = highest.get(election);
    const isStale = seen !== undefined && token < seen.write.token;
    if (!isStale) highest.set(election, { write, atMs: probe.trueMs });
    if (accepted !== isStale) return;
    const what = `the resource of ${election} ${accepted ? 'accepted' : 'refused'} token ${token}`;
    if (isStale) {
      const newer = `token ${seen.write.token} of ${seen.write.client} (${formatTime(seen.atMs)})`;
      broken(
        'L3',
        `${what} from ${client} (${formatTime(probe.trueMs)}) after it had seen ${newer}`,
      );
    } else {
      broken(
        'L3',
        `${what} from ${client} (${formatTime(probe.trueMs)}) but had seen no higher token`,
      );
    }
  };

  return {
    ids: ['L3'],
    wants: ['resource-write'],
    observe: (event) => {
      if (event.type === 'resource-write') onWrite(event);
    },
  };
}
