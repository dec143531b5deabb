// The URL's fragment holds the whole view. Its first parameter is the view and its item, as in
// `#job=billing`. The search, the filters and the page follow.

import { useEffect, useState } from 'preact/hooks';

/** What an entry of the browser's history holds besides its URL. */
interface Entry {
  readonly scrollY?: number;
  /** Identifies the link that was followed last. */
  readonly followed?: string;
  /** Whether typing has created the entry. */
  readonly isTyped?: boolean;
}

const entry = (): Entry => (history.state ?? {}) as Entry;

/** The link to a view, or to one item of it. */
export function link(view: string, item = ''): string {
  return item === '' ? `#${view}` : `#${new URLSearchParams({ [view]: item })}`;
}

function parse(): { view: string; item: string; parameters: URLSearchParams } {
  const [[view, item] = ['overview', ''], ...rest] = new URLSearchParams(location.hash.slice(1));
  return { view, item, parameters: new URLSearchParams(rest) };
}

/** Returns the parts of the URL, and renders the component again when they change. */
export function useLocation(): ReturnType<typeof parse> {
  const [, setHash] = useState(location.hash);
  useEffect(() => {
    const onChange = (): void => setHash(location.hash);
    const events = ['popstate', 'hashchange'];
    onChange();
    for (const type of events) addEventListener(type, onChange);
    return () => {
      for (const type of events) removeEventListener(type, onChange);
    };
  }, []);
  return parse();
}

/**
 * Changes parameters of the view, and returns to the first page unless they include `from`. An
 * empty value removes a parameter. Typing adds only one entry to the history.
 */
export function setParameters(
  changes: Readonly<Record<string, string | readonly string[]>>,
  { isTyped = false }: Entry = {},
): void {
  const { view, item, parameters } = parse();
  for (const [name, values] of Object.entries({ from: '', ...changes })) {
    parameters.delete(name);
    for (const value of [values].flat()) if (value !== '') parameters.append(name, value);
  }
  const url = [link(view, item), String(parameters)].filter(Boolean).join('&');
  if (isTyped && entry().isTyped) history.replaceState({ isTyped }, '', url);
  else history.pushState({ isTyped }, '', url);
  dispatchEvent(new Event('hashchange'));
}

/**
 * Restores the scroll position of each entry of the history. The browser cannot, because the page
 * is too short until its data has arrived.
 */
export function keepScrollPositions(): void {
  history.scrollRestoration = 'manual';
  let wanted = entry().scrollY;
  const restore = (): void => {
    if (wanted === undefined) return;
    scrollTo(0, wanted);
    if (Math.abs(scrollY - wanted) < 1) wanted = undefined;
  };
  new ResizeObserver(restore).observe(document.body);
  addEventListener('popstate', () => {
    wanted = entry().scrollY ?? 0;
    requestAnimationFrame(restore);
  });
  for (const type of ['wheel', 'keydown', 'pointerdown'])
    addEventListener(type, () => (wanted = undefined), { passive: true });
  const save = (): void => {
    if (wanted === undefined) history.replaceState({ ...entry(), scrollY }, '');
  };
  addEventListener('scrollend', save);
  addEventListener('click', save, { capture: true });
}

/** Gives the focus to the link that led away from an entry of the history, once it is shown. */
export function keepFocus(): void {
  const idOf = (it: Element): string =>
    JSON.stringify([it.closest('.card')?.ariaLabel, it.getAttribute('href')]);
  let wanted: string | undefined;
  new MutationObserver(() => {
    const found = wanted && [...document.links].find((it) => idOf(it) === wanted);
    if (!found) return;
    wanted = undefined;
    found.focus({ preventScroll: true });
  }).observe(document.body, { childList: true, subtree: true });
  addEventListener('popstate', () => (wanted = entry().followed));
  for (const type of ['keydown', 'pointerdown']) addEventListener(type, () => (wanted = undefined));
  addEventListener('click', ({ target }) => {
    const followed = target instanceof Element && target.closest('a');
    if (followed) history.replaceState({ ...entry(), followed: idOf(followed) }, '');
  });
}
