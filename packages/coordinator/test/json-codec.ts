import type { DecodedPart, SnapshotCodec, SnapshotPart } from '../src/index.js';

/** Encodes snapshot parts as JSON, because the real codec is in another package. */
export const jsonCodec: SnapshotCodec = {
  encode: (part) => new TextEncoder().encode(jsonText(part)),
  decode: (bytes): DecodedPart => {
    const text = new TextDecoder().decode(bytes);
    if (!text.startsWith('{')) return { ok: false, error: { message: 'is no JSON' } };
    return { ok: true, value: JSON.parse(text, rich) as SnapshotPart };
  },
};

/** Canonical JSON: equal values give equal text. */
export function jsonText(value: unknown): string {
  return JSON.stringify(value, plain);
}

function plain(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') return { $token: value.toString() };
  if (value instanceof Uint8Array) return { $bytes: Buffer.from(value).toString('base64') };
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function rich(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if ('$token' in value) return BigInt(String(value.$token));
  if ('$bytes' in value) return new Uint8Array(Buffer.from(String(value.$bytes), 'base64'));
  return value;
}
