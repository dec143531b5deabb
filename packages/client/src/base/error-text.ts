const CAUSES_MAX = 5;
const FRAME_CHARS_MAX = 200;

/**
 * The messages and codes of an error and its causes, and the exit code if the error is a command's.
 * Reads no other field, because errors of HTTP clients carry requests with their credentials.
 */
export function errorFields(error: unknown): { error: string; exitCode: number | undefined } {
  const texts: string[] = [];
  let link = error;
  for (let depth = 0; depth < CAUSES_MAX; depth += 1) {
    const text = textOf(link);
    if (text !== undefined && texts.at(-1)?.includes(text) !== true) texts.push(text);
    link = field(field(link, 'errors'), '0') ?? field(link, 'cause');
    if (link === undefined || link === null) break;
  }
  const exitCode = field(error, 'exitCode');
  return {
    error: texts.join(': ') || 'an object without a message was thrown',
    exitCode: Number.isSafeInteger(exitCode) ? (exitCode as number) : undefined,
  };
}

/** The lines of an error's stack that say where it was created. */
export function framesOf(error: unknown): string | undefined {
  const stack = field(error, 'stack');
  return typeof stack === 'string' ? stack.match(/^ +at .*/gm)?.join('\n') : undefined;
}

/** The first stack frame of the error that is neither in Node.js nor in `node_modules`. */
export function ownFrameOf(error: unknown): string | undefined {
  const isOwn = (frame: string): boolean =>
    /:\d+:\d+\)?$/.test(frame) && !/[ (]node:|[\\/]node_modules[\\/]/.test(frame);
  return framesOf(error)
    ?.split('\n')
    .find(isOwn)
    ?.replace(/^ +at /, '')
    .slice(-FRAME_CHARS_MAX);
}

/**
 * Returns the message and code of one error. It does not test `instanceof Error`, which is false
 * for errors of another JavaScript realm, as in Jest.
 */
function textOf(error: unknown): string | undefined {
  if (!isObject(error)) return String(error);
  const [message, code] = ['message', 'code'].map((name) => field(error, name));
  const name = typeof field(error, 'stack') === 'string' ? field(error, 'name') : undefined;
  const text = [message, name].find((it): it is string => typeof it === 'string' && it !== '');
  // The numeric code of a DOMException says nothing that its message does not.
  const isCode =
    typeof code === 'string' || (typeof code === 'number' && !(error instanceof DOMException));
  if (!isCode || text?.includes(String(code)) === true) return text;
  return text === undefined ? String(code) : `${text} (${code})`;
}

const isObject = (value: unknown): value is object => Object(value) === value;

function field(value: unknown, name: string): unknown {
  try {
    return isObject(value) ? Reflect.get(value, name) : undefined;
  } catch {
    return undefined;
  }
}
