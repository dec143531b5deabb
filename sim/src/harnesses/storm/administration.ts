import type { ClientRequest, Reply } from '@raftd/protocol';
import type { SimProcess } from '../../kernel/process.js';

type Unnumbered<Request> = Request extends { readonly requestId: number }
  ? Omit<Request, 'requestId'>
  : never;

/** What operators, and nodes that want to join, ask of a leader. */
export type AdminRequest = Unnumbered<
  Extract<ClientRequest, { readonly type: 'member-change' | 'transfer' | 'state-check' }>
>;

/** An error TIMEOUT: it was given up, and nobody knows whether it happened. */
export type AdminAnswer = Reply['body'];

/** A host that sends admin requests. It may lose connections or crash. */
export interface AdminHost {
  readonly id: string;
  readonly process: SimProcess;
}

/** Whoever administers the cluster, over connections such as clients have. */
export interface Administrators {
  /** At the operators' console, once at a time for each kind of request. */
  ask(request: AdminRequest, onAnswer: (answer: AdminAnswer) => void): void;
  /** Asks from within a process, until there is an answer that is no refusal. */
  askFrom(
    machine: AdminHost,
    request: AdminRequest,
    onAnswer: (answer: AdminAnswer) => void,
  ): { vanish(): void };
  /** Nothing that was asked at the console can change the members any more. */
  readonly isQuiet: boolean;
  /** Nothing more is asked at the console, and what was asked is withdrawn. */
  close(): void;
  /** Liveness mode: no chance disturbs their connections any more. */
  becomeCalm(): void;
}
