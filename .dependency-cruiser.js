// Import rules. Type-only imports count, also in cycles.

/**
 * The packages that the sources of each package may import: `values` freely, `types` with
 * `import type` only. If `libraries` is set, no other library is allowed.
 */
const LAYERS = {
  queues: { libraries: [] },
  raft: { libraries: [] },
  coordinator: { values: ['queues'], libraries: ['sorted-btree'] },
  protocol: { types: ['raft', 'coordinator'], libraries: ['msgpackr'] },
  jobs: { values: ['protocol'], libraries: ['croner', 'cronstrue'] },
  storage: { types: ['raft'] },
  transport: { values: ['queues', 'protocol'] },
  server: { values: ['queues', 'raft', 'protocol'], libraries: ['sorted-btree'] },
  client: { values: ['queues', 'protocol', 'jobs', 'transport'] },
  fencing: {},
  gateway: { values: ['coordinator', 'protocol', 'transport', 'client'] },
  dashboard: { types: ['jobs'], libraries: ['preact'] },
  monitor: {
    types: ['server'],
    values: ['queues', 'raft', 'coordinator', 'protocol', 'jobs', 'transport', 'dashboard'],
  },
  testing: {
    types: ['raft'],
    values: ['coordinator', 'protocol', 'jobs', 'storage', 'server', 'client'],
  },
  node: {
    values: [
      'raft',
      'coordinator',
      'protocol',
      'jobs',
      'storage',
      'transport',
      'server',
      'monitor',
      'client',
      'gateway',
    ],
  },
  cli: {
    values: [
      'node',
      'raft',
      'coordinator',
      'protocol',
      'jobs',
      'storage',
      'transport',
      'server',
      'monitor',
      'client',
      'fencing',
      'gateway',
    ],
  },
};

/** The folders of the client. Each may import values only from those before it. */
const CLIENT_FOLDERS = [
  'base',
  'process',
  'time',
  'warnings',
  'telemetry',
  'arguments',
  'namespace',
  'security',
  'calls',
  'leases',
  'keys',
  'watches',
  'work',
  'elections',
  'locks',
  'groups',
  'operators',
  'shards',
  'jobs',
  'keep-alive-thread',
  'core',
  'api',
];
/**
 * The folders of the package `jobs` and of the client's `jobs`. Each may import only from those
 * before it, types too.
 */
const JOB_FOLDERS = ['timing', 'stored', 'operators', 'worker'];
const CLIENT_ENTRY_POINTS = ['index', 'internal', 'nestjs', 'opentelemetry', 'prometheus'];

const CLIENT = '^packages/client/src/';
const WORKSPACE = '^(packages/[^/]+|sim|bench|test|scripts)/';
const anyOf = (names) => `(${names.join('|')})`;
const forbid = (name, from, to) => ({ name, severity: 'error', from, to });

function layerRules([name, { values = [], types = [], libraries }]) {
  const from = { path: `^packages/${name}/src/` };
  const allowed = `^packages/${anyOf([name, ...values, ...types])}/`;
  return [
    forbid('package-not-allowed', from, { path: WORKSPACE, pathNot: allowed }),
    forbid('only-types-allowed', from, {
      path: `^packages/${anyOf(types)}/`,
      dependencyTypesNot: ['type-only', 'type-import'],
    }),
    libraries &&
      forbid('library-not-allowed', from, {
        path: 'node_modules/',
        pathNot: `node_modules/${anyOf(libraries)}/`,
      }),
  ].filter(Boolean);
}

function clientFolderRule(folder, index) {
  return forbid(
    'client-folder-order',
    // The program of the keep-alive thread creates a core of its own.
    { path: `${CLIENT}${folder}/`, pathNot: '/keep-alive-thread/worker(-main)?\\.ts$' },
    {
      path: CLIENT,
      pathNot: `${CLIENT}${anyOf(CLIENT_FOLDERS.slice(0, index + 1))}/`,
      dependencyTypesNot: ['type-only', 'type-import'],
    },
  );
}

function jobFolderRule(folder, index) {
  const jobs = '^packages/(?:jobs/src|client/src/jobs)/';
  const allowed = `${jobs}${anyOf(JOB_FOLDERS.slice(0, index + 1))}/`;
  return forbid(
    'job-folder-order',
    { path: `${jobs}${folder}/` },
    { path: `${jobs}[^/]+/`, pathNot: allowed },
  );
}

export default {
  forbidden: [
    forbid('import-cycle', {}, { circular: true }),
    forbid('unresolved-or-not-exported', { path: '\\.ts$' }, { couldNotResolve: true }),
    forbid(
      'relative-import-of-another-package',
      { path: WORKSPACE },
      { dependencyTypes: ['local'], pathNot: '^$1/' },
    ),
    forbid(
      'source-imports-test-or-build',
      { path: `${WORKSPACE}src/` },
      { dependencyTypes: ['local'], pathNot: '^$1/src/' },
    ),
    forbid(
      'library-not-installed-for-users',
      // Browser code is bundled with its libraries.
      { path: '^packages/[^/]+/src/', pathNot: '\\.tsx$' },
      {
        path: 'node_modules/',
        dependencyTypesNot: ['npm', 'npm-peer', 'type-only', 'type-import'],
      },
    ),
    forbid(
      'node-module-in-pure-code',
      {
        path: '^(packages/(queues|raft|coordinator|protocol|jobs)|sim)/src/',
        pathNot: '^sim/src/(cli|mutants)/',
      },
      { dependencyTypes: ['core'] },
    ),
    ...Object.entries(LAYERS).flatMap(layerRules),
    ...CLIENT_FOLDERS.map(clientFolderRule),
    ...JOB_FOLDERS.map(jobFolderRule),
    forbid(
      'client-file-outside-listed-folders',
      {},
      {
        path: CLIENT,
        pathNot: `${CLIENT}(${anyOf(CLIENT_FOLDERS)}/|${anyOf(CLIENT_ENTRY_POINTS)}\\.ts$)`,
      },
    ),
  ],
  options: {
    doNotFollow: { path: 'node_modules|/dist/' },
    parser: 'tsc',
    tsPreCompilationDeps: true,
    skipAnalysisNotInRules: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['@raftd/source', 'import', 'node', 'default'],
    },
  },
};
