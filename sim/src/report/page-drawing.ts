import type { Arrow, DrawnEvent, Diagram, Span } from './picture.js';

/** Renders one element. Attribute values are escaped, but `content` must already be markup. */
export function tag(
  name: string,
  attributes: Readonly<Record<string, string | number>>,
  content = '',
): string {
  const list = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${typeof value === 'number' ? value : escapeText(value)}"`,
  );
  return `<${name}${list.join('')}>${content}</${name}>`;
}

export function escapeText(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

/** JSON that is safe inside a script element. */
export function embedJson(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', '\\u003c');
}

/** The hues for Raft terms, from violet to pink. Nothing else in the diagram's legend uses them. */
const HUES = [258, 326, 292];
const TONES = ['--tone', '--tone-deep', '--tone-pale'];

/** Gives adjacent terms different colors. Colors repeat after nine terms. */
export function termColour(term: number): string {
  if (term === 0) return 'var(--faint)';
  const at = term - 1;
  const hue = HUES[at % HUES.length] ?? 0;
  const tone = TONES[(at + Math.floor(at / HUES.length)) % TONES.length] ?? '';
  return `hsl(${hue} 65% var(${tone}))`;
}

/** Positions on the page, in pixels. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  /** Where the labels begin, right of all lanes. */
  readonly labelsX: number;
  /** Returns the horizontal center of a node's or client's column. */
  x(lane: string): number;
  /**
   * Returns the vertical position of the event with this index. Events before or after the drawn
   * range are placed at the top or bottom edge.
   */
  y(index: number): number;
}

const TOP = 24;
const BOTTOM = 48;
const ROW = 8;
/** Idle time is drawn on a logarithmic scale. */
const GAP_PER_DOUBLING = 5;
const GAP_FROM_MS = 2;
const TIMES_WIDTH = 104;
const NODE_WIDTH = 116;
const CLIENT_WIDTH = 74;
const LABELS_WIDTH = 620;

/** Assigns rows in event order and compresses idle time. */
export function layOut(picture: Diagram): Layout {
  const { nodes, clients, events } = picture;
  const columns = new Map<string, number>([['', TIMES_WIDTH]]);
  let right = TIMES_WIDTH + NODE_WIDTH / 2;
  for (const node of nodes) {
    columns.set(node, right + NODE_WIDTH / 2);
    right += NODE_WIDTH;
  }
  right += CLIENT_WIDTH / 4;
  for (const client of clients) {
    columns.set(client, right + CLIENT_WIDTH / 2);
    right += CLIENT_WIDTH;
  }
  const rows = rowsOf(events);
  const first = events[0]?.index ?? 0;
  const bottom = (rows.at(-1) ?? TOP) + BOTTOM;
  return {
    width: right + LABELS_WIDTH,
    height: bottom,
    labelsX: right + 16,
    x: (lane) => columns.get(lane) ?? TIMES_WIDTH,
    y: (index) => (index < first ? 0 : (rows[index - first] ?? bottom - BOTTOM / 2)),
  };
}

function rowsOf(events: readonly DrawnEvent[]): readonly number[] {
  const rows: number[] = [];
  let y = TOP;
  let beforeMs = events[0]?.atMs ?? 0;
  for (const { atMs } of events) {
    const pauseMs = atMs - beforeMs;
    y += ROW + GAP_PER_DOUBLING * (32 - Math.clz32(pauseMs / GAP_FROM_MS));
    rows.push(y);
    beforeMs = atMs;
  }
  return rows;
}

const LABEL_SPACING = 13;
const TIME_SPACING = 26;
const OPERATION_COLUMNS = 4;
/** The diagram truncates the failure message to this length. The page header shows it in full. */
const VERDICT_LENGTH = 88;

/** Renders the sequence diagram as SVG. `verdict` is the failure message. */
export function drawDiagram(picture: Diagram, layout: Layout, verdict: string | undefined): string {
  const { width, height } = layout;
  const parts = [
    ...rails(picture, layout),
    ...picture.spans.map((span, at) => drawSpan(span, at, picture, layout)),
    ...picture.arrows.map((arrow) => drawArrow(arrow, layout)),
    ...picture.events.map((event, at) => drawDot(event, at, layout)),
    ...drawTimes(picture.events, layout),
    ...drawLabels(picture.events, layout),
    drawEnd(layout, verdict),
  ];
  return tag('svg', { width, height, viewBox: `0 0 ${width} ${height}` }, parts.join('\n'));
}

function rails({ nodes, clients }: Diagram, layout: Layout): readonly string[] {
  return ['', ...nodes, ...clients].map((lane) => {
    const x = layout.x(lane);
    const part = clients.includes(lane) ? ' client-part' : '';
    return tag('line', { class: `rail${part}`, x1: x, x2: x, y1: 0, y2: layout.height });
  });
}

const ROLES: ReadonlySet<Span['type']> = new Set([
  'follower',
  'pre-candidate',
  'candidate',
  'leader',
]);

const SPAN_WIDTHS: Readonly<Record<Span['type'], number>> = {
  follower: 3,
  'pre-candidate': 5,
  candidate: 7,
  leader: 11,
  down: 20,
  frozen: 20,
  cut: 7,
  operation: 5,
  leads: 4,
};

function drawSpan(span: Span, at: number, picture: Diagram, layout: Layout): string {
  const top = layout.y(span.fromIndex);
  const bottom = span.toIndex === undefined ? layout.height - 24 : layout.y(span.toIndex);
  const width = SPAN_WIDTHS[span.type];
  const isClient = picture.clients.includes(span.lane);
  return tag('rect', {
    class: `${span.type} ${span.outcome}${isClient ? ' client-part' : ''}`,
    x: layout.x(span.lane) - width / 2 + shiftOf(span, at),
    y: top,
    width,
    height: Math.max(2, bottom - top),
    rx: 2,
    ...(ROLES.has(span.type) ? { style: `fill:${termColour(span.term)}` } : {}),
    'data-words': span.description,
  });
}

/** Places concurrent calls side by side, with leaderships to their left. */
function shiftOf(span: Span, at: number): number {
  if (span.type === 'operation') return 8 + (at % OPERATION_COLUMNS) * 7;
  return span.type === 'leads' ? -9 : 0;
}

function drawArrow(arrow: Arrow, layout: Layout): string {
  const x1 = layout.x(arrow.from);
  const y1 = layout.y(arrow.sentIndex);
  const isLost = arrow.lost !== undefined;
  // The arrow of a lost message stops short of its target.
  const share = isLost ? 0.7 : 1;
  const x2 = x1 + (layout.x(arrow.to) - x1) * share;
  // A loss is recorded at the send time. Add a slope so that it does not look delivered.
  const endY = layout.y(arrow.endIndex);
  const y2 = isLost ? y1 + Math.max(6, (endY - y1) * share) : endY;
  const style = `stroke:${termColour(arrow.term)}`;
  const name = `arrow ${arrow.kind}`;
  const words = { 'data-words': arrow.description };
  const from = `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`;
  if (!isLost) {
    const way = Math.sign(x2 - x1) * 6;
    const head = `M${round(x2 - way)} ${round(y2 - 3)}L${round(x2)} ${round(y2)}`;
    const tail = `L${round(x2 - way)} ${round(y2 + 3)}`;
    return tag('path', { class: name, d: from + head + tail, style, ...words });
  }
  const line = tag('path', { class: `${name} lost`, d: from, style, ...words });
  const cross = `M${round(x2 - 3)} ${round(y2 - 3)}l6 6m0 -6l-6 6`;
  return (
    line + tag('path', { class: `${name} cross`, d: cross, style: 'stroke:var(--bad)', ...words })
  );
}

function drawDot(event: DrawnEvent, at: number, layout: Layout): string {
  const r = event.kind === 'state' || event.kind === 'life' || event.kind === 'told' ? 3 : 2;
  const part = event.kind === 'client' ? 'client client-part' : event.kind;
  const place = { cx: layout.x(event.lane), cy: round(layout.y(event.index)), r };
  return tag('circle', { class: `dot ${part}`, ...place, 'data-event': at });
}

function drawTimes(events: readonly DrawnEvent[], layout: Layout): readonly string[] {
  let freeFrom = 0;
  return events.flatMap(({ index, atMs }) => {
    const y = layout.y(index);
    if (y < freeFrom) return [];
    freeFrom = y + TIME_SPACING;
    const place = { class: 'time', x: layout.x('') - 16, y: round(y + 4), 'text-anchor': 'end' };
    return [tag('text', place, atMs.toFixed(3))];
  });
}

/** Draws labels beside the lanes, moving them down to avoid overlaps. */
function drawLabels(events: readonly DrawnEvent[], layout: Layout): readonly string[] {
  let freeFrom = 0;
  return events.filter(isTold).flatMap((event) => {
    const y = layout.y(event.index);
    const labelY = Math.max(y, freeFrom);
    if (labelY > layout.height - 8) return [];
    freeFrom = labelY + LABEL_SPACING;
    const { labelsX } = layout;
    const bend = `${labelsX - 12}L${labelsX - 4}`;
    const d = `M${layout.x(event.lane)} ${round(y)}H${bend} ${round(labelY)}`;
    const part = event.kind === 'client' ? ' client-part' : '';
    const words = `${event.lane} ${labelOf(event)}`.trim();
    const place = { class: `label${part}`, x: labelsX, y: round(labelY + 4) };
    return [
      tag('path', { class: `lead-line${part}`, d }),
      tag('text', place, escapeText(words.slice(0, 96))),
    ];
  });
}

/** Shortens state descriptions. The tooltip has the full text. */
function labelOf({ kind, description }: DrawnEvent): string {
  return kind === 'state' ? (description.split(',')[0] ?? description) : description;
}

/** Whether the event gets a text label in the diagram. */
function isTold({ kind, changes, description }: DrawnEvent): boolean {
  if (kind === 'life' || kind === 'told') return true;
  if (kind === 'client') return /^(leads |stops leading |writes to)/.test(description);
  return kind === 'state' && changes.some((it) => it.startsWith('role') || it.startsWith('term'));
}

/** Draws a line at the end of the run, labelled with the verdict. */
function drawEnd({ width, height, labelsX }: Layout, verdict: string | undefined): string {
  const y = height - 24;
  const name = verdict === undefined ? 'passed' : 'failed';
  const words = verdict === undefined ? 'end of run: passed' : `✗ ${verdict}`;
  const line = tag('line', { id: 'end', class: name, x1: 0, x2: width, y1: y, y2: y });
  const place = { class: `verdict ${name}`, x: labelsX, y: y + 16 };
  return line + tag('text', place, escapeText(words.slice(0, VERDICT_LENGTH)));
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
