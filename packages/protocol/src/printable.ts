/** Terminal control characters and bidirectional overrides. */
const CONTROLS = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/**
 * Escapes control characters in the form `\u001b`, because text from other clients may contain them
 * and they would affect the terminal.
 */
export function printable(text: string): string {
  return text.replace(CONTROLS, escaped);
}

/** Like `printable`, but keeps newlines and tabs. */
export function printableLines(text: string): string {
  return text.replace(CONTROLS, (control) => (/[\n\t]/.test(control) ? control : escaped(control)));
}

function escaped(control: string): string {
  return `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** A string if the bytes are valid UTF-8, otherwise `{ "base64": … }`. */
export type JsonBytes = string | { readonly base64: string };

export function jsonBytes(bytes: Uint8Array): JsonBytes {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const text = buffer.toString();
  return buffer.equals(Buffer.from(text)) ? text : { base64: buffer.toString('base64') };
}

/** Formats bytes as text if they are valid UTF-8, otherwise as `base64:…`. */
export function formatBytes(bytes: Uint8Array): string {
  const json = jsonBytes(bytes);
  return typeof json === 'string' ? json : `base64:${json.base64}`;
}

/** Like `formatBytes`, for a key with one character for each byte. */
export function keyText(key: string): string {
  return formatBytes(Buffer.from(key, 'latin1'));
}
