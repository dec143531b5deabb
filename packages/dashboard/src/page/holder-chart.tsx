import type { VNode } from 'preact';
import type { ActivityEvent } from '../api.js';
import { Time } from './parts.js';

const ROWS_MAX = 8;

/**
 * The horizontal position of the newest event, in percent of the chart width. The bars of current
 * holders extend beyond this position.
 */
const LAST_EVENT_AT = 88;

/**
 * One row per candidate, with a bar for each period of leadership and a marker for each write that
 * was refused for a stale token.
 */
export function HolderChart({ events }: { events: readonly ActivityEvent[] }): VNode | null {
  const firstMs = events.at(-1)?.atMs ?? 0;
  const lastMs = events[0]?.atMs ?? 0;
  if (firstMs === lastMs) return null;
  const percentAt = (atMs: number): number =>
    (LAST_EVENT_AT * (atMs - firstMs)) / (lastMs - firstMs);
  const grants = new Map<string, { candidate: string; start: number; end: number }>();
  for (const event of events) {
    if (event.type !== 'holder') continue;
    const { from, to, atMs } = event;
    if (from) grants.set(from.token, { ...from, start: 0, end: percentAt(atMs) });
    if (to)
      grants.set(to.token, { end: 100, ...to, ...grants.get(to.token), start: percentAt(atMs) });
  }
  const refused = events.filter((event) => event.type === 'refused');
  const names = [...new Set([...grants.values()].map(({ candidate }) => candidate))];
  return (
    <div class="chart" role="img" aria-label="Holders over time. The list below has the same data.">
      {names
        .slice(0, ROWS_MAX)
        .sort()
        .map((name) => (
          <div key={name}>
            <bdi>{name}</bdi>
            <div class="track">
              {[...grants]
                .filter(([, { candidate }]) => candidate === name)
                .map(([token, { start, end }]) => (
                  <code
                    key={token}
                    class={end === 100 ? 'grant open' : 'grant'}
                    title={`Token ${token}`}
                    style={{ left: `${start}%`, width: `${end - start}%` }}
                  >
                    {token.slice(-4)}
                  </code>
                ))}
              {refused
                .filter(({ candidate }) => candidate === name)
                .map(({ token, atMs }) => (
                  <span
                    key={`refused ${token}`}
                    class="refusal"
                    title="Write refused"
                    style={{ left: `${percentAt(atMs)}%` }}
                  >
                    ×
                  </span>
                ))}
            </div>
          </div>
        ))}
      {names.length > ROWS_MAX && <p class="muted">And {names.length - ROWS_MAX} more holders</p>}
      <p class="axis muted">
        <Time atMs={firstMs} />
        <Time atMs={lastMs} />
      </p>
    </div>
  );
}
