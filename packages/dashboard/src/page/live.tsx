import { useEffect, useState } from 'preact/hooks';
import type { Known } from '../api.js';

const TIMEOUT_MS = 4_000;

/** Delays the first request, so that typing does not start a search for each character. */
const DEBOUNCE_MS = 120;

/** The only application that the page shows, or ''. */
export const SHOWN_APP: string = new URLSearchParams(location.search).get('app') ?? '';

/** The state of a route that `useLive` polls. */
export interface Live<Data> {
  /** The latest successful response. It is kept if later requests fail. */
  readonly data?: Data;
  /** When `data` was received, in Unix milliseconds. */
  readonly atMs?: number;
  /** Why the latest request failed. Undefined if it succeeded. */
  readonly error?: string;
}

/** The data, unless the latest request for this subject failed or none has ended. */
export function latest<Data>({ data, error }: Live<Data>, subject: string): Known<Data> {
  if (error !== undefined) return { unknown: `the request for ${subject} failed: ${error}` };
  return data ?? { unknown: `the request for ${subject} has not ended` };
}

/** Fetches a path relative to the page. Rejects with a message for the user. */
export async function request(path: string, init: RequestInit = {}): Promise<Response> {
  // Build the URL from `location`: the document's base URL may contain credentials, which fetch()
  // rejects.
  const url = new URL(path, location.origin + location.pathname);
  const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS), ...init }).catch(
    () => Promise.reject(new Error('the server does not answer')),
  );
  if (response.ok) return response;
  // A node gives its reason as plain text. Other types are the error pages of a proxy.
  const isText = response.headers.get('content-type')?.startsWith('text/plain');
  const reason = isText ? (await response.text()).trim().slice(0, 200) : '';
  throw new Error(reason || `HTTP ${response.status}`);
}

async function readJson(path: string): Promise<unknown> {
  if (document.hidden) throw new Error('the tab was in the background');
  const response = await request(path);
  return response.json().catch(() => Promise.reject(new Error('the answer is not JSON')));
}

function useIsHidden(): boolean {
  const [isHidden, setIsHidden] = useState(document.hidden);
  useEffect(() => {
    const onChange = (): void => setIsHidden(document.hidden);
    document.addEventListener('visibilitychange', onChange);
    return () => document.removeEventListener('visibilitychange', onChange);
  }, []);
  return isHidden;
}

/** Polls a JSON route while the tab is visible. */
export function useLive<Data>(
  route: string,
  parameters: Readonly<Record<string, string>> = {},
  everyMs = 1_000,
): Live<Data> {
  const [live, setLive] = useState<Live<Data> & { readonly path?: string }>({});
  const isHidden = useIsHidden();
  const query = new URLSearchParams(SHOWN_APP ? { ...parameters, app: SHOWN_APP } : parameters);
  const path = `api/${route}?${query}`;
  useEffect(() => {
    let isCurrent = true;
    const poll = async (): Promise<void> => {
      try {
        const data = (await readJson(path)) as Data;
        if (isCurrent) setLive({ path, data, atMs: Date.now() });
      } catch (failure) {
        const error = (failure as Error).message;
        // The data of another search or page is no answer to this one.
        if (isCurrent) setLive((last) => (last.path === path ? { ...last, error } : { error }));
      } finally {
        if (isCurrent) timer = setTimeout(() => void poll(), everyMs);
      }
    };
    let timer = setTimeout(() => void poll(), (live.path ?? path) === path ? 0 : DEBOUNCE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [path, everyMs, isHidden]);
  return live;
}
