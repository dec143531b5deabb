import type { ClientRequest, Reply } from '@raftd/protocol';
import type { SimProcess } from '../../kernel/process.js';

type Unnumbered<Request> = Request extends { readonly requestId: number }
  ? Omit<Request, 'requestId'>
  : never;

/** A request that an operator or a joining node sends to the leader. */
export type AdminRequest = Unnumbered<
  Extract<ClientRequest, { readonly type: 'member-change' | 'transfer' | 'state-check' }>
>;

/** After a TIMEOUT error, the outcome is unknown. */
export type AdminAnswer = Reply['body'];

/** A host that sends admin requests. It may lose connections or crash. */
export interface AdminHost {
  readonly id: string;
  readonly process: SimProcess;
}

/** Sends administrative requests over client connections. */
export interface Administrators {
  /** Sends an operator's request. Only one of each kind may be pending. */
  ask(request: AdminRequest, onAnswer: (answer: AdminAnswer) => void): void;
  /** Sends a request from a node's process, and retries until it succeeds. */
  askFrom(
    machine: AdminHost,
    request: AdminRequest,
    onAnswer: (answer: AdminAnswer) => void,
  ): { vanish(): void };
  /** Whether no pending operator request can still change the membership. */
  readonly isQuiet: boolean;
  /** Cancels pending operator requests and accepts no more. */
  close(): void;
  /** Stops random connection faults, for the liveness phase. */
  becomeCalm(): void;
}
