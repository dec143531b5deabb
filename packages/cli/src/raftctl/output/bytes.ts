// `ignoreBOM` keeps a leading byte order mark in the decoded text, because it is part of the value.
const strictUtf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** A string if the bytes are valid UTF-8, otherwise `{ "base64": … }`. */
export type JsonBytes = string | { readonly base64: string };

export function jsonBytes(bytes: Uint8Array): JsonBytes {
  try {
    return strictUtf8.decode(bytes);
  } catch {
    return { base64: Buffer.from(bytes).toString('base64') };
  }
}

/** Formats bytes as text if they are valid UTF-8, otherwise as `base64:…`. */
export function formatBytes(bytes: Uint8Array): string {
  const json = jsonBytes(bytes);
  return typeof json === 'string' ? json : `base64:${json.base64}`;
}

/** Formats a checksum as eight hexadecimal digits. */
export function formatChecksum(checksum: number): string {
  return checksum.toString(16).padStart(8, '0');
}
