import type {
  ClientCommand,
  CommandResult,
  Consistency,
  Query,
  QueryResult,
} from '@raftd/protocol';
import { toConsistency } from '../arguments/values.js';
import { mismatch, RaftdError } from '../base/errors.js';
import { traceRefusal } from '../telemetry/tracing.js';
import type { AdministrationRequest, CallBody } from './call-body.js';
import type { AdministrationAnswer, Answer, CallOptions, SubmitOptions } from './call.js';
import { CommandBody } from './sent-command.js';

/** Sends calls to the cluster. Implemented by `Requests`. */
export interface CallSender {
  submit(body: CallBody, options: SubmitOptions): Promise<Answer>;
}

type Of<Answers extends Answer, T> = Extract<Answers, { readonly type: T }>;

/** Wraps a command for the `data` session, which carries key writes. */
export function dataCommand(asked: ClientCommand): CommandBody {
  return new CommandBody('data', asked);
}

/** Wraps a command for the `control` session, which carries lease and election commands. */
export function controlCommand(asked: ClientCommand): CommandBody {
  return new CommandBody('control', asked);
}

/** Sends a command, and throws unless its result has the expected type. */
export async function command<T extends CommandResult['type']>(
  caller: CallSender,
  type: T,
  body: CommandBody,
  options: SubmitOptions,
): Promise<Of<CommandResult, T>> {
  try {
    const answer = await caller.submit(body, options);
    if (answer.type !== type) throw mismatch(type, answer.type);
    return answer as Of<CommandResult, T>;
  } catch (error) {
    traceIfRefused(body.command, error);
    throw error;
  }
}

function traceIfRefused(asked: ClientCommand, error: unknown): void {
  if (!(error instanceof RaftdError) || !['FENCED', 'GUARD_REQUIRED'].includes(error.code)) return;
  if (asked.type === 'fence-advance') return traceRefusal(error, asked.election, asked.token);
  if (!('guards' in asked)) return;
  const election = String(error.details['election']);
  traceRefusal(error, election, asked.guards.find((it) => it.election === election)?.token);
}

/** Sends a read, and throws unless its result has the expected type. */
export async function query<T extends QueryResult['type']>(
  caller: CallSender,
  type: T,
  asked: Query,
  options: SubmitOptions & { readonly consistency?: Consistency | undefined },
): Promise<Of<QueryResult, T>> {
  const consistency = toConsistency(options.consistency);
  const answer = await caller.submit({ type: 'query', consistency, query: asked }, options);
  if (answer.type !== type) throw mismatch(type, answer.type);
  return answer as Of<QueryResult, T>;
}

/** Sends an administrative request, and throws unless its answer has the expected type. */
export async function administer<T extends AdministrationAnswer['type']>(
  caller: CallSender,
  type: T,
  request: AdministrationRequest,
  options: CallOptions,
): Promise<Of<AdministrationAnswer, T>> {
  const answer = await caller.submit({ type: 'administration', request }, options);
  if (answer.type !== type) throw mismatch(type, answer.type);
  return answer as Of<AdministrationAnswer, T>;
}

/** Reads the users and roles. A node of 2.0.0 refuses `details`, and has none. */
export async function showAuth(
  caller: CallSender,
  options: CallOptions,
): Promise<Of<QueryResult, 'auth-show'>> {
  return query(caller, 'auth-show', { type: 'auth-show', details: true }, options).catch(
    (error) => {
      if (!(error instanceof RaftdError) || error.code !== 'FEATURE_UNAVAILABLE') throw error;
      return query(caller, 'auth-show', { type: 'auth-show' }, options);
    },
  );
}
