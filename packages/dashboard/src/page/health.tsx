import type { VNode } from 'preact';
import type { ClusterView, JobPage, Known, RecoveryPauses } from '../api.js';
import { count, size, time } from './format.js';
import { ifKnown, isUnknown, reasonsOf } from './known.js';
import { latest, type Live } from './live.js';
import { Badge, FactList, type Tone } from './parts.js';

/** Everything that must be known and in order before the page says "Healthy". */
export interface HealthSources {
  readonly cluster: Live<ClusterView>;
  readonly problems: Live<JobPage>;
  readonly recovery: Live<RecoveryPauses>;
}

type Summary = readonly [tone: Tone, title: string, text: string];

function summarizeNodes({ data, error, atMs = 0 }: Live<ClusterView>): Summary {
  if (data === undefined) return error ? ['bad', 'No data', ''] : ['plain', 'Connecting', ''];
  if (error) return ['bad', 'Stale data', `Last updated at ${time(atMs)}.`];
  const { node, failureTolerance: spare } = data;
  let tolerance = `The cluster tolerates ${spare} node ${spare === 1 ? 'failure' : 'failures'}.`;
  if (spare === 0) tolerance = 'One more node failure stops the cluster.';
  if (spare < 0) tolerance = 'Too few of them answer for a quorum.';
  const stale = 'The data below may be stale.';
  const summaries: Record<ClusterView['health'], Summary> = {
    healthy: ['good', 'Healthy', `All nodes are up. ${tolerance}`],
    degraded: ['warn', 'Degraded', `Not all nodes are up. ${tolerance}`],
    'catching-up': ['warn', 'Catching up', `${node} is behind the leader. ${stale}`],
    electing: ['warn', 'Electing a leader', `Requests wait for a Raft leader. ${stale}`],
    'no-quorum': ['bad', 'Quorum lost', `${node} cannot reach a majority of the nodes. ${stale}`],
    forming: ['warn', 'Starting', `${node} is starting, or waits for the other nodes.`],
  };
  return summaries[data.health];
}

/** The title for the jobs and elections that wait for an operator. Undefined if none is known. */
function attention({ problems, recovery }: HealthSources): string | undefined {
  const [jobs, elections] = [problems.data?.total ?? 0, recovery.data?.total ?? 0];
  if (jobs + elections === 0) return undefined;
  const counted = Object.entries({ job: jobs, election: elections })
    .filter(([, total]) => total > 0)
    .map(([noun, total]) => `${count(total)} ${noun}${total === 1 ? '' : 's'}`);
  return `${counted.join(' and ')} ${jobs + elections === 1 ? 'needs' : 'need'} attention`;
}

function summarize(sources: HealthSources, isComplete: boolean): Summary {
  const { cluster, problems, recovery } = sources;
  const nodes = summarizeNodes(cluster);
  const [tone, , text] = nodes;
  if (tone !== 'good') return nodes;
  if (cluster.data?.problems.length)
    return ['warn', `${cluster.data.node} reports a problem`, text];
  const title = attention(sources);
  if (title !== undefined) return ['warn', title, text];
  if (isComplete) return nodes;
  const isLoading = [problems, recovery].some(({ data, error }) => !data && !error);
  return ['plain', isLoading ? 'Connecting' : 'Health unknown', text];
}

/** The node's view of the cluster, if the node has just answered and is up to date. */
function currentView(live: Live<ClusterView>): Known<ClusterView> {
  const view = latest(live, 'the cluster');
  if (isUnknown(view) || view.health === 'healthy' || view.health === 'degraded') return view;
  return isUnknown(view.keys) ? view.keys : { unknown: 'the node may not be up to date' };
}

/** The card that summarizes the health of the cluster, and of its jobs and elections. */
export function Health(sources: HealthSources): VNode {
  const view = currentView(sources.cluster);
  const problems = isUnknown(view) ? view : latest(sources.problems, 'the jobs');
  const facts = {
    'Failing jobs': ifKnown(problems, ({ failing }) => ifKnown(failing ?? 0, count)),
    'Held elections': ifKnown(view, heldElections),
    Leases: ifKnown(view, ({ leases }) => ifKnown(leases, count)),
    Keys: ifKnown(view, ({ keys }) => ifKnown(keys, count)),
    Quota: ifKnown(view, quota),
  };
  const reasons = reasonsOf([
    ...Object.values(facts),
    ifKnown(problems, ({ incomplete }) => incomplete && { unknown: incomplete }),
    ifKnown(view, () => latest(sources.recovery, 'paused elections')),
  ]);
  const [tone, title, text] = summarize(sources, reasons === '');
  const { data, error } = sources.cluster;
  const others = tone === 'bad' ? (data?.nodes.filter(({ id }) => id !== data.node) ?? []) : [];
  const isOutdated = data !== undefined && isUnknown(view);
  return (
    <section
      class={`card health ${tone}${isOutdated ? ' outdated' : ''}`}
      aria-label="Cluster health"
    >
      <div role="status">
        <h2>{title}</h2>
        <p class="muted">
          {text} {title !== 'Connecting' && reasons} {others.length > 0 && 'Other nodes:'}
          {others.map(({ id, address }) => (
            <a key={id} href={`//${address}/`}>
              {id}
            </a>
          ))}
        </p>
        {!error && data?.problems.map((message) => <p key={message}>{message}</p>)}
      </div>
      {data && <FactList of={facts} />}
    </section>
  );
}

function heldElections({ heldElections: held, elections }: ClusterView): Known<VNode> {
  if (isUnknown(held)) return held;
  return ifKnown(elections, (all) => (
    <>
      {count(held)} <small>of {count(all)}</small>
    </>
  ));
}

function quota({ quotaUsedBytes, quotaBytes }: ClusterView): Known<VNode> {
  if (isUnknown(quotaUsedBytes)) return quotaUsedBytes;
  if (isUnknown(quotaBytes)) return quotaBytes;
  const percent = Math.floor((100 * quotaUsedBytes) / quotaBytes);
  return (
    <>
      {percent}% <small>of {size(quotaBytes)}</small>{' '}
      {percent >= 80 && <Badge tone="bad">{percent >= 99 ? 'full' : 'nearly full'}</Badge>}
    </>
  );
}
