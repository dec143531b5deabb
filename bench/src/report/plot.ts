import { type Figures, format, median, type Table } from './figures.js';

const COLORS = ['#0969da', '#bc4c00', '#57ab5a', '#8c959f', '#a40e26', '#8250df'];
const PANEL_WIDTH = 420;
const LABEL_WIDTH = 160;
const BAR_WIDTH = 200;
const LINE = 18;

/** Draws one bar chart per row, each with its own scale from zero. Lines show the sample range. */
export function plot(figures: Figures, table: Table, title: string): string {
  const systems = figures.names(table, 'system');
  const panels = figures
    .names(table, 'row')
    .map((row) => ({ row, bars: systems.flatMap((name) => figures.best(table, row, name) ?? []) }))
    .filter(({ bars }) => bars.length > 1);
  const panelHeight = (systems.length + 2) * LINE;
  const shapes = panels.flatMap(({ row, bars }, position) => {
    const left = 10 + (position % 2) * PANEL_WIDTH;
    const top = 3 * LINE + Math.floor(position / 2) * panelHeight;
    const largest = Math.max(...bars.flatMap(({ samples }) => samples));
    const x = (value: number): number =>
      Math.round(left + LABEL_WIDTH + (BAR_WIDTH * value) / largest);
    return [
      `<text x="${left}" y="${top}" font-weight="bold">${row}</text>`,
      ...bars.map(({ system, samples }, line) => {
        const y = top + (line + 1) * LINE;
        const [low, middle, high] = [Math.min(...samples), median(samples), Math.max(...samples)];
        const color = COLORS[systems.indexOf(system) % COLORS.length];
        return (
          `<text x="${left}" y="${y}">${system}</text>` +
          `<path d="M${x(0)} ${y - 4}H${x(middle)}" stroke="${color}" stroke-width="12"/>` +
          `<path d="M${x(low)} ${y - 4}H${x(high)}" stroke="black"/>` +
          `<text x="${x(high) + 5}" y="${y}">${format(middle)}</text>`
        );
      }),
    ];
  });
  const height = 2 * LINE + Math.ceil(panels.length / 2) * panelHeight;
  const size = `width="${2 * PANEL_WIDTH + 20}" height="${height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="sans-serif" font-size="12">`,
    `<rect ${size} fill="white"/>`,
    `<text x="10" y="22" font-size="15">${title}</text>`,
    ...shapes,
    '</svg>\n',
  ].join('\n');
}
