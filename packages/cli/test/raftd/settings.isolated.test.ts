import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir, hostname, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type RaftdSettings, settingsWarnings } from '@raftd/node/internal';
import {
  normalizeEndpoints,
  parseDurationMs,
  parseHostPort,
  parsePeers,
  UsageError,
} from '@raftd/node/internal/values';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { checkDataFiles } from '../../src/raftd/directory-checks.js';
import { parseFlags } from '../../src/raftd/flags.js';
import { loadSettings } from '../../src/raftd/load-settings.js';

const scratch = mkdtempSync(join(tmpdir(), 'raftd-settings-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const THREE = 'n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400';

function settingsOf(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): RaftdSettings {
  return loadSettings(parseFlags(args), environment).settings;
}

function errorOf(args: readonly string[], environment = {}): UsageError {
  try {
    settingsOf(args, environment);
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
  throw new Error('it was accepted');
}

function configFile(content: unknown, name = 'raftd.json'): string {
  const path = join(scratch, name);
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

test.each([
  [{ '\uFEFFRAFTD_PEERS': THREE }, 'RAFTD_PEERS has a byte order mark'],
  [{ 'export RAFTD_PEERS': THREE }, 'write RAFTD_PEERS=VALUE'],
  [{ RAFTD_ID: 'n1\r' }, 'RAFTD_ID ends in a carriage return'],
  [{ '\uFFFD\uFFFDR': '' }, 'UTF-16'],
])('the damaged variable %j starts no node', (environment, cause) => {
  expect(errorOf([], environment).message).toContain(cause);
});

test('a directory whose name ends in a carriage return stays reachable', ({ skip }) => {
  skip(process.platform === 'win32', 'needs Unix file names');
  const RAFTD_DATA_DIR = join(scratch, 'saved\r');
  mkdirSync(join(RAFTD_DATA_DIR, 'db'), { recursive: true });
  expect(errorOf([], { RAFTD_DATA_DIR }).message).toContain("mv -T data$'\\r' data");
  expect(settingsOf(['--data-dir', RAFTD_DATA_DIR]).dataDirectory).toBe(RAFTD_DATA_DIR);
});

test('a config file is read as UTF-8 with a byte order mark and CRLF, but not as UTF-16', () => {
  const text = '\uFEFFid: n7\r\ndata-dir: /srv/data\r\n';
  const path = configFile(text, 'saved.yaml');
  expect(settingsOf(['--config', path])).toEqual(settingsOf(['--id=n7', '--data-dir=/srv/data']));
  writeFileSync(path, text, 'utf16le');
  expect(errorOf(['--config', path]).message).toMatch(/saved.yaml: .*UTF-16; save it as UTF-8/);
});

test('a comment in a directory is reported', () => {
  const { warnings } = loadSettings(parseFlags([]), { RAFTD_DATA_DIR: '/data # x' });
  expect(warnings).toEqual([expect.stringContaining('RAFTD_DATA_DIR has quotes or a comment')]);
});

test.each(['"PATH"', "'PATH'", ' "PATH" ', 'PATH '])('every path may be written as %j', (form) => {
  const paths = {
    RAFTD_CONFIG: configFile({ id: 'n7' }),
    RAFTD_DATA_DIR: '/srv/my data',
    RAFTD_BACKUP_DIR: '~/backups',
    RAFTD_TLS_CA: '/tls/ca.crt',
    RAFTD_TLS_CERT: '/tls/n7.crt',
    RAFTD_TLS_KEY: '/tls/n7.key',
  };
  const written = Object.entries(paths).map(([name, path]) => [name, form.replace('PATH', path)]);
  const load = (environment) => loadSettings(parseFlags([]), environment);
  expect(load(Object.fromEntries(written))).toEqual(load(paths));
});

test.each([
  ['false', 'is not a directory name'],
  ['None', 'is not a directory name'],
  ['undefined', 'is not a directory name'],
  ['""', 'is empty'],
  ['"/srv" # data', 'starts with a quote'],
  ['~raftd/data', 'contains ~raftd'],
])('the directory %j is refused', (value, cause) => {
  for (const key of ['data-dir', 'backup-dir']) {
    const { message } = errorOf(['--config', configFile({ [key]: value })]);
    expect(message).toMatch(new RegExp(`^${key} in .*${cause}`));
  }
  expect(settingsOf(['--data-dir', `./${value}`]).dataDirectory).toBe(resolve(value));
});

test.for(['"/srv/raftd"', 'false', 'data '])(
  'an existing directory %j stays in use',
  (name, { skip }) => {
    skip(process.platform === 'win32', 'needs Unix file names');
    const before = process.cwd();
    onTestFinished(() => process.chdir(before));
    process.chdir(mkdtempSync(join(scratch, 'cwd-')));
    mkdirSync(join(name, 'log'), { recursive: true });
    expect(settingsOf([], { RAFTD_DATA_DIR: name }).dataDirectory).toBe(resolve(name));
    expect(settingsOf([], { RAFTD_BACKUP_DIR: name }).backups.directory).toBe(resolve(name));
  },
);

describe('defaults', () => {
  test("the image's RAFTD_DEFAULT_LISTEN applies only if no address is given", () => {
    const image = { RAFTD_DEFAULT_LISTEN: '0.0.0.0:7400' };
    const { settings, warnings } = loadSettings(parseFlags([]), image);
    expect(settings.listen).toMatchObject({ host: '0.0.0.0', port: 7400 });
    expect(warnings.join()).not.toContain('unknown');
    for (const args of [
      ['--id', 'n1', '--peers', 'n1=10.0.0.1:7500'],
      ['--advertise', '10.0.0.1:7500'],
      ['--config', configFile({ listen: '10.0.0.1:7500' })],
    ]) {
      expect(settingsOf(args, image).listen).toMatchObject({ host: '10.0.0.1', port: 7500 });
    }
  });

  test('without --peers a node runs alone on the loopback address', () => {
    const settings = settingsOf([]);
    expect(settings).toMatchObject({
      id: 'n1',
      peers: [{ id: 'n1', address: '127.0.0.1:7400' }],
      listen: { host: '127.0.0.1', port: 7400 },
      advertise: '127.0.0.1:7400',
      clusterName: 'raftd',
      reads: 'quorum',
      heartbeatMs: 50,
      electionTimeoutMs: 300,
      logLevel: 'info',
    });
    expect(settings.dataDirectory).toBe(resolve('n1.raftd'));
  });

  test('a node listens on and advertises its own entry in --peers', () => {
    const settings = settingsOf(['--id', 'n2', '--peers', THREE]);
    expect(settings.listen).toEqual({ host: '10.0.0.2', port: 7400 });
    expect(settings.advertise).toBe('10.0.0.2:7400');
    expect(settings.dataDirectory).toBe(resolve('n2.raftd'));
  });

  test('--listen and --advertise may differ from it', () => {
    const args = ['--listen', '0.0.0.0:9', '--advertise', 'outside:10'];
    const settings = settingsOf(['--id', 'n2', '--peers', THREE, ...args]);
    expect(settings.listen).toEqual({ host: '0.0.0.0', port: 9 });
    expect(settings.advertise).toBe('outside:10');
    expect(settings.peers[1]?.address).toBe('10.0.0.2:7400');
  });
});

test('a single node may listen on all addresses if it advertises one', () => {
  const settings = settingsOf(['--listen', '0.0.0.0:9', '--advertise', 'outside:10']);
  expect(settings).toMatchObject({ listen: { host: '0.0.0.0', port: 9 }, advertise: 'outside:10' });
});

test.each(['0.0.0.0:9', '[::]:9'])('a single node on %s advertises its host name', (listen) => {
  const address = `${hostname()}:9`;
  expect(settingsOf(['--listen', listen])).toMatchObject({
    advertise: address,
    peers: [{ id: 'n1', address }],
  });
});

describe('a node that joins', () => {
  test('advertises its address, and names existing nodes instead of all peers', () => {
    const settings = settingsOf(['--id', 'n4', '--advertise', 'd:1', '--join', 'ws://a:1,b:1']);
    expect(settings).toMatchObject({ join: 'ws://a:1,b:1', peers: [{ id: 'n4', address: 'd:1' }] });
    expect(settings.listen).toEqual({ host: 'd', port: 1 });
  });

  test.each([
    { args: ['--join', 'ws://a:1', '--advertise', 'd:1'], code: 'ID_MISSING', says: /--id/ },
    { args: ['--id', 'n4', '--join', 'ws://a:1'], code: 'ADDRESS_MISSING', says: /--advertise/ },
    {
      args: ['--id', 'n4', '--join', 'ws://a:1', '--listen', '0.0.0.0:1'],
      code: 'ADDRESS_MISSING',
      says: /--advertise/,
    },
    { args: ['--id', 'n1', '--join', 'a', '--listen', 'd:1'], code: 'INVALID_VALUE', says: /ws:/ },
    {
      args: ['--id', 'n1', '--peers', THREE, '--join', 'ws://a:1'],
      code: 'INVALID_VALUE',
      says: /--join.*--peers/,
    },
  ])('is refused with $args', ({ args, code, says }) => {
    expect(errorOf(args)).toMatchObject({ code, message: expect.stringMatching(says) as string });
  });
});

describe('repairs', () => {
  test('can be requested only by flags, because a file or variable would repeat them', () => {
    expect(settingsOf(['--rejoin'], { RAFTD_REJOIN: 'true' }).repair.rejoin).toBe(true);
    expect(settingsOf([], { RAFTD_REJOIN: 'true' }).repair.rejoin).toBe(false);
    expect(errorOf(['--config', configFile({ rejoin: 'true' })]).code).toBe('UNKNOWN_KEY');
  });

  test('--fence-above takes a token and requires --force-new-cluster', () => {
    const { repair } = settingsOf(['--force-new-cluster', '--fence-above', '9007199254740991']);
    expect(repair).toMatchObject({ forceNewCluster: true, fenceAbove: 9_007_199_254_740_991n });
    expect(errorOf(['--fence-above', '7']).message).toMatch(/--force-new-cluster/);
    expect(errorOf(['--force-new-cluster', '--fence-above', '-7']).code).toBe('INVALID_VALUE');
  });
});

describe('sources', () => {
  test('flags win over environment, environment over file, file over defaults', () => {
    const path = configFile({ heartbeat: '10ms', 'election-timeout': '100ms', cluster: 'file' });
    const args = ['--config', path, '--heartbeat', '30ms'];
    const environment = { RAFTD_HEARTBEAT: '20ms', RAFTD_ELECTION_TIMEOUT: '2s' };
    expect(settingsOf(args, environment)).toMatchObject({
      heartbeatMs: 30,
      electionTimeoutMs: 2_000,
      clusterName: 'file',
      reads: 'quorum',
    });
  });

  test('an error names the source that is wrong', () => {
    expect(errorOf([], { RAFTD_READS: 'fast' }).message).toMatch(/^RAFTD_READS: "fast" is neither/);
    const path = configFile({ heartbeat: '50' });
    expect(errorOf(['--config', path]).message).toMatch(/^heartbeat in .*: "50" has no unit/);
  });

  test('an unknown key of the file is refused with a suggestion', () => {
    const error = errorOf(['--config', configFile({ heartbaet: '50ms' })]);
    expect(error.code).toBe('UNKNOWN_KEY');
    expect(error.message).toMatch(/did you mean heartbeat\?/);
  });

  test.each([
    { what: 'a number', content: { heartbeat: 50 }, code: 'INVALID_VALUE' },
    { what: 'no object', content: [], code: 'CONFIG_UNREADABLE' },
    { what: 'no JSON', content: '{', code: 'CONFIG_UNREADABLE' },
  ])('a file with $what is refused', ({ content, code }) => {
    expect(errorOf(['--config', configFile(content)]).code).toBe(code);
  });

  test('a missing file is refused', () => {
    expect(errorOf(['--config', join(scratch, 'none')]).code).toBe('CONFIG_UNREADABLE');
  });
});

describe('refused, with the name of the field', () => {
  test.each([
    { args: ['--no-such'], code: 'UNKNOWN_FLAG', says: /--no-such/ },
    { args: ['--heartbaet', '1s'], code: 'UNKNOWN_FLAG', says: /--heartbeat\?/ },
    { args: ['--id'], code: 'UNKNOWN_FLAG', says: /--id/ },
    { args: ['stray'], code: 'UNKNOWN_FLAG', says: /argument/ },
    { args: ['--id', 'n1', '--peers', 'n1,n2'], code: 'INVALID_PEERS', says: /"n1" is not ID=/ },
    { args: ['--id', 'n1', '--peers', 'n1=a:70000'], code: 'INVALID_PEERS', says: /70000/ },
    { args: ['--id', 'n1', '--peers', 'n1=a:1,n1=a:2'], code: 'INVALID_PEERS', says: /twice/ },
    { args: ['--id', 'n1', '--peers', 'n1=a:1,n2=a:1'], code: 'INVALID_PEERS', says: /twice/ },
    { args: ['--id', 'n9', '--peers', THREE], code: 'ID_NOT_IN_PEERS', says: /n9.*n1, n2, n3/ },
    { args: ['--peers', THREE], code: 'ID_MISSING', says: /--id/ },
    { args: ['--id', '../x'], code: 'INVALID_VALUE', says: /--id: "\.\.\/x"/ },
    { args: ['--id', 'n'.repeat(64)], code: 'INVALID_VALUE', says: /--id: .* 1 to 63 letters/ },
    { args: ['--cluster', 'c'.repeat(64)], code: 'INVALID_VALUE', says: /--cluster: .* 1 to 63 / },
    {
      args: ['--id', 'n1', '--peers', `n1=a:1,${'n'.repeat(64)}=b:1`],
      code: 'INVALID_PEERS',
      says: /--peers: "n+" is not a node id; use 1 to 63 letters/,
    },
    { args: ['--heartbeat', '50'], code: 'INVALID_VALUE', says: /--heartbeat.*write 50ms/ },
    { args: ['--heartbeat', 'soon'], code: 'INVALID_VALUE', says: /--heartbeat.*500ms/ },
    { args: ['--listen', 'nowhere'], code: 'INVALID_VALUE', says: /--listen.*HOST:PORT/ },
    { args: ['--advertise', '0.0.0.0:1'], code: 'INVALID_VALUE', says: /--advertise.*address of/ },
    { args: ['--advertise', '[0::0]:1'], code: 'INVALID_VALUE', says: /--advertise.*address of/ },
    { args: ['--auth-admin', 'admin'], code: 'INVALID_VALUE', says: /--auth-admin needs TLS/ },
    { args: ['--auth-admin', 'a b'], code: 'INVALID_VALUE', says: /--auth-admin.*user name/ },
    {
      args: ['--id', 'n1', '--peers', 'n1=a:1,n2=0.0.0.0:1'],
      code: 'INVALID_PEERS',
      says: /--peers.*others reach n2.*--listen/,
    },
    { args: ['--snapshot-log', '64'], code: 'INVALID_VALUE', says: /--snapshot-log.*64MiB/ },
    { args: ['--snapshot-log', '64KiB'], code: 'INVALID_VALUE', says: /--snapshot-log.*1MiB/ },
    { args: ['--election-timeout', '596h'], code: 'INVALID_VALUE', says: /1ms to 1h/ },
    { args: ['--heartbeat', '2h'], code: 'INVALID_VALUE', says: /--heartbeat.*1ms to 1h/ },
    { args: ['--state-quota', '64M'], code: 'INVALID_VALUE', says: /--state-quota.*MiB.*MB/ },
    { args: ['--advertise', 'ws://a:1/path'], code: 'INVALID_VALUE', says: /no URL path/ },
    {
      args: ['--force-new-cluster', '--fence-above', '9', '--fence-above', '1'],
      code: 'INVALID_VALUE',
      says: /two different values/,
    },
    { args: ['--log-level', 'loud'], code: 'INVALID_VALUE', says: /--log-level.*debug/ },
    {
      args: ['--heartbeat', '200ms'],
      code: 'INVALID_VALUE',
      says: /--election-timeout: 300ms is below twice/,
    },
  ])('$args', ({ args, code, says }) => {
    const error = errorOf(args);
    expect(error.code).toBe(code);
    expect(error.message).toMatch(says);
    expect(error.message).not.toContain('\n');
  });
});

test('an election timeout below five heartbeats causes a warning', () => {
  expect(settingsWarnings(settingsOf(['--heartbeat', '100ms']))).toHaveLength(1);
  expect(settingsWarnings(settingsOf([]))).toEqual([]);
});

test.each([
  ['500ms', 500],
  ['2s', 2_000],
  ['1.5s', 1_500],
  ['5m', 300_000],
  ['1h', 3_600_000],
  ['50', undefined],
  ['0ms', undefined],
  ['0.5ms', undefined],
  ['-1s', undefined],
  ['1d', 86_400_000],
  ['1m30s', 90_000],
  ['1m 30 s', 90_000],
  ['10S', 10_000],
  ['1.1h', 3_960_000],
  ['1m30', undefined],
  ['1,5s', undefined],
  ['25d', undefined],
  ['', undefined],
])('the duration %j is %j ms', (text, expected) => {
  expect(parseDurationMs(text)).toBe(expected);
});

test('addresses may be names, IPv4 or bracketed IPv6', () => {
  expect(parseHostPort('db.example:7400')).toEqual({ host: 'db.example', port: 7400 });
  expect(parseHostPort('[::1]:7400')).toEqual({ host: '::1', port: 7400 });
  expect(parseHostPort('::1:7400')).toBeUndefined();
  expect(parseHostPort('host:0')).toBeUndefined();
  expect(parsePeers('a=x:1, b=y:2').map(({ id }) => id)).toEqual(['a', 'b']);
});

test.each([
  ['n1=a:1, n2 = b:2,', 'a:1,b:2'],
  ['WS://a:1/\n[::1]:2', 'ws://a:1,[::1]:2'],
  ['ws://proxy:8080/Raftd/', 'ws://proxy:8080/Raftd'],
  ['ws://proxy/a=b,ws://[::1]', 'ws://proxy:80/a=b,ws://[::1]:80'],
])('the endpoints %j are %j', (text, expected) => {
  expect(normalizeEndpoints(text, '--endpoints')).toBe(expected);
  expect(settingsOf(['--id', 'n4', '--listen', 'd:1', '--join', text]).join).toBe(expected);
});

test.each(['', 'a', 'http://a:1', 'ftp://a:1', 'ws://user@a:1', 'a:1;b:2', 'ws://a:0'])(
  'the endpoints %j are refused',
  (text) => {
    expect(() => normalizeEndpoints(text, 'SOURCE')).toThrow(/^SOURCE.*HOST:PORT/);
  },
);

test.each([
  ['peers', 'n1=WS://a:1/,', { peers: [{ id: 'n1', address: 'a:1' }] }],
  ['advertise', 'ws://a', { advertise: 'a:80' }],
  ['election-timeout', '1m30S', { electionTimeoutMs: 90_000 }],
  ['state-quota', '64Mi', { stateQuotaBytes: 67_108_864 }],
  ['log-level', 'WARN', { logLevel: 'warn' }],
  ['cluster', '007', { clusterName: '007' }],
  ['data-dir', join('~', 'a'), { dataDirectory: join(homedir(), 'a') }],
  ['data-dir', '~/raftd', { dataDirectory: join(homedir(), 'raftd') }],
])('%s %j means the same in every source', (key, value, expected) => {
  const variable = `RAFTD_${key.toUpperCase().replaceAll('-', '_')}`;
  const json = configFile(`\ufeff${JSON.stringify({ [key]: value })}`);
  const yaml = configFile(`# comment\r${key}: ${value}\r\n`, 'raftd.yaml');
  expect(settingsOf(['--id', 'n1', `--${key}`, value])).toMatchObject(expected);
  for (const environment of [
    { [variable]: value },
    { RAFTD_CONFIG: json },
    { RAFTD_CONFIG: yaml },
  ]) {
    expect(settingsOf(['--id', 'n1'], environment)).toMatchObject(expected);
  }
});

test.each(['\n- n1=a:1\n- n2=b:2', '\n  n1: a:1\n  n2: b:2'])('peers in YAML: %j', (peers) => {
  const path = configFile(`id: n1\npeers:${peers}`, 'raftd.yml');
  expect(settingsOf(['--config', path]).peers).toEqual(parsePeers('n1=a:1,n2=b:2'));
});

test.each([
  ['{\n"id": "n1",\n}', /line \d: Unexpected token/],
  ['datadir: x', /data-dir\?.*without the leading --/],
  ['id: n1\nid: n2', /unique at line 2/],
  ['id: n1\n---\npeers: n1=a:1', /more than one YAML document/],
  ['data-dir: null', /data-dir in .* must be a string/],
  ['peers: []', /peers in .* is empty/],
  ['', /YAML mapping/],
])('the config file %j is refused', (content, says) => {
  expect(errorOf(['--config', configFile(content, 'config')]).message).toMatch(says);
});

test('an empty variable is unset, except for the peers and the data directory', () => {
  expect(settingsOf([], { RAFTD_JOIN: '', RAFTD_CONFIG: '', RAFTD_LOG_LEVEL: '' })).toEqual(
    settingsOf([]),
  );
  expect(errorOf([], { RAFTD_PEERS: '' }).message).toMatch(/^RAFTD_PEERS is empty/);
  expect(errorOf([], { RAFTD_DATA_DIR: '' }).message).toMatch(/^RAFTD_DATA_DIR.* is empty/);
  expect(errorOf([], { RAFTD_CONFIG: scratch }).message).toMatch(/^RAFTD_CONFIG: /);
});

describe('ignored input', () => {
  const warningsOf = (args: string[], environment = {}) =>
    loadSettings(parseFlags(args), environment).warnings;

  test.each([
    [[], { RAFTD_PEER: THREE }, /RAFTD_PEER .*RAFTD_PEERS\?/],
    [[], { RAFTD_INITIAL_CLUSTER: THREE }, /RAFTD_PEERS\?/],
    [[], { RAFTD_DATADIR: scratch }, /RAFTD_DATA_DIR\?/],
    [[], { RAFTD_JION: 'a:1' }, /RAFTD_JOIN\?/],
    [[], { RAFTD_CONFIG_FILE: 'x' }, /RAFTD_CONFIG\?/],
    [['--peers', 'n1=a:1', '--peers', 'n2=b:1'], {}, /--peers is given more than once/],
  ])('%j %j stops a new single node, and is a warning in a cluster', (args, environment, says) => {
    const error = errorOf(['--id', 'n2', ...args], environment);
    expect(error).toMatchObject({ code: 'SETTING_IGNORED', message: expect.stringMatching(says) });
    expect(warningsOf(['--id', 'n2', ...args, '--peers', THREE], environment)).toEqual([
      expect.stringMatching(says),
    ]);
  });

  test('"peers" twice in a JSON file stops a new single node', () => {
    const path = configFile('{"id":"n2","peers":"n1=a:1","peers":"n2=b:1"}');
    expect(errorOf(['--config', path]).code).toBe('SETTING_IGNORED');
  });

  test('is a warning if the node has data, or if it is harmless', () => {
    mkdirSync(join(scratch, 'used', 'log'), { recursive: true });
    expect(warningsOf(['--data-dir', join(scratch, 'used')], { RAFTD_PEER: THREE })).toHaveLength(
      1,
    );
    expect(warningsOf(['--reads', 'lease', '--reads', 'quorum'], { RAFTD_PID: '1' })).toHaveLength(
      2,
    );
  });

  test.each(['/data', '/var/lib/raftd', '$DATA'])(
    'RAFTD_DATA_DIR replaces the data-dir %j of the config file, with a warning that names both',
    (written) => {
      const args = ['--config', configFile({ 'data-dir': written })];
      const image = { RAFTD_DATA_DIR: '/var/lib/raftd/data' };
      const used = resolve(image.RAFTD_DATA_DIR);
      expect(settingsOf(args, image).dataDirectory).toBe(used);
      expect(warningsOf(args, image)).toEqual([
        expect.stringContaining(`the data is in ${used}, not in ${written}:`),
      ]);
    },
  );

  test('excludes a data-dir that is the same directory, or that a flag replaces', () => {
    const RAFTD_DATA_DIR = join(scratch, 'same');
    const config = (written?: string) => ['--config', configFile({ 'data-dir': written })];
    for (const written of [undefined, `${RAFTD_DATA_DIR}/`, `"${scratch}/x/../same"`])
      expect(warningsOf(config(written), { RAFTD_DATA_DIR })).toEqual([]);
    mkdirSync(RAFTD_DATA_DIR);
    symlinkSync(RAFTD_DATA_DIR, join(scratch, 'link'), 'junction');
    expect(warningsOf(config(join(scratch, 'link')), { RAFTD_DATA_DIR })).toEqual([]);
    expect(warningsOf([...config('/data'), '--data-dir', '/flag'], { RAFTD_DATA_DIR })).toEqual([]);
    expect(warningsOf(config('/data'))).toEqual([]);
  });

  test('excludes the variables of clients and of Kubernetes', () => {
    const links = {
      RAFTD_PEERS_SERVICE_HOST: 'a',
      RAFTD_PEERS_PORT: 'tcp://a:1',
      RAFTD_PORT_1_TCP_ADDR: 'a',
    };
    expect(warningsOf([], { ...links, RAFTD_ENDPOINTS: THREE })).toEqual([]);
  });
});

test('existing data under a directory named ~ is still found', () => {
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(scratch);
  mkdirSync('~/raftd', { recursive: true });
  expect(settingsOf(['--data-dir', '~/raftd']).dataDirectory).toBe(join(process.cwd(), '~/raftd'));
});

describe('backups and directories', () => {
  test('backups are in the data directory, unless another is named or they are off', () => {
    const byDefault = settingsOf(['--data-dir', '/d']);
    expect(byDefault.backups).toMatchObject({ directory: resolve('/d/backups'), keep: 5 });
    expect(settingsWarnings(byDefault)).toEqual([]);
    expect(settingsOf(['--config', configFile({ 'backup-dir': 'Off' })]).backups).toBeUndefined();
    const backups = { directory: resolve('/b'), isDefault: false, intervalMs: 3_600_000, keep: 24 };
    expect(settingsOf(['--backup-dir', '/b']).backups).toEqual(backups);
    const path = configFile({ 'backup-dir': '/b', 'backup-interval': '7d', 'backup-keep': 3 });
    expect(settingsOf(['--config', path]).backups).toMatchObject({
      intervalMs: 604_800_000,
      keep: 3,
    });
    const nested = settingsOf(['--data-dir', '/d', '--backup-dir', '/d/b']);
    expect(settingsWarnings(nested).join()).toContain('inside --data-dir');
  });

  test.each([
    ['--backup-dir off --backup-keep 3', 'has no effect while --backup-dir is off'],
    ['--backup-dir false', 'write off to save no backups'],
    ['--backup-dir b --backup-keep 0', 'from 1 to 9999'],
    ['--backup-dir b --backup-interval 60', 'from 1s to 596h'],
    ['--backup-dir b --backup-interval 10ms', 'from 1s to 596h'],
    ['--backup-dir /mnt/$(POD)', 'contains $(POD)'],
    ['--data-dir ${HOME}/raftd', 'contains ${HOME}'],
    ['--data-dir $HOME/raftd', 'contains $HOME'],
  ])('%s is refused', (line, reason) => {
    expect(errorOf(line.split(' ')).message).toContain(reason);
  });

  test('a data directory that already has a variable in its name is kept', () => {
    const path = join(scratch, '${HOME}');
    mkdirSync(path);
    expect(settingsOf(['--data-dir', path]).dataDirectory).toBe(path);
  });

  test.each([
    ['tls:\n  cert: a', 'write tls-cert, tls-key, tls-ca, tls-mode at the top level'],
    ['backup:\n  dir: a', 'write backup-dir, backup-interval, backup-keep at'],
    ['ssl: on', 'unknown key; keys are'],
  ])('the config %j gets fitting advice', (text, advice) => {
    expect(errorOf(['--config', configFile(text, 'raftd.yaml')]).message).toContain(advice);
  });

  test('--check-config finds data that this user cannot open', ({ skip }) => {
    skip(process.platform === 'win32', 'needs Unix file modes');
    const directory = mkdtempSync(join(tmpdir(), 'raftd-owner-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    chmodSync(directory, 0o777);
    mkdirSync(join(directory, 'retired-1'), 0o700);
    const check = () => {
      const isRoot = process.geteuid() === 0;
      if (isRoot) process.seteuid(65_534);
      try {
        checkDataFiles(directory);
      } finally {
        if (isRoot) process.seteuid(0);
      }
    };
    expect(check).not.toThrow();
    writeFileSync(join(directory, 'mark'), '', { mode: 0o444 });
    expect(check).toThrow(/cannot open .*mark \(EACCES\).*chown -R/);
  });
});

describe('a host', () => {
  const placesOf = (host: string): string[][] => [
    ['--advertise', `${host}:7400`],
    ['--listen', `${host}:7400`],
    ['--peers', `n1=10.0.0.1:7400,n2=${host}:7400,n3=10.0.0.3:7400`],
    ['--advertise', '10.0.0.9:7400', '--join', `10.0.0.1:7400,ws://${host}`],
  ];

  test.each(['10.0.0.256', '1.2.3.4.5', '<ip3>', '$HOST', '{{ip}}', 'a..b', '[1::2::3]', 'a%b'])(
    '%s is refused in every setting',
    (host) => {
      for (const args of placesOf(host))
        expect(errorOf(['--id', 'n1', ...args]).message).toMatch(/HOST:PORT/);
    },
  );

  test.each(['127.1', 'my_host', 'a.example.', 'MÜLLER.example', 'raftd.1', '[::ffff:10.0.0.7]'])(
    '%s is accepted in every setting',
    (host) => {
      for (const args of placesOf(host)) expect(settingsOf(['--id', 'n1', ...args]).id).toBe('n1');
    },
  );
});

test.each(['[0.0.0.0]', '[127.0.0.1]', '123456789012'])('a node can listen on %s', (host) => {
  const { listen } = settingsOf(['--listen', `${host}:7400`, '--advertise', '123456789012:7400']);
  expect(listen).toEqual({ host: host.replace(/[[\]]/g, ''), port: 7400 });
});
