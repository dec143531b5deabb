import { Counter, Gauge, type Registry, type RegistryContentType } from 'prom-client';
import type { ClientMetrics } from './metrics.js';

/** Any guard from `raftd/fencing/*`. */
export interface CountingGuard {
  counts(): {
    readonly admitted: number;
    readonly unfenced: number;
    readonly refused: Readonly<Record<string, number>>;
  };
}

export interface MetricSources {
  readonly client?: { metrics(): ClientMetrics } | undefined;
  /** The fencing guards to report. Each key is used as the value of the `guard` label. */
  readonly guards?: Readonly<Record<string, CountingGuard>> | undefined;
  /** The metric name prefix. It must be unique within a registry. Default: `raftd_`. */
  readonly prefix?: string | undefined;
}

type Sample = readonly [value: number, ...labelValues: string[]];

/** Defines one metric: a counter if its name ends in `_total`, otherwise a gauge. */
type Definition = readonly [
  name: string,
  help: string,
  read: () => number | readonly Sample[],
  ...labelNames: string[],
];

const ELECTIONS_MAX = 100;

/**
 * Adds the metrics of a client and of fencing guards to a prom-client registry. They are read at
 * each scrape. Returns a function that removes them.
 */
export function registerMetrics(
  registry: Registry<RegistryContentType>,
  sources: MetricSources,
): () => void {
  checkSources(sources);
  const { client, guards, prefix = 'raftd_' } = sources;
  const definitions = [
    ...(client === undefined ? [] : clientMetrics(() => client.metrics())),
    ...(guards === undefined ? [] : guardMetrics(guards)),
  ];
  for (const [name, help, read, ...labelNames] of definitions) {
    const collect = (): void => {
      const samples = read();
      metric.reset();
      if (typeof samples === 'number') metric.inc(samples);
      else for (const [value, ...labels] of samples) metric.labels(...labels).inc(value);
    };
    const options = { name: prefix + name, help, labelNames, collect, registers: [] };
    const metric = name.endsWith('_total') ? new Counter(options) : new Gauge(options);
    registry.registerMetric(metric);
  }
  return () => {
    for (const [name] of definitions) registry.removeSingleMetric(prefix + name);
  };
}

/**
 * Validates the sources at registration, because an error during a scrape would hide all of the
 * application's metrics.
 */
function checkSources({ client, guards, prefix: _prefix, ...others }: MetricSources = {}): void {
  if ((client ?? guards) === undefined || Object.keys(others).length > 0) {
    throw new TypeError('registerMetrics: the second argument must be { client, guards, prefix }');
  }
  if (client !== undefined && typeof client.metrics !== 'function') {
    throw new TypeError('registerMetrics: client must be the result of await connect()');
  }
  const all = Object.values(guards ?? {});
  if (
    typeof guards?.['counts'] === 'function' ||
    all.some((it) => typeof it?.counts !== 'function')
  ) {
    throw new TypeError('registerMetrics: guards must be { NAME: createFence(…) }');
  }
}

function clientMetrics(read: () => ClientMetrics): readonly Definition[] {
  const roundTrip = (): number => (read().renewals.roundTripMs ?? 0) / 1_000;
  const ended = (): Sample[] =>
    // A series must exist before its first increase, or `increase()` misses it.
    Object.entries({
      expired: 0,
      revoked: 0,
      fenced: 0,
      suspect: 0,
      unhealthy: 0,
      ...read().ended,
    }).map(([reason, count]) => [count, reason]);
  const leading = (): Sample[] => {
    const { leaderships, campaigns } = read();
    return [
      ...leaderships.map(({ election }): Sample => [1, election]),
      ...campaigns.map(({ election }): Sample => [0, election]),
    ].slice(0, ELECTIONS_MAX);
  };
  return [
    ['client_leading', 'Leaderships or locks held, by election.', leading, 'election'],
    ['client_grants', 'Grants held.', () => read().leaderships.length],
    ['client_campaigns', 'Campaigns that are waiting.', () => read().campaigns.length],
    ['client_grants_acquired_total', 'Grants won.', () => read().acquired],
    ['client_grants_ended_total', 'Leaderships and locks lost or released.', ended, 'reason'],
    ['client_renewals_total', 'Renewals acknowledged.', () => read().renewals.acknowledged],
    ['client_renewals_missed_total', 'Renewals missed.', () => read().renewals.missed],
    ['client_renewal_round_trip_seconds', 'Round-trip time of the latest renewal.', roundTrip],
    [
      'client_suspect_seconds_total',
      'Time with unacknowledged renewals.',
      () => read().suspectMs / 1_000,
    ],
    ['client_fenced_writes_total', 'Writes refused for a stale token.', () => read().fencedWrites],
    ['client_duplicate_job_attempts_total', 'Job reruns.', () => read().duplicateJobAttempts],
  ];
}

function guardMetrics(guards: Readonly<Record<string, CountingGuard>>): readonly Definition[] {
  const named = Object.entries(guards);
  const each = (field: 'admitted' | 'unfenced') => (): Sample[] =>
    named.map(([name, guard]) => [guard.counts()[field], name]);
  const refused = (): Sample[] =>
    named.flatMap(([name, guard]) =>
      Object.entries(guard.counts().refused).map(([code, count]): Sample => [count, name, code]),
    );
  return [
    ['guard_admitted_total', 'Calls accepted.', each('admitted'), 'guard'],
    ['guard_unfenced_total', 'Calls accepted without a fencing token.', each('unfenced'), 'guard'],
    ['guard_refused_total', 'Calls refused.', refused, 'guard', 'code'],
  ];
}
