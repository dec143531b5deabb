import { Counter, Gauge, type Registry, type RegistryContentType } from 'prom-client';
import type { ClientMetrics } from './telemetry/metrics.js';

/**
 * An object from `raftd/fencing/*` that checks fencing tokens and counts the calls that it accepts
 * and refuses.
 */
export interface CountingGuard {
  counts(): {
    /** The number of accepted calls, including those without a token. */
    readonly admitted: number;
    /** The number of calls that were accepted without a fencing token. */
    readonly unfenced: number;
    /** The number of refused calls, by error code. */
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
 * Adds the metrics of a client and of `@raftd/fencing` guards to a prom-client registry. The
 * metrics are read at each scrape. Returns a function that removes them.
 */
export function registerMetrics(
  registry: Registry<RegistryContentType>,
  sources: MetricSources,
): () => void {
  checkSources(sources);
  if (arguments[2] !== undefined)
    throw new TypeError('registerMetrics: put all options into the second argument');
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
  if ((client ?? guards) === undefined || Object.values(others).some((it) => it !== undefined)) {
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
    throw new TypeError('registerMetrics: guards must map names to results of createFence()');
  }
}

function clientMetrics(read: () => ClientMetrics): readonly Definition[] {
  const roundTrip = (): number => (read().renewals.roundTripMs ?? 0) / 1_000;
  const ended = (): Sample[] =>
    // Export these reasons with a count of 0 before they first occur, because Prometheus's
    // `increase()` misses the first increase of a series that did not exist before.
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
    [
      'client_leading',
      'Leaderships or locks held, by election; 0 while campaigning.',
      leading,
      'election',
    ],
    ['client_grants', 'Grants held.', () => read().leaderships.length],
    ['client_campaigns', 'Campaigns that are waiting.', () => read().campaigns.length],
    ['client_grants_acquired_total', 'Grants won.', () => read().acquired],
    ['client_grants_ended_total', 'Leaderships and locks lost or released.', ended, 'reason'],
    ['client_renewals_total', 'Renewals acknowledged.', () => read().renewals.acknowledged],
    ['client_renewals_missed_total', 'Renewals missed.', () => read().renewals.missed],
    ['client_renewal_round_trip_seconds', 'Round-trip time of the latest renewal.', roundTrip],
    [
      'client_suspect_seconds_total',
      'Time that leaderships and locks were held while lease renewals went unacknowledged.',
      () => read().suspectMs / 1_000,
    ],
    ['client_fenced_writes_total', 'Writes refused for a stale token.', () => read().fencedWrites],
    [
      'client_duplicate_job_attempts_total',
      'Times that a job was started again for the same scheduled time.',
      () => read().duplicateJobAttempts,
    ],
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
