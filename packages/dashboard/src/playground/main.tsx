import { render, type VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { LedgerRow, PlaygroundView, ProcessState } from '../api.js';
import { App } from '../page/app.js';
import { request, useLive } from '../page/live.js';
import { Badge, Button, Card, Facts, Loaded, Skip, type Tone } from '../page/parts.js';

const OUTCOMES: Record<LedgerRow['outcome'], Tone> = {
  charged: 'good',
  refused: 'bad',
  duplicate: 'bad',
};

/** The one button of a process that is not running. */
const BUTTONS = { frozen: 'Wake', partitioned: 'Reconnect', killed: 'Restart', starting: 'Kill' };
/** The button that undoes a fault takes the key of the one that caused it, and so its focus. */
const CAUSES = { frozen: 'Freeze', partitioned: 'Partition', killed: 'Kill', starting: 'Kill' };

/**
 * Whether the window is wide enough for more than one column (see style.css). With one column, the
 * "More faults" section starts closed, because it would hide the rest of the page.
 */
const IS_WIDE: boolean = !matchMedia('(max-width: 1200px)').matches;

const OPENING =
  'One worker at a time charges invoices. Freeze it just before a write, as a long garbage ' +
  'collection would.';

function explain({ freeze, fencing }: PlaygroundView): readonly [Tone, string] {
  if (freeze === undefined) return ['plain', OPENING];
  const { worker, successor, isAwake, lateCharge } = freeze;
  const takeOver = successor ? `${successor.worker} took over with token ${successor.token}.` : '';
  if (lateCharge === undefined) {
    const next = takeOver || 'When its lease expires, another worker takes over.';
    return isAwake
      ? ['warn', `${worker} woke up, and is sending its write. ${takeOver}`]
      : ['warn', `${worker} is frozen. ${next} Then ${worker} wakes up and sends its write.`];
  }
  const { invoice, token, outcome } = lateCharge;
  const text = `${worker} woke up and sent invoice ${invoice} with token ${token}. ${takeOver}`;
  if (outcome !== 'refused')
    return ['bad', `${text} Nothing checked the old token, so the customer was charged twice.`];
  const next = fencing ? 'Now try without fencing.' : 'Fencing is now off: freeze a worker again.';
  return ['good', `${text} The old token was stale, so the write was refused. ${next}`];
}

function Controls({ view }: { view: PlaygroundView }): VNode {
  const [error, setError] = useState('');
  const act = (action: string, target: string) => (): void => {
    setError('');
    request(`api/playground/${target}/${action}`, { method: 'POST', signal: null }).catch(
      (failure: Error) => setError(failure.message),
    );
  };
  const row = (
    id: string,
    state: ProcessState,
    faults: readonly string[],
    label: string,
  ): VNode => (
    <li key={id}>
      <b>{id}</b>
      {state === 'running' ? (
        <Badge tone={label === 'leading' ? 'accent' : 'plain'}>{label}</Badge>
      ) : (
        <Badge tone={state === 'starting' ? 'warn' : 'bad'}>{state}</Badge>
      )}
      {(state === 'running' ? faults : [BUTTONS[state]]).map((name) => (
        <button
          key={state === 'running' ? name : CAUSES[state]}
          type="button"
          aria-label={`${name} ${id}`}
          onClick={act(faults.includes(name) ? name.toLowerCase() : 'restore', id)}
        >
          {name}
        </button>
      ))}
    </li>
  );
  const leader = view.workers.find(({ state, leads }) => leads && state === 'running');
  const [tone, text] = explain(view);
  const fencing = (
    <label>
      <input
        type="checkbox"
        checked={view.fencing}
        onChange={act(view.fencing ? 'off' : 'on', 'fencing')}
      />
      Fencing
    </label>
  );
  return (
    <Card title="Playground" tools={fencing}>
      <div class="scenario">
        <p class={`notice ${error ? 'bad' : tone}`} role="status">
          {error || text}
        </p>
        <Button class="primary" onClick={leader && act('freeze', leader.id)}>
          Freeze the leading worker
        </Button>
      </div>
      <details class="faults" open={IS_WIDE}>
        <summary>More faults</summary>
        <ul class="rows" aria-label="Worker controls">
          {view.workers.map(({ id, state, leads }) =>
            row(id, state, ['Freeze'], leads ? 'leading' : 'standby'),
          )}
        </ul>
        <ul class="rows" aria-label="Node controls">
          {view.nodes.map(({ id, state }) => row(id, state, ['Kill', 'Freeze', 'Partition'], 'up'))}
        </ul>
      </details>
    </Card>
  );
}

function Ledger({ view: { ledger, totals } }: { view: PlaygroundView }): VNode {
  return (
    <Card title="Invoices">
      <Facts
        of={{ Charged: totals.charged, Refused: totals.refused, 'Charged twice': totals.duplicate }}
      />
      <ol class="rows ledger">
        {ledger.map(({ invoice, worker, token, outcome }) => (
          <li>
            <code>#{invoice}</code>
            {worker}
            <code class="muted" title={`Token ${token}`}>
              …{token.slice(-4)}
            </code>
            <Badge tone={OUTCOMES[outcome]}>{outcome}</Badge>
          </li>
        ))}
      </ol>
    </Card>
  );
}

function Playground(): VNode {
  const live = useLive<PlaygroundView>('playground', {}, 300);
  return (
    <aside>
      <Loaded live={live}>
        {(view) => (
          <>
            <Controls view={view} />
            <Ledger view={view} />
          </>
        )}
      </Loaded>
    </aside>
  );
}

const skip = <Skip to={() => document.querySelector('aside .card')}>Skip to the playground</Skip>;
render(<App aside={<Playground />} skip={skip} />, document.body);
