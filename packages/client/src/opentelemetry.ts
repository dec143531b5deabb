import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import {
  type Attributes,
  context,
  diag,
  type Span,
  type SpanOptions,
  SpanStatusCode,
  trace,
} from '@opentelemetry/api';
import { AROUND, type Around, type TracedOperation } from './tracing.js';

type Message = TracedOperation & { [AROUND]?: Around; readonly error?: unknown };

/** Marks a refusal that has its span. */
const RECORDED = Symbol.for('raftd.recorded');

/**
 * Reports the locks, leaderships, job attempts and refused writes of this thread as spans of the
 * global OpenTelemetry tracer provider. Calling it again adds no duplicates. Returns a function
 * that turns it off.
 */
export function registerTracing(): () => void {
  const listeners = Object.entries<(message: Message) => void>({
    'tracing:raftd:election:start': (message) => {
      if (message.operation !== 'campaign') return;
      wrap(message, message.isLock === true ? 'raftd.lock.wait' : 'raftd.campaign');
    },
    'tracing:raftd:hold:start': (message) =>
      wrap(message, message.isLock === true ? 'raftd.lock.hold' : 'raftd.leadership'),
    'tracing:raftd:job:start': (message) => {
      // A leadership can last for months, so each attempt is a trace of its own.
      const leadership = trace.getSpan(context.active())?.spanContext();
      const links = leadership === undefined ? [] : [{ context: leadership }];
      wrap(message, 'raftd.job.attempt', { root: true, links });
    },
    'raftd:refusal': (message) => {
      if (RECORDED in message) return;
      Reflect.set(message, RECORDED, true);
      const span = start('raftd.guard.refusal', message);
      if (span !== undefined) end(span, message, message);
    },
  }) as [string, (message: unknown) => void][];
  for (const [name, listener] of listeners) subscribe(name, listener);
  return () => {
    for (const [name, listener] of listeners) unsubscribe(name, listener);
  };
}

/** Runs the operation in a span. The span ends even if tracing is turned off meanwhile. */
function wrap(message: Message, name: string, options?: SpanOptions): void {
  message[AROUND] ??= async (work) => {
    const span = start(name, message, options);
    if (span === undefined) return work();
    try {
      const result = await context.with(trace.setSpan(context.active(), span), work);
      end(span, message);
      return result;
    } catch (error) {
      end(span, message, { error });
      throw error;
    }
  };
}

function start(name: string, message: Message, options?: SpanOptions): Span | undefined {
  const attributes = attributesOf(message);
  return safely(() => trace.getTracer('raftd').startSpan(name, { ...options, attributes }));
}

function end(span: Span, message: Message, failure?: { readonly error?: unknown }): void {
  safely(() => {
    // A wait learns its token at the end.
    span.setAttributes(attributesOf(message));
    if (failure !== undefined) recordFailure(span, message, failure.error);
  });
  safely(() => span.end());
}

function attributesOf({ election, token, idempotencyKey, attempt }: Message): Attributes {
  return {
    ...(election !== undefined && { 'raftd.name': election }),
    ...(token !== undefined && { 'raftd.token': String(token) }),
    ...(idempotencyKey !== undefined && { 'raftd.job.key': idempotencyKey }),
    ...(attempt !== undefined && { 'raftd.job.attempt': attempt }),
  };
}

/** Work that the program itself has stopped is no error. */
function recordFailure(span: Span, { operation }: Message, error: unknown): void {
  const { name, code, message, reason } = Object(error) as Record<string, unknown>;
  const isStopped =
    name === 'AbortError' ||
    code === 'CLIENT_CLOSED' ||
    (code === 'LEADERSHIP_LOST' && ['aborted', 'closed', 'resigned'].includes(String(reason)));
  if (isStopped && operation !== 'refuse') return;
  const type = [code, name].find((text) => typeof text === 'string') ?? '_OTHER';
  span.setAttribute('error.type', type);
  span.setStatus({ code: SpanStatusCode.ERROR, ...(typeof message === 'string' && { message }) });
}

/** A sampler or span processor that throws must not keep a lock from being used or released. */
function safely<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    diag.error('raftd could not record a span', error);
    return undefined;
  }
}
