import type { VNode } from 'preact';
import type { ClusterView, JobPage, NodeRow } from '../api.js';
import { count, size, time } from './format.js';
import type { Live } from './live.js';
import { Badge, Facts, type Tone } from './parts.js';

type Summary = readonly [tone: Tone, title: string, text: string];

function summarize({ data, error, atMs = 0 }: Live<ClusterView>, jobs: number): Summary {
  if (data === undefined) return error ? ['bad', 'No data', error] : ['plain', 'Connecting', ''];
  if (error) return ['bad', 'Stale data', `Last updated at ${time(atMs)}: ${error}.`];
  const { node, failureTolerance: spare } = data;
  const tolerance =
    spare === 0
      ? 'One more node failure stops the cluster.'
      : `The cluster tolerates ${spare} node ${spare === 1 ? 'failure' : 'failures'}.`;
  const stale = 'The data below may be stale.';
  const attention = `${count(jobs)} ${jobs === 1 ? 'job needs' : 'jobs need'} attention`;
  if (data.health === 'healthy' && jobs > 0)
    return ['warn', attention, `All nodes are healthy. ${tolerance}`];
  const summaries: Record<ClusterView['health'], Summary> = {
    healthy: ['good', 'Healthy', `All nodes are up. ${tolerance}`],
    degraded: ['warn', 'Degraded', `Not all nodes are up. ${tolerance}`],
    'catching-up': ['warn', 'Catching up', `${node} is behind the leader. ${stale}`],
    electing: ['warn', 'Electing a leader', `Requests wait for a Raft leader. ${stale}`],
    'no-quorum': ['bad', 'Quorum lost', `${node} cannot reach a majority of the nodes. ${stale}`],
    forming: ['warn', 'Waiting for peers', 'The cluster forms once all its nodes have started.'],
  };
  return summaries[data.health];
}

/** The card that summarizes the health of the cluster and of its jobs. */
export function Health(props: { live: Live<ClusterView>; problems: JobPage | undefined }): VNode {
  const { live, problems } = props;
  const [tone, title, text] = summarize(live, problems?.total ?? 0);
  const { data } = live;
  const others = tone === 'bad' ? (data?.nodes.filter(({ id }) => id !== data.node) ?? []) : [];
  return (
    <section class={`card health ${tone}`} aria-label="Cluster health">
      <div role="status">
        <h2>{title}</h2>
        <p class="muted">
          {text} {others.length > 0 && 'Other nodes:'}
          {others.map(({ id, address }) => (
            <a key={id} href={`//${address}/`}>
              {id}
            </a>
          ))}
        </p>
      </div>
      {data && (
        <Facts
          of={{
            'Failing jobs': problems && count(problems.failing ?? 0),
            'Held elections': (
              <>
                {count(data.heldElections)} <small>of {count(data.elections)}</small>
              </>
            ),
            Leases: count(data.leases),
            Keys: count(data.keys),
            Quota: quota(data),
          }}
        />
      )}
    </section>
  );
}

function quota({ quotaUsedBytes = 0, quotaBytes }: ClusterView): VNode | undefined {
  if (quotaBytes === undefined) return undefined;
  const percent = Math.floor((100 * quotaUsedBytes) / quotaBytes);
  return (
    <>
      {percent}% <small>of {size(quotaBytes)}</small>{' '}
      {percent >= 80 && <Badge tone="bad">{percent >= 99 ? 'full' : 'nearly full'}</Badge>}
    </>
  );
}

const ROLE_TONES: Readonly<Record<string, Tone>> = {
  leader: 'accent',
  follower: 'plain',
  learner: 'plain',
  unreachable: 'bad',
};

export function Nodes({ nodes }: { nodes: readonly NodeRow[] }): VNode {
  return (
    <ul class="nodes" aria-label="Nodes">
      {nodes.map(({ id, address, role, term, lag, version }) => (
        <li key={id} class="card" data-role={role}>
          <div class="title">
            <h3>{id}</h3>
            <code class="muted">{address}</code>
            <Badge tone={ROLE_TONES[role] ?? 'warn'}>{role}</Badge>
          </div>
          <Facts of={{ Term: term, 'Lag (entries)': lag && count(lag), Version: version }} />
        </li>
      ))}
    </ul>
  );
}
