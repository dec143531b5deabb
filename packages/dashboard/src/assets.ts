import { readFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';

const TYPES: Readonly<Record<string, string>> = {
  '/': 'text/html',
  '/app.js': 'text/javascript',
  '/app.css': 'text/css',
  '/icon.svg': 'image/svg+xml',
};

/** The URL paths of the page's static files. */
export const ASSET_PATHS: readonly string[] = Object.keys(TYPES);

const POLICY = [
  ...['default-src', 'base-uri', 'form-action', 'frame-ancestors'].map((name) => `${name} 'none'`),
  ...['script-src', 'style-src', 'img-src', 'connect-src'].map((name) => `${name} 'self'`),
  "require-trusted-types-for 'script'",
].join('; ');

/** Sends a complete response that other sites cannot embed and that is never cached. */
export function send(
  response: ServerResponse,
  status: number,
  body: string | Uint8Array,
  type = 'text/plain',
): void {
  response.writeHead(status, {
    'content-type': `${type}; charset=utf-8`,
    'content-length': Buffer.byteLength(body),
    'cache-control': 'no-store',
    'content-security-policy': POLICY,
    'cross-origin-resource-policy': 'same-origin',
    'referrer-policy': 'same-origin',
    'x-content-type-options': 'nosniff',
  });
  response.end(body);
}

export function sendJson(response: ServerResponse, value: unknown): void {
  send(response, 200, `${JSON.stringify(value)}\n`, 'application/json');
}

/** Sends one of `ASSET_PATHS`, or 404 for any other path. */
export async function sendAsset(
  response: ServerResponse,
  path: string,
  directory: URL = new URL('../dist/assets/', import.meta.url),
): Promise<void> {
  if (!ASSET_PATHS.includes(path)) return send(response, 404, 'not found\n');
  const file = new URL(path.slice(1) || 'index.html', directory);
  send(response, 200, await readFile(file), TYPES[path]);
}
