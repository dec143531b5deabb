import type { StormFailure } from '../harnesses/storm/recorder.js';
import type { StormPlan } from '../harnesses/storm/plan.js';
import { countOf, describeFaults, describeSize } from './describe-plan.js';
import {
  drawDiagram,
  embedJson,
  escapeText,
  layOut,
  type Layout,
  tag,
  termColour,
} from './page-drawing.js';
import type { Kind, Diagram } from './picture.js';

interface Page {
  readonly plan: StormPlan;
  readonly failure: StormFailure | undefined;
  /** Undefined if the run was aborted before it could be recorded. */
  readonly picture: Diagram | undefined;
}

const EMPTY: Diagram = {
  nodes: [],
  clients: [],
  events: [],
  arrows: [],
  spans: [],
  totalEvents: 0,
  eventsLeftOut: 0,
  hasHeartbeats: false,
};

const SWITCHES: readonly (readonly [kind: Kind, label: string])[] = [
  ['message', 'messages'],
  ['heartbeat', 'heartbeats'],
  ['disk', 'disk'],
  ['apply', 'applied'],
  ['client', 'clients'],
];

const EVENTS_OF_ENDING = 8;

/** Renders a run as a self-contained HTML page. */
export function drawPage({ plan, failure, picture = EMPTY }: Page): string {
  const layout = layOut(picture);
  const { seed } = plan;
  const title = `storm 0x${seed.toString(16).padStart(8, '0')}`;
  const events = picture.events.map(({ atMs, lane, description, changes }) => [
    atMs.toFixed(3),
    lane,
    description,
    changes,
  ]);
  const bar = [drawSwitches(picture, failure), drawLaneNames(picture, layout)].join('\n');
  return [
    '<!doctype html>',
    '<html lang="en"><head><meta charset="utf-8">',
    tag('title', {}, escapeText(title)),
    tag('style', {}, PAGE_STYLE),
    '</head><body>',
    drawHeader(title, plan, failure, picture),
    tag('div', { id: 'bar', style: `width:${layout.width}px` }, bar),
    drawDiagram(picture, layout, failure?.sentence),
    '<div id="tip"></div>',
    tag('script', { id: 'events', type: 'application/json' }, embedJson(events)),
    tag('script', {}, PAGE_SCRIPT),
    '</body></html>',
    '',
  ].join('\n');
}

function drawHeader(
  title: string,
  plan: StormPlan,
  failure: StormFailure | undefined,
  picture: Diagram,
): string {
  const sentence = failure === undefined ? 'This storm passed.' : failure.sentence;
  const found =
    failure === undefined
      ? ''
      : `found by ${failure.checker} at ${failure.atMs.toFixed(3)} ms of simulated time · `;
  const world = `${describeSize(plan.profile)}, ${countOf(plan.commands.length, 'command')}`;
  return tag(
    'header',
    {},
    [
      tag('h1', { class: failure === undefined ? '' : 'failed' }, escapeText(sentence)),
      tag('p', {}, escapeText(`${found}${title} · ${world}`)),
      tag('p', {}, escapeText(describeFaults(plan))),
      tag('p', {}, escapeText(describeShown(picture))),
      ...(failure === undefined ? [] : [drawEnding(failure, picture)]),
      drawLegend(),
    ].join('\n'),
  );
}

/** Shows the events before the failure at the top of the page. */
function drawEnding({ sentence }: StormFailure, { events }: Diagram): string {
  const lines = events
    .slice(-EVENTS_OF_ENDING)
    .map(
      ({ atMs, lane, description }) =>
        `${atMs.toFixed(3).padStart(12)}  ${lane.padEnd(4)}${description}`,
    );
  const verdict = tag('b', {}, escapeText(`${' '.repeat(10)}✗   ${sentence}`));
  const title = tag('p', {}, 'last events before the failure');
  return title + tag('pre', { id: 'ending' }, [escapeText(lines.join('\n')), verdict].join('\n'));
}

function describeShown(picture: Diagram): string {
  const { events, totalEvents, eventsLeftOut, hasHeartbeats } = picture;
  const last = events.length < totalEvents ? 'the last ' : '';
  const which = hasHeartbeats ? 'steps' : 'heartbeats and steps';
  return (
    `${last}${events.length} of ${totalEvents} events shown; ` +
    `left out: ${eventsLeftOut} ${which} that change nothing`
  );
}

function drawLegend(): string {
  const items = [
    [gradient([1, 2, 3]), 'violet to pink: one color per term, wide for the leader'],
    ['var(--bad)', 'down, cut, refused'],
    ['var(--cold)', 'frozen'],
    ['var(--gold)', 'leads an election; outcome unknown'],
    ['var(--good)', 'answered'],
    ['var(--faint)', 'a call in progress; no term yet'],
  ] as const;
  const parts = items.map(
    ([colour, words]) => `${tag('i', { style: `background:${colour}` })}${words}`,
  );
  return tag('p', { class: 'legend' }, `${parts.join('')} · dashed: never arrives`);
}

function gradient(terms: readonly number[]): string {
  return `linear-gradient(90deg,${terms.map(termColour).join()})`;
}

function drawSwitches({ hasHeartbeats }: Diagram, failure: StormFailure | undefined): string {
  const boxes = SWITCHES.filter(([kind]) => kind !== 'heartbeat' || hasHeartbeats).map(
    ([kind, label]) =>
      `<label><input type="checkbox" name="${kind}" checked> ${escapeText(label)}</label>`,
  );
  const jump = failure === undefined ? 'jump to the end ↓' : 'jump to the failure ↓';
  const links = [
    tag('a', { id: 'top', href: '#top' }, 'jump to the start ↑'),
    tag('a', { id: 'jump', href: '#end' }, jump),
  ];
  return tag('nav', {}, [...boxes, ...links].join('\n'));
}

function drawLaneNames({ nodes, clients }: Diagram, layout: Layout): string {
  const names = [
    ['world', ''] as const,
    ...nodes.map((lane) => ['node', lane] as const),
    ...clients.map((lane) => ['client', lane] as const),
  ].map(([type, lane]) => {
    const name = type === 'world' ? 'world' : lane;
    return tag('b', { class: type, style: `left:${layout.x(lane)}px` }, escapeText(name));
  });
  const time = tag('b', { class: 'world', style: 'left:44px' }, 'true ms');
  return tag('div', { id: 'lanes' }, [time, ...names].join('\n'));
}

/** The page's CSS, which follows the system's light or dark theme. */
export const PAGE_STYLE = `
:root { color-scheme: light dark; --page: #fbfbfa; --ink: #1c1c1a; --faint: #8a8a84;
  --line: #dcdcd6; --card: #ffffff; --bad: #c42b2b; --cold: #3c78c8; --gold: #c99a16;
  --good: #2e8b57; --tone: 46%; --tone-deep: 30%; --tone-pale: 66%; }
@media (prefers-color-scheme: dark) { :root { --page: #161615; --ink: #e8e8e3; --faint: #85857e;
  --line: #33332f; --card: #21211f; --bad: #ef6a6a; --cold: #78aaf0; --gold: #e3bd4c;
  --good: #5cc08a; --tone: 62%; --tone-deep: 48%; --tone-pale: 80%; } }
* { box-sizing: border-box; }
body { margin: 0; background: var(--page); color: var(--ink);
  font: 13px/1.45 ui-sans-serif, system-ui, sans-serif; }
header { padding: 20px 24px 12px; max-width: 1280px; }
h1 { font-size: 17px; line-height: 1.35; margin: 0 0 6px; font-weight: 650; }
h1.failed { color: var(--bad); }
header p { margin: 2px 0; color: var(--faint); }
code { font: 12px ui-monospace, monospace; color: var(--ink); }
nav { position: sticky; left: 0; display: flex; flex-wrap: wrap; gap: 4px 16px;
  padding: 8px 24px; align-items: center; width: fit-content; max-width: 100vw; }
#ending { font: 12px/1.5 ui-monospace, monospace; margin: 4px 0 8px; padding: 8px 12px;
  overflow-x: auto; border-left: 3px solid var(--bad); background: var(--card); }
#ending b { color: var(--bad); }
nav label { cursor: pointer; user-select: none; }
nav a { color: inherit; font-weight: 600; }
.legend i { display: inline-block; width: 10px; height: 10px; border-radius: 3px;
  margin: 0 4px 0 12px; vertical-align: -1px; }
#bar { position: sticky; top: 0; z-index: 2; background: var(--page); }
#lanes { position: relative; height: 30px; border-bottom: 1px solid var(--line); }
#lanes b { position: absolute; top: 6px; transform: translateX(-50%); white-space: nowrap; }
#lanes b.client, #lanes b.world { font-weight: 500; color: var(--faint); }
svg { display: block; font: 11px ui-monospace, monospace; }
svg text { fill: var(--ink); }
svg text.time, svg text.minor { fill: var(--faint); }
.rail { stroke: var(--line); }
.arrow { fill: none; stroke-width: 1.2; }
.arrow.heartbeat { opacity: .35; }
.arrow.lost { stroke-dasharray: 4 3; }
.cross { stroke-width: 1.6; }
.dot { fill: var(--faint); stroke: transparent; stroke-width: 7; cursor: crosshair; }
.dot.state, .dot.told, .dot.client { fill: var(--ink); } .dot.life { fill: var(--bad); }
.dot.disk, .dot.apply { opacity: .6; }
.dot:hover, .dot.at { stroke: var(--gold); stroke-width: 3; }
.follower { opacity: .4; } .candidate, .pre-candidate { opacity: .75; }
.down { fill: var(--bad); opacity: .28; } .frozen { fill: var(--cold); opacity: .3; }
.cut { fill: var(--bad); opacity: .55; } .leads { fill: var(--gold); }
.operation { fill: var(--faint); opacity: .55; } .operation.answered { fill: var(--good); }
.operation.indeterminate { fill: var(--gold); } .operation.rejected { fill: var(--bad); }
.lead-line { fill: none; stroke: var(--line); }
.hide-message .message, .hide-heartbeat .heartbeat, .hide-disk .disk, .hide-apply .apply,
.hide-client .client-part { display: none; }
#end { stroke: var(--bad); stroke-width: 2; }
#end.passed { stroke: var(--good); }
svg text.verdict { font-weight: 700; } svg text.verdict.failed { fill: var(--bad); }
#tip { position: fixed; z-index: 3; max-width: 460px; padding: 8px 11px; display: none;
  background: var(--card); border: 1px solid var(--line); border-radius: 7px;
  box-shadow: 0 4px 18px rgb(0 0 0 / .18); pointer-events: none; overflow-wrap: anywhere; }
#tip b { font-weight: 600; } #tip .change { color: var(--gold); font-weight: 600; }
`;

/**
 * The browser script for the report page's filters and tooltips. Each item of `events` is an array
 * of four values: the time, the node or client, a description, and the state changes.
 */
const PAGE_SCRIPT = `
const events = JSON.parse(document.getElementById('events').textContent);
const drawing = document.querySelector('svg');
const tip = document.getElementById('tip');
for (const box of document.querySelectorAll('nav input')) {
  const apply = () => drawing.classList.toggle('hide-' + box.name, !box.checked);
  box.addEventListener('change', apply);
  apply();
}
const line = (text, name) => {
  const part = document.createElement('div');
  part.textContent = text;
  part.className = name;
  return part;
};
drawing.addEventListener('pointermove', (move) => {
  const at = move.target.dataset?.event;
  if (at === undefined && move.target.dataset?.words === undefined) {
    tip.style.display = 'none';
    return;
  }
  if (at === undefined) {
    tip.replaceChildren(line(move.target.dataset.words, ''));
  } else {
    const [time, lane, words, changes] = events[at];
    const head = document.createElement('b');
    head.textContent = time + ' ms' + (lane === '' ? '' : '  ' + lane);
    tip.replaceChildren(head, line(words, ''), ...changes.map((it) => line(it, 'change')));
  }
  tip.style.display = 'block';
  const { width, height } = tip.getBoundingClientRect();
  tip.style.left = Math.min(move.clientX + 14, innerWidth - width - 8) + 'px';
  tip.style.top = Math.min(move.clientY + 14, innerHeight - height - 8) + 'px';
});
drawing.addEventListener('pointerleave', () => { tip.style.display = 'none'; });
const toEnd = () => scrollTo({ left: 0, top: document.documentElement.scrollHeight });
document.getElementById('jump').addEventListener('click', (click) => {
  click.preventDefault();
  toEnd();
});
document.getElementById('top').addEventListener('click', (click) => {
  click.preventDefault();
  scrollTo({ left: 0, top: 0 });
});
`;
