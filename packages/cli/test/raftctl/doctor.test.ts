import { expect, test } from 'vitest';
import { diagnose } from '../../src/raftctl/doctor/checks.js';
import { jobFindings } from '../../src/raftctl/doctor/jobs.js';

const DAY_MS = 86_400_000;
const BACKUP = { intervalMs: DAY_MS, ageMs: 2 * DAY_MS, sizeBytes: 1, error: null };
const FAST = { samples: 9, p50Ms: 1, p99Ms: 2 };

function examined(id: string, { node = {}, probe = {}, status = {}, peerFailures }) {
  const quota = { quotaUsedBytes: 1, quotaBytes: 100 };
  const healthy = { id, ready: true, fsync: FAST, eventLoopDelay: FAST, electionTimeoutMs: 300 };
  const secure = { certificateExpiryMs: 90 * DAY_MS, tlsMode: 'required', authEnabled: true };
  const quiet = { problems: [], conflicts: [], settingWarnings: [] };
  const document = { ...healthy, ...secure, ...quiet, freeBytes: 1e10, ...status };
  return {
    node: { reachable: true, id, address: 'db:1', role: 'leader', version: '1', ...quota, ...node },
    probe: { type: 'status', offsetMs: 0, roundTripMs: 2, status: document, ...probe },
    peerFailures,
  };
}

function validFor(fromDays, toDays) {
  const validity = { fromMs: fromDays * DAY_MS, expiryMs: toDays * DAY_MS };
  return { probe: { validity }, status: { certificateExpiryMs: validity.expiryMs } };
}

test.each([
  ['', {}],
  ['', { probe: { offsetMs: 900, roundTripMs: 1_000 } }],
  ['clock warning', { probe: { offsetMs: 2_000, roundTripMs: 4_000 } }],
  ['clock warning', { probe: { offsetMs: 0, roundTripMs: 4_000 } }],
  ['clock warning', { probe: { offsetMs: Number.NaN } }],
  ['disk warning', { status: { freeBytes: undefined } }],
  ['history warning', { status: { historyProblem: 'the disk is full' } }],
  ['settings warning', { status: { settingWarnings: ['--etcd-version has no effect'] } }],
  ['conflict warning', { status: { conflicts: ['n2 belongs to cluster b'] } }],
  ['fsync warning', { status: { fsync: { samples: 0, p50Ms: 0, p99Ms: 0 } } }],
  ['event loop warning', { status: { eventLoopDelay: { samples: 0, p99Ms: 0 } } }],
  ['fsync warning,event loop warning', { status: { electionTimeoutMs: undefined } }],
  ['quota warning', { node: { quotaUsedBytes: 0, quotaBytes: 0 } }],
  ['certificate failed', validFor(1, 100)],
  ['backup warning', { status: { backup: { ...BACKUP, ageMs: -DAY_MS } } }],
  ['backup warning', { status: { backup: { ...BACKUP, sizeBytes: null } } }],
  [
    'tls warning',
    { node: { address: '127.0.0.1:1' }, status: { listen: '0.0.0.0:1', tlsMode: 'off' } },
  ],
  [
    'version warning,reachable failed',
    { node: { reachable: false, error: new Error('') } },
    'leader',
  ],
  ['clock warning', { probe: { offsetMs: -2_000 } }],
  ['quorum failed,quota warning', { node: { role: 'candidate' } }],
  ['version warning', { node: { version: '2' } }],
  ['quota warning', { node: { quotaUsedBytes: 80 } }],
  ['quota failed', { node: { quotaUsedBytes: 99 } }],
  ['address warning', { status: { id: 'n2' } }],
  ['ready failed', { status: { ready: false } }],
  ['fsync warning', { status: { fsync: { samples: 9, p50Ms: 5, p99Ms: 150 } } }],
  ['fsync failed', { status: { fsync: { samples: 9, p50Ms: 400, p99Ms: 500 } } }],
  ['event loop warning', { status: { eventLoopDelay: { samples: 9, p99Ms: 200 } } }],
  ['disk warning', { status: { freeBytes: 5e8 } }],
  ['certificate warning', { status: { certificateExpiryMs: 29 * DAY_MS } }],
  ['', validFor(-1, 5)],
  ['certificate warning', validFor(-5, 1)],
  ['', validFor(-3_600, 31)],
  ['peers failed', { peerFailures: ['cannot relay to n2'] }],
  ['certificate failed', { status: { certificateExpiryMs: -1 } }],
  ['tls warning', { status: { certificateExpiryMs: null, tlsMode: 'off' } }],
  ['tls warning', { status: { tlsMode: 'optional' } }],
  ['authentication warning', { status: { authEnabled: false } }],
  ['', { node: { address: '127.0.0.1:1' }, status: { authEnabled: false, tlsMode: 'off' } }],
  ['certificate failed', { status: { certificateProblem: '--tls-key does not match' } }],
  ['', { status: { backup: BACKUP } }],
  ['', { status: { backup: null } }],
  ['backup warning', { status: { backup: { ...BACKUP, ageMs: 3 * DAY_MS } } }],
  ['backup warning', { status: { backup: { ...BACKUP, error: 'ENOSPC' } } }],
  ['http warning', { probe: { type: 'refused' } }],
  ['status warning', { probe: { type: 'no-status' } }],
])('doctor finds "%s" for %j', (expected, fault, role = 'follower') => {
  const nodes = [examined('n1', fault), examined('n2', { node: { role } })];
  const problems = diagnose(nodes, 0).filter(({ remedy }) => remedy);
  expect(problems.map(({ check, result }) => `${check} ${result}`).join()).toBe(expected);
});

test('a node of another cluster is not reported as stopped', () => {
  const error = { code: 'WRONG_CLUSTER', message: 'db:1 belongs to another cluster' };
  expect(diagnose([examined('n1', { node: { reachable: false, error } })], 0).at(-1)).toMatchObject(
    {
      result: 'failed',
      remedy: expect.stringContaining('--rejoin'),
    },
  );
});

test('a leader that only doctor cannot reach is not reported as a lost majority', () => {
  const unreachable = { node: { reachable: false, error: new Error('refused') } };
  const follower = { node: { role: 'follower', leader: 'n1' } };
  const [quorum] = diagnose([examined('n1', unreachable), examined('n2', follower)], 0);
  expect(quorum).toMatchObject({
    check: 'quorum',
    result: 'failed',
    detail: 'n2 follows n1, which doctor cannot reach',
    remedy: expect.not.stringContaining('recovery'),
  });
});

test.each([
  [['n1'], 'db:1', 'warning'],
  [['n1'], '127.0.0.1:1', 'warning'],
  [['n1', 'n2', 'n3'], 'db:1', 'warning'],
  [['n1', 'n2', 'n3'], '127.0.0.1:1', 'ok'],
])('%j at %s without backups get the result %s', (ids, address, result) => {
  const nodes = ids.map((id) => examined(id, { node: { address }, status: { backup: null } }));
  const findings = diagnose(nodes, 0);
  expect(findings.filter(({ check }) => check === 'backup')).toMatchObject([{ result }]);
});

test.each([
  [9, [9, 9], 'ok', 'possible: feature level 9'],
  [9, [9, 10], 'warning', 'possible: feature level 9, but not held on n2'],
  [10, [9, 10], 'ok', 'not possible: feature level 10, and the previous release has 9'],
])('a downgrade at level %d, if the nodes offer %j', (featureLevel, offers, result, detail) => {
  const nodes = offers.map((offered, at) => {
    const status = { featureLevel, featureLevels: { offered, previousRelease: 9 } };
    return examined(`n${at + 1}`, { status });
  });
  const finding = diagnose(nodes, 0).find(({ check }) => check === 'downgrade');
  expect(finding).toMatchObject({ result, detail });
});

test('during an upgrade, a downgrade means the release before that of the upgraded nodes', () => {
  const nodes = [9, 10].map((previousRelease, at) => {
    const status = { featureLevel: 10, featureLevels: { offered: 10, previousRelease } };
    return examined(`n${at + 1}`, { status });
  });
  const finding = diagnose(nodes, 0).find(({ check }) => check === 'downgrade');
  expect(finding).toMatchObject({ result: 'ok', detail: 'possible: feature level 10' });
});

test.each([
  ['ready', '--peers', { problems: [{ cause: 'disk_stalled', member: 'n2' }] }],
  ['ready', 'its disk', { problems: [{ cause: 'disk_stalled', member: 'n1' }] }],
  ['ready', 'slow fsyncs', { fsync: { samples: 9, p50Ms: 1, p99Ms: 1_000 } }],
  ['quorum', 'recovery.md', {}],
  ['quorum', '--election-timeout', { fsync: { samples: 9, p50Ms: 1, p99Ms: 1_000 } }],
  ['fsync', '--election-timeout', { fsync: { samples: 9, p50Ms: 1_000, p99Ms: 1_000 } }],
])('the remedy for %s names %s, given %j', (name, advice, status) => {
  const node = examined('n1', { node: { role: 'candidate' }, status: { ready: false, ...status } });
  expect(diagnose([node], 0).find(({ check }) => check === name)?.remedy).toContain(advice);
});

test.each([
  [['billing/eu-1'], '--namespace=/ job runs billing/eu-1'],
  [['billing/eu-1', 'report'], '--namespace=/ job runs NAME'],
  [['billing'], 'job runs billing'],
  [['billing', 'report'], 'job runs NAME'],
  [['monthly report'], 'job runs NAME'],
  [['a;b'], 'job runs NAME'],
  [['--all'], 'job runs NAME'],
])('the remedy for the jobs %j is a command with %s', async (names, word) => {
  const jobs = names.map((name) => ({ name, problem: 'it failed', missingDates: [] }));
  const [{ remedy }] = await jobFindings({ listJobs: () => Promise.resolve({ jobs }) });
  expect(remedy).toContain(`raftctl ${word},`);
});
