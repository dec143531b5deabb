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
