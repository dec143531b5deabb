export function count(value: number): string {
  return value.toLocaleString('en');
}

export function duration(ms: number): string {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1_000).toFixed(1)} s`;
  const minutes = Math.round(ms / 60_000);
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

export function size(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Number((bytes / 1_024 ** power).toFixed(1))} ${['B', 'KiB', 'MiB', 'GiB'][power]}`;
}

const CLOCK = new Intl.DateTimeFormat('en', { timeStyle: 'medium', hourCycle: 'h23' });
const DAY = new Intl.DateTimeFormat('en', { dateStyle: 'medium' });

/** Local time, with the date unless it is today. */
export function time(atMs: number, today = ''): string {
  const day = DAY.format(atMs);
  return day === DAY.format() ? today + CLOCK.format(atMs) : `${day} ${CLOCK.format(atMs)}`;
}

/** The link to a view, or to one item of it. */
export function link(view: string, item = ''): string {
  return item === '' ? `#${view}` : `#${new URLSearchParams({ [view]: item })}`;
}
