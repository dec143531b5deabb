import type { VNode } from 'preact';
import { SHOWN_APP, useLive } from './live.js';

/** Chooses one application or the whole cluster. The choice is in the URL, so links keep it. */
export function AppChoice(): VNode | null {
  const { data = [] } = useLive<readonly string[]>('apps', {}, 10_000);
  const apps = [...new Set(['', ...data, SHOWN_APP])];
  const show = (app: string): void => {
    const view = /^#(activity|jobs|keys)\b/.exec(location.hash)?.[0] ?? '';
    location.assign(`${location.pathname}${app && `?${new URLSearchParams({ app })}`}${view}`);
  };
  return apps.length === 1 ? null : (
    <select
      aria-label="Application"
      value={SHOWN_APP}
      onChange={(it) => show(it.currentTarget.value)}
    >
      {apps.map((app) => (
        <option key={app} value={app}>
          {app || 'All applications'}
        </option>
      ))}
    </select>
  );
}
