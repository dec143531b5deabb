import type {
  ByteString,
  CampaignId,
  ClientCommand,
  CommandCodec,
  FencingToken,
  LeaseId,
  LoggedCommand,
  SessionId,
} from '@raftd/coordinator';
import { DEFAULT_SETTINGS, FEATURE_LEVEL } from '@raftd/coordinator';
import { type LeaseConfig, STEP_MS } from './lease-config.js';

/** The name of the only election in the lease scopes. */
export const ELECTION = 'billing';
const RESOURCE = 'ledger';
const KEY = 'cursor' as ByteString;
/** The session that ends other clients' leases and campaigns. */
const STRANGER = 'stranger' as SessionId;
/**
 * A sequence number above all others that the model checker uses. A request with this `mark`
 * acknowledges every earlier reply, because `mark` is the lowest sequence number that still awaits
 * a reply.
 */
const ANSWERED = 32;
const NOTHING = new Uint8Array();

/** A client's request. Every retry has the same stamp and bytes. */
export type Request =
  | { readonly type: 'lease-grant' }
  | { readonly type: 'campaign' }
  | { readonly type: 'renew'; readonly attempt: number }
  | { readonly type: 'withdraw' };

const REQUESTS: readonly Request['type'][] = ['lease-grant', 'campaign', 'withdraw'];

/** The target of a guarded write. */
export type WriteTarget = 'key' | 'fence';

/** Returns `A` for client 0, `B` for client 1, and so on. */
export function clientName(client: number): string {
  return String.fromCharCode(65 + client);
}

export function leaseOf(client: number): LeaseId {
  return `lease-${clientName(client)}` as LeaseId;
}

export function campaignOf(client: number): CampaignId {
  return `campaign-${clientName(client)}` as CampaignId;
}

export function sessionOf(client: number): SessionId {
  return `session-${clientName(client)}` as SessionId;
}

/** The first entry of the log. Tokens count from 1. */
export function initialize({ acquires }: LeaseConfig): LoggedCommand {
  const featureLevel = acquires ? FEATURE_LEVEL : 1;
  const fields = { tokenBase: 0n as FencingToken, settings: DEFAULT_SETTINGS, featureLevel };
  return { stamp: undefined, command: { type: 'initialize', ...fields } };
}

function requestOf(client: number, request: Request, config: LeaseConfig): LoggedCommand {
  const lease = leaseOf(client);
  const campaignId = campaignOf(client);
  const ttlMs = config.ttlSteps * STEP_MS;
  switch (request.type) {
    case 'lease-grant':
      return stamped(sessionOf(client), 1, { type: 'lease-grant', lease, ttlMs });
    case 'campaign': {
      const candidate = clientName(client);
      const kind = config.acquires
        ? ({ type: 'acquire', ttlMs } as const)
        : ({ type: 'campaign' } as const);
      const asked = { metadata: NOTHING, campaignId, shared: false, priority: 0 };
      const command = { ...kind, election: ELECTION, lease, candidate, ...asked };
      return stamped(sessionOf(client), 2, command);
    }
    case 'withdraw': {
      const session = sessionOf(client);
      const kind = config.acquires
        ? ({ type: 'release', cancels: { session, sequence: 2 } } as const)
        : ({ type: 'withdraw' } as const);
      return stamped(session, 3, { ...kind, election: ELECTION, lease, campaignId });
    }
    case 'renew': {
      const { attempt } = request;
      const renewals = [{ lease, attempt }];
      return stamped(sessionOf(client), 4 + attempt, { type: 'lease-renew', renewals });
    }
    default:
      return request satisfies never;
  }
}

function writeOf(client: number, token: number, target: WriteTarget): LoggedCommand {
  const grant = { election: ELECTION, token: BigInt(token) as FencingToken };
  const command: ClientCommand =
    target === 'key'
      ? { type: 'put', key: KEY, value: NOTHING, lease: undefined, guards: [grant] }
      : { type: 'fence-advance', resource: RESOURCE, ...grant };
  return stamped(sessionOf(client), 4, command);
}

/** A command by which another session ends a client's lease or grant. */
function foreignEndOf(client: number, what: 'lease' | 'campaign'): LoggedCommand {
  const lease = leaseOf(client);
  const campaignId = campaignOf(client);
  const sequence = 1 + 2 * client;
  if (what === 'lease') return stamped(STRANGER, sequence, { type: 'lease-revoke', lease });
  const command = { type: 'withdraw', election: ELECTION, lease, campaignId } as const;
  return stamped(STRANGER, sequence + 1, command);
}

/** Returns commands that acknowledge all replies, which empties the reply cache. */
export function acknowledgeAllReplies(clients: number): LoggedCommand[] {
  const sessions = [STRANGER, ...Array.from({ length: clients }, (_, at) => sessionOf(at))];
  return sessions.map((session) => {
    const stamp = { session, openedAtMs: 0, sequence: ANSWERED, mark: ANSWERED };
    return { stamp, command: { type: 'session-touch' } };
  });
}

function stamped(session: SessionId, sequence: number, command: ClientCommand): LoggedCommand {
  return { stamp: { session, openedAtMs: 0, sequence, mark: 1 }, command };
}

/** Builds and caches the commands that the clients and the `STRANGER` session send. */
export class LeaseCommands {
  readonly #config: LeaseConfig;
  readonly #cache = new Map<number, LoggedCommand>();

  constructor(config: LeaseConfig) {
    this.#config = config;
  }

  request(client: number, request: Request): LoggedCommand {
    const kind = request.type === 'renew' ? 8 + request.attempt : REQUESTS.indexOf(request.type);
    return this.#cached(client, kind, () => requestOf(client, request, this.#config));
  }

  write(client: number, token: number, target: WriteTarget): LoggedCommand {
    const kind = 32 + 2 * token + (target === 'key' ? 0 : 1);
    return this.#cached(client, kind, () => writeOf(client, token, target));
  }

  /** Returns the command by which another session ends the client's lease or campaign. */
  foreignEnd(client: number, what: 'lease' | 'campaign'): LoggedCommand {
    return this.#cached(client, what === 'lease' ? 4 : 5, () => foreignEndOf(client, what));
  }

  #cached(client: number, kind: number, make: () => LoggedCommand): LoggedCommand {
    const key = kind * 8 + client;
    let command = this.#cache.get(key);
    if (command === undefined) {
      command = make();
      this.#cache.set(key, command);
    }
    return command;
  }
}

/** Encodes commands as ids instead of using the wire format. Equal commands share a payload. */
export class CommandTable implements CommandCodec {
  readonly #commands: LoggedCommand[] = [];
  readonly #payloads = new Map<string, Uint8Array>();
  readonly #known = new WeakMap<LoggedCommand, Uint8Array>();

  encode(command: LoggedCommand): Uint8Array {
    let payload = this.#known.get(command);
    if (payload === undefined) {
      payload = this.#payloadOf(command);
      this.#known.set(command, payload);
    }
    return payload;
  }

  #payloadOf(command: LoggedCommand): Uint8Array {
    const text = JSON.stringify(command, plain);
    let payload = this.#payloads.get(text);
    if (payload === undefined) {
      payload = new Uint8Array(2);
      new DataView(payload.buffer).setUint16(0, this.#commands.length);
      this.#commands.push(command);
      this.#payloads.set(text, payload);
    }
    return payload;
  }

  decode(payload: Uint8Array): LoggedCommand {
    const command = this.#commands[this.numberOf(payload)];
    if (command === undefined) throw new RangeError('no such command');
    return command;
  }

  /** Returns the id of the command that a payload encodes. */
  numberOf(payload: Uint8Array): number {
    return new DataView(payload.buffer, payload.byteOffset).getUint16(0);
  }
}

/** A `JSON.stringify` replacer that writes bigints and bytes as strings. */
export function plain(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') return value.toString();
  return value instanceof Uint8Array ? value.join() : value;
}
