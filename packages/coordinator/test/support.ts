import {
  Coordinator,
  DEFAULT_SETTINGS,
  type ByteString,
  type CampaignId,
  type ChangeEvent,
  type ClientCommand,
  type CommandCodec,
  type CommandResult,
  type ElectionHistory,
  type ElectionRecord,
  type FencingToken,
  type Guard,
  type KeyRecord,
  type LeaseId,
  type LeaseRecord,
  type LoggedCommand,
  type Query,
  type QueryResult,
  type Refusal,
  type SessionId,
  type Settings,
  type Stamp,
  type SystemCommand,
} from '../src/index.js';
import { jsonCodec } from './json-codec.js';

/** Encodes a command as an index into a table, because the real codec is in another package. */
export class TableCodec implements CommandCodec {
  readonly #commands: LoggedCommand[] = [];

  encode(command: LoggedCommand): Uint8Array {
    this.#commands.push(command);
    const payload = new Uint8Array(4);
    new DataView(payload.buffer).setUint32(0, this.#commands.length - 1);
    return payload;
  }

  decode(payload: Uint8Array): LoggedCommand {
    const id = new DataView(payload.buffer, payload.byteOffset).getUint32(0);
    const command = this.#commands[id];
    if (command === undefined) throw new Error(`no command ${id}`);
    return command;
  }
}

export const key = (text: string): ByteString => text as ByteString;
export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
export const text = (value: Uint8Array | undefined): string => new TextDecoder().decode(value);
export const lease = (id: string): LeaseId => id as LeaseId;
export const campaignId = (id: string): CampaignId => id as CampaignId;
export const session = (id: string): SessionId => id as SessionId;
export const token = (value: bigint): FencingToken => value as FencingToken;

export const TOKEN_BASE = 1000n;

type Sub<T, K extends T extends { type: unknown } ? T['type'] : never> = Extract<T, { type: K }>;

export interface TestOptions {
  readonly settings?: Partial<Settings>;
  /** If false, the log does not start with an `initialize` command. */
  readonly initialize?: boolean;
  readonly featureLevelMax?: number;
  /** The initial feature level (state machine version). Default: 1. */
  readonly featureLevel?: number;
}

/**
 * Applies a log to two replicas and checks invariants and equality after every entry. The test
 * controls the clock.
 */
export class TestLog {
  readonly codec = new TableCodec();
  readonly coordinator: Coordinator;
  readonly replica: Coordinator;
  /** Events of the last entry. */
  events: readonly ChangeEvent[] = [];
  nowMs = 1000;
  wallMs = 1_800_000_000_000;
  readonly #sessions = new Map<string, { readonly openedAtMs: number; sequence: number }>();

  constructor(options: TestOptions = {}) {
    const { featureLevelMax } = options;
    const codecs = { codec: this.codec, snapshotCodec: jsonCodec };
    const shared = featureLevelMax === undefined ? {} : { featureLevelMax };
    this.coordinator = new Coordinator({ ...codecs, ...shared });
    this.replica = new Coordinator({ ...codecs, ...shared });
    if (options.initialize === false) return;
    const settings = { ...DEFAULT_SETTINGS, ...options.settings };
    const { featureLevel = 1 } = options;
    this.system({ type: 'initialize', tokenBase: token(TOKEN_BASE), settings, featureLevel });
  }

  /** Advances time without appending an entry. */
  pass(ms: number): this {
    this.nowMs += ms;
    return this;
  }

  apply(payload: Uint8Array): CommandResult {
    const index = this.coordinator.appliedIndex + 1;
    const { result, changes } = this.coordinator.apply(index, this.nowMs, payload);
    const other = this.replica.apply(index, this.nowMs, payload);
    if (changes?.revision !== other.changes?.revision) throw new Error('replicas disagree');
    this.coordinator.checkInvariants();
    if (this.coordinator.stateHash() !== this.replica.stateHash()) throw new Error('diverged');
    this.events = changes?.events ?? [];
    return result;
  }

  time(): CommandResult {
    return this.apply(new Uint8Array());
  }

  system(command: SystemCommand): CommandResult {
    return this.apply(this.codec.encode({ stamp: undefined, command }));
  }

  stamped(stamp: Stamp, command: ClientCommand): CommandResult {
    return this.apply(this.codec.encode({ stamp, command }));
  }

  /**
   * Applies `command` as the next command of session `by`, as if the client had received all
   * earlier replies.
   */
  run(command: ClientCommand, by = 'session-1'): CommandResult {
    return this.stamped(this.nextStamp(by), command);
  }

  nextStamp(by = 'session-1'): Stamp {
    const open = this.#sessions.get(by) ?? { openedAtMs: this.nowMs, sequence: 0 };
    this.#sessions.set(by, open);
    open.sequence += 1;
    const { openedAtMs, sequence } = open;
    return { session: session(by), openedAtMs, sequence, mark: sequence };
  }

  /**
   * Applies the commands that a leader would propose now, such as lease expiries, and collects
   * their events.
   */
  tick(): readonly SystemCommand[] {
    const due = this.due();
    const events: ChangeEvent[] = [];
    for (const command of due) {
      this.system(command);
      events.push(...this.events);
    }
    this.events = events;
    return due;
  }

  due(): readonly SystemCommand[] {
    const payloads = this.coordinator.due(this.nowMs, this.wallMs + this.nowMs);
    return payloads.filter(isCommand).map((payload) => {
      const logged = this.codec.decode(payload);
      if (logged.stamp !== undefined) throw new Error('a leader proposes system commands only');
      return logged.command;
    });
  }

  put(
    at: string,
    value = 'v',
    options: { lease?: string; guards?: Guard[]; by?: string } = {},
  ): CommandResult {
    const bound = options.lease === undefined ? undefined : lease(options.lease);
    const guards = options.guards ?? [];
    const command = {
      type: 'put',
      key: key(at),
      value: bytes(value),
      lease: bound,
      guards,
    } as const;
    return this.run(command, options.by);
  }

  grantLease(id: string, ttlMs = 10_000, by = 'session-1'): CommandResult {
    return this.run({ type: 'lease-grant', lease: lease(id), ttlMs }, by);
  }

  renew(id: string, attempt: number, by = 'session-1'): CommandResult {
    return this.run({ type: 'lease-renew', renewals: [{ lease: lease(id), attempt }] }, by);
  }

  revoke(id: string, by = 'session-1'): CommandResult {
    return this.run({ type: 'lease-revoke', lease: lease(id) }, by);
  }

  /** Starts a campaign on the lease `on`. `id` is both the campaign id and the candidate name. */
  campaign(
    election: string,
    id: string,
    on: string,
    by = 'session-1',
    { shared = false, priority = 0 }: { shared?: boolean; priority?: number } = {},
  ): CommandResult {
    return this.run(
      {
        type: 'campaign',
        election,
        lease: lease(on),
        candidate: id,
        metadata: bytes(id),
        campaignId: campaignId(id),
        shared,
        priority,
      },
      by,
    );
  }

  withdraw(election: string, id: string, on: string, by = 'session-1'): CommandResult {
    const named = { election, lease: lease(on), campaignId: campaignId(id) };
    return this.run({ type: 'withdraw', ...named }, by);
  }

  advance(resource: string, election: string, value: bigint, by = 'session-1'): CommandResult {
    return this.run({ type: 'fence-advance', resource, election, token: token(value) }, by);
  }

  // The operator commands below run in their own client session, `operator`.

  evict(
    election: string,
    expected: bigint,
    { now = false, reason = 'why' }: { now?: boolean; reason?: string } = {},
  ): CommandResult {
    const expectToken = token(expected);
    return this.run({ type: 'election-evict', election, expectToken, now, reason }, 'operator');
  }

  transfer(
    election: string,
    to: string,
    { now = false, expected }: { now?: boolean; expected?: bigint } = {},
  ): CommandResult {
    const expectToken = expected === undefined ? undefined : token(expected);
    const how = { expectToken, now, reason: 'move' };
    return this.run({ type: 'election-transfer', election, to, ...how }, 'operator');
  }

  pause(election: string, reason = 'stop'): CommandResult {
    return this.run({ type: 'election-pause', election, reason }, 'operator');
  }

  resume(election: string, reason = 'go on', by = 'operator'): CommandResult {
    return this.run({ type: 'election-resume', election, reason }, by);
  }

  configure(
    election: string,
    { permits, lockDelayMs }: { permits?: number; lockDelayMs?: number },
  ): CommandResult {
    return this.run({ type: 'election-configure', election, permits, lockDelayMs }, 'operator');
  }

  query<K extends Query['type']>(query: Sub<Query, K>): QueryResult {
    return this.coordinator.query(query);
  }

  get(at: string): KeyRecord | undefined {
    const result = this.coordinator.query({ type: 'get', key: key(at) });
    if (result.type !== 'get') throw new Error(result.type);
    return result.record;
  }

  show(name: string): ElectionRecord | undefined {
    const result = this.coordinator.query({ type: 'election-show', election: name });
    if (result.type !== 'election-show') throw new Error(result.type);
    return result.election;
  }

  history(name: string, limit = 10_000): ElectionHistory | undefined {
    const result = this.coordinator.query({ type: 'election-history', election: name, limit });
    if (result.type !== 'election-history') throw new Error(result.type);
    return result.history;
  }

  /** The election's history, oldest first, as lines of the form `from > to: cause (reason)`. */
  past(name: string): readonly string[] {
    return (this.history(name)?.handOvers ?? []).map(({ from, to, cause, reason }) => {
      const said = reason === '' ? '' : ` (${reason})`;
      return `${from?.candidate ?? '-'} > ${to?.candidate ?? '-'}: ${cause}${said}`;
    });
  }

  showLease(id: string): LeaseRecord | undefined {
    const result = this.coordinator.query({ type: 'lease-show', lease: lease(id) });
    if (result.type !== 'lease-show') throw new Error(result.type);
    return result.lease;
  }

  holder(name: string): string | undefined {
    return this.show(name)?.leader?.candidate;
  }

  holders(name: string): readonly string[] {
    return (this.show(name)?.holders ?? []).map(({ candidate }) => candidate);
  }

  tokenOf(name: string): bigint {
    const current = this.show(name)?.leader?.token;
    if (current === undefined) throw new Error(`nobody leads ${name}`);
    return current;
  }

  queue(name: string): readonly string[] {
    return (this.show(name)?.queue ?? []).map(({ candidate }) => candidate);
  }

  types(): readonly string[] {
    return this.events.map(({ type }) => type);
  }
}

/**
 * Whether a log entry's payload is a command. An entry with an empty payload only advances the
 * cluster time.
 */
export function isCommand(payload: Uint8Array): boolean {
  return payload.length > 0;
}

export function refusalOf(result: CommandResult): Refusal {
  if (result.type !== 'refused') throw new Error(`not refused: ${result.type}`);
  return result.refusal;
}

export function codeOf(result: CommandResult): string {
  return result.type === 'refused' ? result.refusal.code : result.type;
}
