import type { ComponentChildren, RefObject, VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ClusterView, JobPage, RecoveryPauses } from '../api.js';
import { Activity, RecentActivity } from './activity.js';
import { AppChoice } from './app-choice.js';
import { Election, Elections } from './elections.js';
import { Health, type HealthSources } from './health.js';
import { Job } from './job.js';
import { JobProblems, Jobs } from './jobs.js';
import { Key, Keys } from './keys.js';
import { useLive } from './live.js';
import { keepFocus, keepScrollPositions, link, useLocation } from './location.js';
import { Nodes } from './nodes.js';
import { PausedByRecovery } from './recovery.js';

const VIEWS = new Map(
  Object.entries({ overview: 'Overview', activity: 'Activity', jobs: 'Jobs', keys: 'Keys' }),
);

/** The dashboard page. `aside` is extra content shown beside every view, and `skip` leads to it. */
export function App(props: { aside?: ComponentChildren; skip?: ComponentChildren }): VNode {
  const { view, item } = useLocation();
  const tab = VIEWS.has(view) ? view : view === 'job' ? 'jobs' : 'overview';
  const cluster = useLive<ClusterView>('cluster');
  const problems = useLive<JobPage>('jobs', { problems: 'true' });
  const recovery = useLive<RecoveryPauses>('recovery');
  const sources = { cluster, problems, recovery };
  const [keyName, setKeyName] = useState('');
  const title = titleOf(view, item, keyName, cluster.data?.name);
  const here = link(view, item);
  const main = useFocusAfterChange(here);
  useLayoutEffect(keepScrollPositions, []);
  useLayoutEffect(keepFocus, []);
  useEffect(() => void (document.title = title), [title]);
  useEffect(() => {
    addEventListener('keydown', focusSearch);
    return () => removeEventListener('keydown', focusSearch);
  }, []);
  return (
    <>
      <header class="top">
        {props.skip}
        <h1>
          <img src="icon.svg" alt="" width="26" height="26" />
          raftd
        </h1>
        <nav aria-label="Views">
          {[...VIEWS].map(([name, title]) => (
            <a key={name} href={link(name)} aria-current={name === tab ? 'page' : undefined}>
              {title}
            </a>
          ))}
        </nav>
        <AppChoice />
        <span class="source muted">
          {cluster.data && `Cluster ${cluster.data.name}, node ${cluster.data.node}`}
        </span>
        <ThemeButton />
      </header>
      <div class="layout">
        <main ref={main} tabIndex={-1}>
          <Health {...sources} />
          <View key={here} view={view} item={item} sources={sources} onKeyName={setKeyName} />
        </main>
        {props.aside}
      </div>
    </>
  );
}

/** The most specific part comes first, because a narrow tab cuts off the end. */
function titleOf(view: string, item: string, keyName: string, cluster = 'raftd'): string {
  let page = VIEWS.get(view) ?? 'Overview';
  if (view === 'election' && item !== '') page = `Election ${item}`;
  if (view === 'job' && item !== '') page = `Job ${item}`;
  if (view === 'keys' && item !== '') page = `Key ${keyName}`.trim();
  return [...new Set([page, cluster, 'raftd'])].join(' – ');
}

function View(props: {
  view: string;
  item: string;
  sources: HealthSources;
  onKeyName: (name: string) => void;
}): VNode {
  const { view, item, sources } = props;
  if (view === 'election' && item !== '') return <Election name={item} />;
  if (view === 'activity') return <Activity />;
  if (view === 'job' && item !== '') return <Job name={item} />;
  if (view === 'jobs') return <Jobs problemsOnly={item === 'problems'} />;
  if (view === 'keys') return item === '' ? <Keys /> : <Key id={item} onName={props.onKeyName} />;
  return (
    <>
      <JobProblems live={sources.problems} />
      <PausedByRecovery live={sources.recovery} />
      {sources.cluster.data && <Nodes nodes={sources.cluster.data.nodes} />}
      <Elections />
      <RecentActivity />
    </>
  );
}

/** Returns a reference to an element that gets the focus whenever `value` changes. */
function useFocusAfterChange(value: string): RefObject<HTMLElement | null> {
  const element = useRef<HTMLElement>(null);
  const last = useRef(value);
  useLayoutEffect(() => {
    if (last.current !== value) element.current?.focus({ preventScroll: true });
    last.current = value;
  }, [value]);
  return element;
}

function focusSearch(event: KeyboardEvent): void {
  const search = document.querySelector<HTMLElement>('input[type=search]');
  if (event.key !== '/' || search === null || event.target === search) return;
  event.preventDefault();
  search.focus();
}

/** Switches between light and dark. The page follows the system theme until the first click. */
function ThemeButton(): VNode {
  const { dataset } = document.documentElement;
  const apply = (theme?: string): void => {
    if (theme !== undefined) dataset['theme'] = theme;
    try {
      if (theme === undefined) dataset['theme'] = localStorage.getItem('raftd-theme') ?? '';
      else localStorage.setItem('raftd-theme', theme);
    } catch {
      // If localStorage is unavailable, the choice lasts until the page is reloaded.
    }
  };
  useEffect(apply, []);
  const toggle = (): void => {
    const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
    apply((dataset['theme'] || system) === 'dark' ? 'light' : 'dark');
  };
  return (
    <button
      type="button"
      class="theme"
      aria-label="Switch theme"
      title="Switch theme"
      onClick={toggle}
    />
  );
}
