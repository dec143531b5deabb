import { once } from 'node:events';
import type { JobNotice, Tick } from '../../src/index.js';
import type { TestCluster } from '@raftd/testing';

const START = Date.UTC(2026, 0, 1);
export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;

export const secondOf = ({ scheduledAt }: Tick) => (scheduledAt.getTime() - START) / 1_000;
/** A time as `MM-DDTHH:MM` in UTC. */
export const short = (time: Date | number) => new Date(time).toISOString().slice(5, 16);
export const stateOf = async (client) => (await client.get('schedule/job')).json();

/** A job that runs until it is told to stop. */
export async function untilAborted({ signal }: Tick) {
  await once(signal, 'abort');
  signal.throwIfAborted();
}

/** The history of `job` as lines of text, oldest first. */
export async function historyOf(client): Promise<string[]> {
  return (await client.job('job').runs())
    .toReversed()
    .map((it) =>
      it.type === 'run' ? `${short(it.scheduledAtMs)} ${it.attempt} ${it.result}` : it.text,
    );
}

/** Starts a worker for the job named `job`. */
export async function worker(cluster: TestCluster, job: (tick: Tick) => unknown, options = {}) {
  const client = await cluster.connect();
  const controller = new AbortController();
  const notices: JobNotice[] = [];
  const defaults = {
    cron: '*/5 * * * * *',
    ttlMs: 3_000,
    signal: controller.signal,
    onNotice: (notice) => notices.push(notice),
    onError: () => undefined,
  };
  const done = client.schedule('job', { ...defaults, ...options }, job);
  const stop = () => {
    controller.abort();
    return done;
  };
  /** The messages of the notices with this event. */
  const logged = (event) => notices.filter((it) => it.event === event).map((it) => it.message);
  return { client, stop, done, logged };
}
