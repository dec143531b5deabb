import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { ActivityEvent, Page } from '../api.js';
import { count, duration, link } from './format.js';
import { HolderChart } from './holder-chart.js';
import { Paged } from './list.js';
import { useLive } from './live.js';
import { Badge, Card, Loaded, Time, Token, type Tone } from './parts.js';

const RECENT_EVENTS = 5;
const CAUSE_TONES: Readonly<Record<string, Tone>> = { campaigned: 'good', resigned: 'plain' };

function describe(event: ActivityEvent): readonly [Tone, string, ComponentChildren] {
  if (event.type === 'raft') {
    const gap =
      event.gapMs === undefined ? '' : `, after ${duration(event.gapMs)} without a leader`;
    return [
      'accent',
      'Raft leader',
      <>
        <bdi>{event.leader}</bdi> leads term {event.term}
        {gap}.
      </>,
    ];
  }
  if (event.type === 'refused') {
    const { candidate = 'A client', token, currentToken } = event;
    const text = (
      <>
        <bdi>{candidate}</bdi> used stale token <Token value={token} />
        {event.count > 1 && ` ${count(event.count)} times`}
        {currentToken && currentToken !== token && (
          <>
            ; current was <Token value={currentToken} />
          </>
        )}
        .
      </>
    );
    return ['bad', 'write refused', text];
  }
  const { from, to, cause, reason } = event;
  const text = (
    <>
      {to && (
        <>
          <bdi>{to.candidate}</bdi>{' '}
          {from ? (
            <>
              took over from <bdi>{from.candidate}</bdi>
            </>
          ) : (
            'won'
          )}{' '}
          with token <Token value={to.token} />.
        </>
      )}
      {from && !to && (
        <>
          The grant of <bdi>{from.candidate}</bdi> ended.
        </>
      )}
      {event.user && (
        <>
          {' '}
          By <bdi>{event.user}</bdi>.
        </>
      )}
      {reason && (
        <>
          {' '}
          Reason: <bdi>{reason}</bdi>
        </>
      )}
    </>
  );
  return [CAUSE_TONES[cause] ?? 'warn', cause.replace('-', ' '), text];
}

function Events(props: { events: readonly ActivityEvent[]; withLinks?: boolean }): VNode {
  return (
    <ol class="events">
      {props.events.map((event) => {
        const [tone, label, text] = describe(event);
        return (
          <li key={JSON.stringify(event)}>
            <Time atMs={event.atMs} />
            <Badge tone={tone}>{label}</Badge>
            <p>
              {props.withLinks && event.type !== 'raft' && (
                <a href={link('election', event.election)}>{event.election}</a>
              )}{' '}
              {text}
            </p>
          </li>
        );
      })}
    </ol>
  );
}

export function RecentActivity(): VNode {
  const live = useLive<Page<ActivityEvent>>('activity');
  return (
    <Card title="Recent activity" tools={<a href={link('activity')}>All activity</a>}>
      <Loaded live={live}>
        {({ rows }) =>
          rows.length === 0 ? (
            <p class="empty">No events.</p>
          ) : (
            <Events events={rows.slice(0, RECENT_EVENTS)} withLinks />
          )
        }
      </Loaded>
    </Card>
  );
}

export function Activity(): VNode {
  const [incidents, setIncidents] = useState(false);
  const [from, setFrom] = useState('');
  const onTime = (text: string): void =>
    setFrom(text && String(Math.max(0, Date.parse(text) || 0)));
  const tools = (
    <>
      <label>
        <input type="checkbox" checked={incidents} onChange={() => setIncidents(!incidents)} />
        Incidents only
      </label>
      <label>
        Before
        <input type="datetime-local" onInput={(event) => onTime(event.currentTarget.value)} />
      </label>
    </>
  );
  return (
    <Card title="Activity" tools={tools}>
      <Paged<ActivityEvent>
        route="activity"
        parameters={{ from, incidents: String(incidents) }}
        empty="No events."
      >
        {(events) => <Events events={events} withLinks />}
      </Paged>
    </Card>
  );
}

/** The events of one election, as a chart of its holders and as a list. */
export function Timeline({ election }: { election: string }): VNode {
  return (
    <Card title="Timeline">
      <Paged<ActivityEvent> route="activity" parameters={{ election }} empty="No events.">
        {(events) => (
          <>
            <HolderChart events={events} />
            <Events events={events} />
          </>
        )}
      </Paged>
    </Card>
  );
}
