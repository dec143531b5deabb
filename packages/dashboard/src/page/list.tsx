import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { Known, Page } from '../api.js';
import { count } from './format.js';
import { Value } from './known.js';
import { useLive } from './live.js';
import { setParameters, useLocation } from './location.js';
import { Button, Card, Loaded, Skip } from './parts.js';

/** A longer list gets a button that skips it. */
const SHORT_LIST_ROWS = 3;

/** Maps each column's heading to the function that renders that column's cell for a row. */
export type Columns<Row> = Readonly<Record<string, (row: Row) => Known<ComponentChildren>>>;

interface TableProps<Row> {
  columns: Columns<Row>;
  keyOf: (row: Row) => string;
}

export function Table<Row>(props: TableProps<Row> & { rows: readonly Row[] }): VNode {
  const columns = Object.entries(props.columns);
  return (
    <table>
      <thead>
        <tr>
          {columns.map(([name]) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {props.rows.map((row) => (
          <tr key={props.keyOf(row)}>
            {columns.map(([name, cell]) => (
              <td key={name} data-label={name}>
                <Value of={cell(row)} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A live list with page buttons. The URL has a `from` for each page after the first. */
export function Paged<Row>(props: {
  route: string;
  parameters: Readonly<Record<string, string>>;
  empty: string;
  children: (rows: readonly Row[]) => ComponentChildren;
}): VNode {
  const starts = useLocation().parameters.getAll('from');
  const from = starts.at(-1);
  const live = useLive<Page<Row>>(props.route, { ...props.parameters, ...(from && { from }) });
  const end = useRef<HTMLDivElement>(null);
  const go = (to: readonly string[]) => (): void => {
    setParameters({ from: [...new Set(to)] });
    const card = end.current?.parentElement;
    card?.focus({ preventScroll: true });
    card?.scrollIntoView();
  };
  return (
    <Loaded live={live}>
      {({ rows, next, total, incomplete }) => (
        <>
          {incomplete && <p class="notice plain">This list may be incomplete: {incomplete}.</p>}
          {rows.length > SHORT_LIST_ROWS && <Skip to={() => end.current}>Skip the list</Skip>}
          {rows.length > 0 && props.children(rows)}
          {rows.length === 0 && !incomplete && (
            <p class="empty">{from ? 'This page has no more rows.' : props.empty}</p>
          )}
          <div ref={end} tabIndex={-1} />
          {(next ?? from) !== undefined && (
            <footer>
              <span class="muted">
                Page {starts.length + 1}
                {total !== undefined && `, ${count(rows.length)} of ${count(total)} shown`}
              </span>
              <Button onClick={from ? go(starts.slice(0, -1)) : undefined}>Previous</Button>
              <Button onClick={next ? go([...starts, next]) : undefined}>Next</Button>
            </footer>
          )}
        </>
      )}
    </Loaded>
  );
}

export function SearchableTable<Row>(
  props: TableProps<Row> & {
    title: string;
    route: string;
    parameters?: Readonly<Record<string, string>>;
    hint: string;
    empty: string;
    /** What to show below the table. */
    notes?: (rows: readonly Row[]) => ComponentChildren;
  },
): VNode {
  const search = useLocation().parameters.get('search') ?? '';
  const input = (
    <input
      type="search"
      aria-label={props.hint}
      aria-keyshortcuts="/"
      placeholder={props.hint}
      maxLength={1_024}
      value={search}
      onInput={(event) => setParameters({ search: event.currentTarget.value }, { isTyped: true })}
    />
  );
  return (
    <Card title={props.title} tools={input}>
      <Paged<Row>
        route={props.route}
        parameters={{ ...props.parameters, search: search.trim() }}
        empty={search ? 'Nothing that you may see contains this text.' : props.empty}
      >
        {(rows) => (
          <>
            <Table rows={rows} columns={props.columns} keyOf={props.keyOf} />
            {props.notes?.(rows)}
          </>
        )}
      </Paged>
    </Card>
  );
}
