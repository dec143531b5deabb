import type { IncomingMessage, ServerResponse } from 'node:http';
import { ASSET_PATHS, send, sendAsset, sendJson } from '@raftd/dashboard';
import type { Logger } from '@raftd/protocol';
import {
  browserRefusal,
  type Caller,
  type Gateway,
  type HttpRoute,
  presentedBy,
} from '@raftd/transport';
import { scrape } from './metrics/scrape.js';
import { nextSlice } from './scan.js';
import type { Sources } from './sources.js';
import { listActivity } from './views/activity.js';
import { ClusterViews, NOT_CAUGHT_UP } from './views/cluster.js';
import { electionDetail, listElections, listRecoveryPauses } from './views/elections.js';
import { jobDetail, jobHealth, listJobs } from './views/jobs.js';
import { keyDetail, listKeys } from './views/keys.js';
import type { ListQuery } from './views/list-query.js';
import { fullStatus } from './views/status.js';
import { mayObserve } from './viewer.js';
import { appsOf, withinApp } from './views/apps.js';

/** What the monitoring routes need to authorize a request and to log a failure. */
export interface Access {
  readonly gateway: Gateway;
  readonly isKnownHost: (host: string) => boolean;
  readonly log: Logger;
}

type Handler<Who = Caller> = (
  response: ServerResponse,
  caller: Who,
  query: URLSearchParams,
) => Promise<void>;

/**
 * The limit on concurrent requests. It is per route, so that dashboard searches cannot block
 * `/metrics`.
 */
const CONCURRENT_MAX = 32;
const PREFIXES_MAX = 100;

const LOGIN_STATUSES: Readonly<Record<string, number>> = {
  UNAUTHENTICATED: 401,
  TOO_MANY_REQUESTS: 429,
};

class HttpError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Returns the route that serves `/metrics`, `/status`, the dashboard and its `/api` paths. */
export function createRoute(sources: Sources, access: Access): HttpRoute {
  const routes = new Map(
    Object.entries(handlersOf(sources)).map(([path, it]) => [path, limited(it)]),
  );
  const nodeStatus = limited<'node'>(async (response, _, query) => {
    const hasJobs = query.has('jobs') && sources.server.hasState();
    const jobs = hasJobs ? await jobHealth(sources.machine.state) : undefined;
    sendJson(response, { ...(await fullStatus(sources)), jobs });
  });
  return (request, response) => {
    const { url = '/' } = request;
    const [path = ''] = url.split('?', 1);
    const handler = routes.get(path);
    if (handler === undefined) return false;
    const query = new URLSearchParams(url.slice(path.length));
    authorize(request, path, access)
      .then((caller) =>
        caller === 'node' ? nodeStatus(response, caller, query) : handler(response, caller, query),
      )
      .catch((error: unknown) => {
        if (!(error instanceof HttpError)) {
          access.log.error({ event: 'http_failed', path, err: error }, 'an HTTP request failed');
          return send(response, 500, 'internal error\n');
        }
        const { status, message } = error;
        if (status === 401) response.setHeader('www-authenticate', 'Basic realm="raftd"');
        if (status === 405) response.setHeader('allow', 'GET, HEAD');
        send(response, status, `${message}\n`);
      });
    return true;
  };
}

async function authorize(
  request: IncomingMessage,
  path: string,
  access: Access,
): Promise<Caller | 'node'> {
  const refusal = browserRefusal(request, access.isKnownHost);
  if (refusal !== undefined) throw new HttpError(403, refusal);
  if (request.method !== 'GET' && request.method !== 'HEAD') throw new HttpError(405, 'use GET');
  const presented = presentedBy(request);
  // In a pod, `raftctl doctor` has only the node's certificate. A node gets all data anyway.
  if (path === '/status' && access.gateway.isNode(presented)) return 'node';
  const caller = await access.gateway
    .identify(presented)
    .catch(({ code, message }: Error & { code: string }) => {
      throw new HttpError(LOGIN_STATUSES[code] ?? 503, message);
    });
  if (caller.mayMonitor()) return caller;
  throw new HttpError(403, `user ${caller.user} lacks the monitor permission`);
}

function limited<Who>(handler: Handler<Who>): Handler<Who> {
  let active = 0;
  return async (...request) => {
    if (active >= CONCURRENT_MAX) {
      throw new HttpError(429, `this route serves at most ${CONCURRENT_MAX} requests at a time`);
    }
    active += 1;
    await nextSlice();
    await handler(...request).finally(() => (active -= 1));
  };
}

function handlersOf(sources: Sources): Readonly<Record<string, Handler>> {
  const clusterViews = new ClusterViews(sources);
  const json =
    (read: (list: ListQuery, text: (name: string) => string) => unknown): Handler =>
    async (response, caller, query) => {
      if (!sources.server.hasState()) throw new HttpError(503, NOT_CAUGHT_UP);
      const text = (name: string): string => query.get(name) ?? '';
      const { state } = sources.machine;
      const unloggedMs = sources.server.unloggedMs();
      const app = text('app');
      const viewer = app ? withinApp(caller, app) : caller;
      const list = { state, unloggedMs, viewer, app, search: text('search'), from: text('from') };
      sendJson(response, await read(list, text));
    };
  const asset = (path: string): [string, Handler] => [path, (to) => sendAsset(to, path)];
  return {
    ...Object.fromEntries(ASSET_PATHS.map(asset)),
    '/metrics': async (response, caller, query) => {
      const prefixes = query.has('election') ? query.getAll('election') : [''];
      if (prefixes.length > PREFIXES_MAX) {
        throw new HttpError(400, `the URL may have at most ${PREFIXES_MAX} 'election' parameters`);
      }
      send(response, 200, await scrape(sources, caller, prefixes), 'text/plain; version=0.0.4');
    },
    '/status': async (response, caller) => sendJson(response, await fullStatus(sources, caller)),
    '/api/cluster': async (response, { dial }) => sendJson(response, await clusterViews.get(dial)),
    '/api/apps': async (response, caller) =>
      sendJson(
        response,
        appsOf(sources.machine.state).filter((it) => mayObserve(caller, `${it}/`)),
      ),
    '/api/elections': json(listElections),
    '/api/election': json((list, text) => electionDetail(list, text('name'))),
    '/api/recovery': json(listRecoveryPauses),
    '/api/activity': json((list, text) => {
      if (!/^(\d{1,16}(-\d{1,4})?)?$/.test(list.from)) {
        throw new HttpError(400, 'from must be a Unix time in milliseconds');
      }
      const incidentsOnly = text('incidents') === 'true';
      return listActivity(sources, { ...list, election: text('election'), incidentsOnly });
    }),
    '/api/jobs': json((list, text) => listJobs(list, text('problems') === 'true')),
    '/api/job': json((list, text) => jobDetail(list, text('name'))),
    '/api/keys': json(listKeys),
    '/api/key': json((list, text) => keyDetail(list, text('id'))),
  };
}
