import type { ClientPorts } from '@raftd/client';
import { type CorePorts, type Instant, Timekeeper } from '@raftd/client/internal';
import { SILENT } from '../../../kernel/process.js';
import type { Request } from './lease-commands.js';
import { clientStepMs, type LeaseConfig } from './lease-config.js';
import type { Reply } from './machine-rules.js';

/** A request and its reply. Each may arrive after any delay, or never. */
export type Sent =
  | { readonly type: 'under-way'; readonly sentAt: Moment }
  | { readonly type: 'answered'; readonly sentAt: Moment; readonly reply: Reply }
  /** The client received the reply, or the request was applied and no reply is awaited. */
  | { readonly type: 'done' }
  /** The client no longer waits for a reply, but the request can still reach the log. */
  | { readonly type: 'unheeded' };

/** The state of a request for which nothing is in flight. */
export const DONE: Sent = { type: 'done' };
/** The state of a request that may still arrive, although no client waits for its reply. */
export const ABANDONED: Sent = { type: 'unheeded' };

/** The client's view of its lease, from which a real `HeldLease` is rebuilt. */
export interface Held {
  /** When the client sent the request from which the lease's TTL counts. */
  readonly acknowledgedAt: Instant;
  /** The number of the last renewal that the client sent, or 0. */
  readonly attempt: number;
}

type ClientPhase =
  | { readonly type: 'none' }
  /** The client has requested a lease, or holds one but has no grant. */
  | { readonly type: 'waiting' }
  /** `knownAtAttempt`: renewals up to this one may have been applied before the grant. */
  | { readonly type: 'granted'; readonly token: number; readonly knownAtAttempt: number }
  | { readonly type: 'lost' };

type Write =
  | { readonly type: 'none' }
  | { readonly type: 'under-way'; readonly token: number }
  | { readonly type: 'arrived' };

/** One client and its messages in flight. */
export interface ClientFacts {
  readonly isSuspended: boolean;
  /** The number of steps for which the client has been suspended so far. */
  readonly suspendedSteps: number;
  readonly phase: ClientPhase;
  /** The client's lease, once the cluster has acknowledged it. */
  readonly held: Held | undefined;
  /** The `lease-grant` request, once it is sent. */
  readonly grant: Sent | undefined;
  readonly campaign: Sent | undefined;
  /** The renewals in order of attempt. The first is attempt 1. */
  readonly renewals: readonly Sent[];
  readonly withdrawal: Sent | undefined;
  /** The token of a grant notification in flight to the client, or 0. */
  readonly pushedToken: number;
  /** The progress of the client's only guarded write. */
  readonly write: Write;
}

/** An interned client state: equal facts share one object. */
export interface ClientNode extends ClientFacts {
  readonly id: number;
}

export const NEW_CLIENT: ClientFacts = {
  isSuspended: false,
  suspendedSteps: 0,
  phase: { type: 'none' },
  held: undefined,
  grant: undefined,
  campaign: undefined,
  renewals: [],
  withdrawal: undefined,
  pushedToken: 0,
  write: { type: 'none' },
};

/** Whether the client is running and considers itself the holder. */
export function believesItHolds(client: ClientFacts): boolean {
  return client.phase.type === 'granted' && !client.isSuspended;
}

/** Records that the client has learned of its grant from the state machine. */
export function won(client: ClientFacts, token: number, knownAtAttempt: number): ClientFacts {
  return { ...client, pushedToken: 0, phase: { type: 'granted', token, knownAtAttempt } };
}

/** Ends the grant permanently. Messages in flight may still arrive. */
export function lost(client: ClientFacts): ClientFacts {
  return {
    ...client,
    isSuspended: false,
    suspendedSteps: 0,
    phase: { type: 'lost' },
    held: undefined,
    grant: unheeded(client.grant),
    campaign: unheeded(client.campaign),
    renewals: client.renewals.map((sent) => unheeded(sent)),
    pushedToken: 0,
  };
}

function unheeded<S extends Sent | undefined>(sent: S): S | Sent {
  if (sent?.type === 'under-way') return ABANDONED;
  return sent?.type === 'answered' ? DONE : sent;
}

/** Returns the state of a request, or undefined if the client has not sent it. */
export function sentOf(client: ClientFacts, request: Request): Sent | undefined {
  switch (request.type) {
    case 'lease-grant':
      return client.grant;
    case 'campaign':
      return client.campaign;
    case 'renew':
      return client.renewals[request.attempt - 1];
    case 'withdraw':
      return client.withdrawal;
    default:
      return request satisfies never;
  }
}

/** Returns a copy of the client in which `request` has the state `sent`. */
export function withSent(client: ClientFacts, request: Request, sent: Sent): ClientFacts {
  switch (request.type) {
    case 'lease-grant':
      return { ...client, grant: sent };
    case 'campaign':
      return { ...client, campaign: sent };
    case 'renew':
      return { ...client, renewals: client.renewals.with(request.attempt - 1, sent) };
    case 'withdraw':
      return { ...client, withdrawal: sent };
    default:
      return request satisfies never;
  }
}

/** Encodes every field, so that equal strings mean equal client states. */
export function textOf(client: ClientFacts): string {
  const { held, phase, write } = client;
  const grant = phase.type === 'granted' ? [phase.token, phase.knownAtAttempt] : [];
  return [
    client.isSuspended ? 1 : 0,
    client.suspendedSteps,
    phase.type,
    ...grant,
    ...(held === undefined ? ['-'] : [instantText(held.acknowledgedAt), held.attempt]),
    sentText(client.grant),
    sentText(client.campaign),
    client.renewals.map(sentText).join(),
    sentText(client.withdrawal),
    client.pushedToken,
    write.type === 'under-way' ? write.token : write.type,
  ].join(' ');
}

function sentText(sent: Sent | undefined): string {
  switch (sent?.type) {
    case undefined:
      return '-';
    case 'under-way':
      return `u${momentText(sent.sentAt)}`;
    case 'answered':
      return `a${momentText(sent.sentAt)}:${sent.reply.id}`;
    case 'done':
      return 'd';
    case 'unheeded':
      return 'n';
    default:
      return sent satisfies never;
  }
}

function momentText({ step, suspendedSteps }: Moment): string {
  return `${step}/${suspendedSteps}`;
}

function instantText({ monotonicMs, asleepMs, aheadMs }: Instant): string {
  return `${monotonicMs.toFixed(6)}/${asleepMs.toFixed(6)}/${aheadMs.toFixed(6)}`;
}

/**
 * The current time (`step`) and how much of it the client spent suspended (`suspendedSteps`), both
 * in time steps.
 */
export interface Moment {
  readonly step: number;
  readonly suspendedSteps: number;
}

/** Timers never fire, because every action reads the clocks. */
const IDLE_PORTS: Omit<ClientPorts, 'clock'> = {
  timers: { after: () => () => undefined, defer: () => undefined },
  random: () => 0.5,
  randomId: () => 'id',
  dial: () => ({ send: () => undefined, close: () => undefined }),
  log: SILENT,
};

/** The real client's clock dependencies at a fixed time. */
export class ClientClock {
  readonly #stepMs: number;
  /** Whether the wall clock also stops while the client is suspended. */
  readonly #wallStops: boolean;
  readonly #ports: CorePorts[] = [];

  constructor(config: LeaseConfig) {
    this.#stepMs = clientStepMs(config);
    this.#wallStops = config.pauseShowsOn === 'neither';
  }

  /** Returns the client library's dependencies, with clocks that are fixed at `moment`. */
  portsAt(moment: Moment): CorePorts {
    const at = moment.step * 64 + moment.suspendedSteps;
    this.#ports[at] ??= this.#portsOf(moment);
    return this.#ports[at];
  }

  /** Returns what the client's clocks read at `moment`. */
  at(moment: Moment): Instant {
    return this.portsAt(moment).time.now();
  }

  /** The monotonic clock stops during a suspension. The wall clock runs on, unless `#wallStops`. */
  #portsOf({ step, suspendedSteps }: Moment): CorePorts {
    let monotonicMs = 0;
    let wallMs = 0;
    const clock = { monotonicMs: () => monotonicMs, wallMs: () => wallMs };
    const time = new Timekeeper(clock);
    monotonicMs = (step - suspendedSteps) * this.#stepMs;
    wallMs = monotonicMs + (this.#wallStops ? 0 : suspendedSteps * this.#stepMs);
    time.now();
    return { ...IDLE_PORTS, clock, time };
  }
}
