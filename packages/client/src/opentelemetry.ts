import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import {
  type Attributes,
  type Context,
  context,
  diag,
  type Span,
  type SpanOptions,
  SpanStatusCode,
  trace,
} from '@opentelemetry/api';
import { AROUND, type Around, type TracedOperation } from './telemetry/tracing.js';

type Message = TracedOperation & { [AROUND]?: Around; readonly error?: unknown };

const HOLD_SPAN_MS = 60_000;

/** Marks a refusal for which a span has been recorded. */
const RECORDED = Symbol.for('raftd.recorded');

/**
 * Reports the locks, leaderships, job attempts and refused writes of this thread as spans of the
 * global OpenTelemetry tracer provider. Calling it again adds no duplicates. Returns a function
 * that turns it off.
 */
export function registerTracing(): () => void;
export function registerTracing(extra?: unknown): () => void {
  if (extra !== undefined) {
    const advice = 'it uses the global tracer provider, so call provider.register()';
    throw new TypeError(`registerTracing: takes no argument; ${advice}`);
  }
  const listeners = Object.entries<(message: Message) => void>({
    'tracing:raftd:election:start': (message) => {
      if (message.operation !== 'campaign') return;
      wrap(message, message.isLock === true ? 'raftd.lock.wait' : 'raftd.campaign');
    },
    'tracing:raftd:hold:start': (message) => {
      message[AROUND] ??= (work) => new Hold(message).around(work);
    },
    'tracing:raftd:job:start': (message) => {
      // Start a new trace for each attempt, with a link to the span of the leadership.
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

/**
 * The context of a lock or leadership. Its span ends after a minute. The next use of the context
 * starts another span, in a new trace that links to the previous one.
 */
class Hold implements Context {
  readonly #message: Message;
  /** The context that was active when this one was created. */
  readonly #outer = context.active();
  /** `#outer` with the current span set. */
  #inner = this.#outer;
  #span: Span | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** Whether the next use of the context starts a span. */
  #needsSpan = true;

  constructor(message: Message) {
    this.#message = message;
  }

  /** Runs `work` in this context, and ends the last span when `work` settles. */
  async around<T>(work: () => Promise<T>): Promise<T> {
    let failure: { readonly error: unknown } | undefined;
    this.#current();
    try {
      return await context.with(this, work);
    } catch (error) {
      failure = { error };
      throw error;
    } finally {
      // The last span shows when and how the hold ended.
      this.#current();
      clearTimeout(this.#timer);
      if (this.#span !== undefined) end(this.#span, this.#message, failure);
    }
  }

  getValue(key: symbol): unknown {
    return this.#current().getValue(key);
  }

  setValue(key: symbol, value: unknown): Context {
    return this.#current().setValue(key, value);
  }

  deleteValue(key: symbol): Context {
    return this.#current().deleteValue(key);
  }

  /** Returns the context with the current span. Starts a new span first if one is needed. */
  #current(): Context {
    if (!this.#needsSpan) return this.#inner;
    this.#needsSpan = false;
    const name = this.#message.isLock === true ? 'raftd.lock.hold' : 'raftd.leadership';
    const next = this.#span && { root: true, links: [{ context: this.#span.spanContext() }] };
    const span = start(name, this.#message, next, this.#outer);
    this.#span = span;
    if (span === undefined) return this.#inner;
    this.#inner = trace.setSpan(this.#outer, span);
    const expire = (): void => {
      end(span, this.#message);
      this.#needsSpan = true;
    };
    this.#timer = setTimeout(expire, HOLD_SPAN_MS).unref();
    return this.#inner;
  }
}

function start(
  name: string,
  message: Message,
  options?: SpanOptions,
  parent?: Context,
): Span | undefined {
  const all = { ...options, attributes: attributesOf(message) };
  return safely(() => trace.getTracer('raftd').startSpan(name, all, parent));
}

function end(span: Span, message: Message, failure?: { readonly error?: unknown }): void {
  safely(() => {
    // Set the attributes again, because a wait learns its token only at the end.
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

/** Records an error on the span, unless the program itself has stopped the work. */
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
