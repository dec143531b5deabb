import type { State } from '@raftd/coordinator';
import type { Viewer } from '../viewer.js';
import { electionsInUse } from './elections.js';

/** An application is a role that has the permissions for the namespace of its name. */
export function appsOf({ auth }: State): readonly string[] {
  return auth.record.roles
    .filter(({ name, permissions }) =>
      [`${name}/`, `shards/${name}/`].every((it) =>
        permissions.some(({ prefix }) => prefix === it),
      ),
    )
    .map(({ name }) => name)
    .sort();
}

/** Narrows what a viewer sees to the keys and elections of one application. */
export function withinApp(viewer: Viewer, app: string): Viewer {
  const roots = ['', 'checkpoint/', 'schedule/', 'shards/'];
  return {
    may: (query) =>
      ('election' in query
        ? query.election.startsWith(`${app}/`)
        : 'key' in query && roots.some((root) => query.key.startsWith(`${root}${app}/`))) &&
      viewer.may(query),
  };
}

/** The elections `APP/NAME` that have a holder while `NAME` has one too. */
export async function heldTwice(state: State): Promise<readonly string[]> {
  const apps = new Set(appsOf(state));
  const isHeld = (name = ''): boolean => (state.elections.get(name)?.grants.size ?? 0) > 0;
  const names = apps.size === 0 ? [] : (await electionsInUse(state)).map(({ name }) => name);
  return names.filter((name) => {
    const [, app = '', own] = /^(.*?)\/(.*)$/s.exec(name) ?? [];
    return apps.has(app) && isHeld(name) && isHeld(own);
  });
}
