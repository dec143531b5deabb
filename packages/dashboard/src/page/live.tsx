import { useEffect, useState } from 'preact/hooks';

const TIMEOUT_MS = 4_000;

/** Delays the first request, so that typing does not start a search for each character. */
const DEBOUNCE_MS = 120;

/** The state of a route that `useLive` polls. */
export interface Live<Data> {
  /** The latest successful response. It is kept if later requests fail. */
  readonly data?: Data;
  /** When `data` was received, in Unix milliseconds. */
  readonly atMs?: number;
  /** Why the latest request failed. Undefined if it succeeded. */
  readonly error?: string;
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
  throw new Error((await response.text()).trim().slice(0, 200) || `HTTP ${response.status}`);
}

/** Polls a JSON route while the tab is visible. */
export function useLive<Data>(
  route: string,
  parameters: Readonly<Record<string, string>> = {},
  everyMs = 1_000,
): Live<Data> {
  const [live, setLive] = useState<Live<Data>>({});
  const path = `api/${route}?${new URLSearchParams(parameters)}`;
  useEffect(() => {
    let isCurrent = true;
    const poll = async (): Promise<void> => {
      try {
        if (document.hidden) return;
        const data = (await (await request(path)).json()) as Data;
        if (isCurrent) setLive({ data, atMs: Date.now() });
      } catch (error) {
        if (isCurrent) setLive((last) => ({ ...last, error: (error as Error).message }));
      } finally {
        if (isCurrent) timer = setTimeout(() => void poll(), everyMs);
      }
    };
    let timer = setTimeout(() => void poll(), live.atMs === undefined ? 0 : DEBOUNCE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [path, everyMs]);
  return live;
}
