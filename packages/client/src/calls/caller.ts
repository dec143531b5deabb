import type {
  ClientCommand,
  CommandResult,
  Consistency,
  Query,
  QueryResult,
} from '@raftd/protocol';
import type {
  AdministrationAnswer,
  AdministrationRequest,
  Answer,
  CallBody,
  CallOptions,
} from './call.js';
import { checkCall, checkConsistency } from './check-call.js';
import type { Connection } from './connection.js';
import { mismatch } from '../keys/keys.js';

export interface SubmitOptions extends CallOptions {
  readonly via?: Connection;
  /**
   * Exempts the call from queue limits and sends it ahead of other commands. Set for lease
   * renewals, releases and session maintenance.
   */
  readonly urgent?: boolean;
  /** If true, the call gets one attempt only, and the caller decides whether to retry. */
  readonly single?: boolean;
  /** Whether the pending call keeps the process alive. */
  readonly keepsAlive?: boolean;
}

/** Sends calls to the cluster. Implemented by `Requests`. */
export interface Caller {
  submit(body: CallBody, options: SubmitOptions): Promise<Answer>;
}

export type CommandBody = Extract<CallBody, { readonly type: 'command' }>;

type ResultOf<T extends CommandResult['type']> = Extract<CommandResult, { readonly type: T }>;
type AdministrationAnswerOf<T extends AdministrationAnswer['type']> = Extract<
  AdministrationAnswer,
  { readonly type: T }
>;
type QueryResultOf<T extends QueryResult['type']> = Extract<QueryResult, { readonly type: T }>;

export function dataCommand(asked: ClientCommand): CommandBody {
  return { type: 'command', lane: 'data', command: asked };
}

export function controlCommand(asked: ClientCommand): CommandBody {
  return { type: 'command', lane: 'control', command: asked };
}

/** Sends a command, and throws unless its result has the expected type. */
export async function command<T extends CommandResult['type']>(
  caller: Caller,
  type: T,
  body: CommandBody,
  options: SubmitOptions,
): Promise<ResultOf<T>> {
  checkCall(options);
  const answer = await caller.submit(body, options);
  if (answer.type !== type) throw mismatch(type, answer.type);
  return answer as ResultOf<T>;
}

export async function query<T extends QueryResult['type']>(
  caller: Caller,
  type: T,
  asked: Query,
  options: SubmitOptions & { readonly consistency?: Consistency | undefined },
): Promise<QueryResultOf<T>> {
  checkCall(options);
  const { consistency = 'linearizable' } = options;
  checkConsistency(consistency);
  const answer = await caller.submit({ type: 'query', consistency, query: asked }, options);
  if (answer.type !== type) throw mismatch(type, answer.type);
  return answer as QueryResultOf<T>;
}

export async function administer<T extends AdministrationAnswer['type']>(
  caller: Caller,
  type: T,
  request: AdministrationRequest,
  options: CallOptions,
): Promise<AdministrationAnswerOf<T>> {
  checkCall(options);
  const answer = await caller.submit({ type: 'administration', request }, options);
  if (answer.type !== type) throw mismatch(type, answer.type);
  return answer as AdministrationAnswerOf<T>;
}
