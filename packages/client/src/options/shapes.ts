import type * as api from '../index.js';
import type { Advice, Shape } from './check-options.js';

// The properties that each public method accepts. The compiler checks each list against its type.

const GUARD: Advice = [/^guard(s|ed|edby)?$/, 'only calls that read or write keys take a guard'];
const TOKEN = /^((fence|fencing|guard)?tokens?|fence|fencing|leadership)$/;
const CONDITION = /^(if(?!ace|name|rame)|onlyif|unless|expect|compar|(pre)?cond(ition|$)|cas$)/;
const NO_CONDITIONS: readonly Advice[] = [
  GUARD,
  [TOKEN, 'this call does not check a token'],
  [CONDITION, 'this call takes no such condition'],
];

const COMPARE = 'did you mean compare, in txn({ compare, then })?';
const KEY_GUARDS: readonly Advice[] = [
  [TOKEN, 'did you mean guard: { election, token }?'],
  [/^guard/, 'did you mean guard?'],
  [CONDITION, COMPARE],
];
const ABSENT = /^(nx|(only)?if(absent|notexists?|missing)|(no)?overwrite|createonly)$/;
const EXPIRY = /^(ttl.*|ex|px|expir.*)$/;
const WRITE_CONDITIONS: readonly Advice[] = [
  ...KEY_GUARDS,
  [/^(election|lock)$/, 'did you mean guard: { election, token }?'],
  [ABSENT, COMPARE],
  [
    /^(when|where|xx|version|(mod|create)?rev(ision)?|(prev|old)(value|index|exist|rev.*))$/,
    COMPARE,
  ],
];
const LEASE_ID: Advice = [/^leaseid$/, 'did you mean lease?'];
const LIMIT: Advice = [/^(limit|dryrun)$/, 'the whole range would be deleted'];

function shape<T>(names: Record<keyof T, 1>, refused: readonly Advice[] = NO_CONDITIONS): Shape {
  return { known: Object.keys(names), refused };
}

const call = { signal: 1, timeoutMs: 1 } as const;
const read = { ...call, consistency: 1 } as const;
const guards = { guard: 1, guards: 1 } as const;

export const SIGNAL: Shape = shape<api.ObserveOptions & api.StatesOptions>({ signal: 1 });
export const CALL: Shape = shape<api.CallOptions>(call);
export const READ: Shape = shape<api.ReadOptions>(read);
export const LIST: Shape = shape<api.ListOptions & api.HistoryOptions>({ ...read, limit: 1 });
export const LIST_BY_PREFIX: Shape = { ...LIST, known: [...LIST.known, 'prefix'] };
export const CONNECT: Shape = shape<api.ConnectOptions>(
  {
    ...call,
    logger: 1,
    callTimeoutMs: 1,
    connectTimeoutMs: 1,
    silenceMs: 1,
    probeMs: 1,
    releaseTimeoutMs: 1,
    waitingMax: 1,
    pendingBytesMax: 1,
    keepAlive: 1,
    blockedMaxMs: 1,
    label: 1,
  },
  [GUARD],
);

// Keys

export const GET: Shape = shape<api.GetOptions>({ ...read, ...guards }, KEY_GUARDS);
export const RANGE: Shape = shape<api.RangeOptions>({ ...read, ...guards, limit: 1 }, KEY_GUARDS);
export const WRITE: Shape = shape<api.WriteOptions>({ ...call, ...guards }, WRITE_CONDITIONS);
export const DELETE_RANGE: Shape = {
  ...WRITE,
  refused: [LIMIT, [/^(start|end)$/, 'pass it in the range'], ...WRITE_CONDITIONS],
};
export const PUT: Shape = shape<api.PutOptions>(
  { ...call, ...guards, lease: 1, ttlMs: 1, ifAbsent: 1 },
  [
    [ABSENT, 'did you mean ifAbsent?'],
    [EXPIRY, 'did you mean ttlMs?'],
    LEASE_ID,
    ...WRITE_CONDITIONS,
  ],
);
export const TXN: Shape = shape<api.Txn>({ compare: 1, then: 1, else: 1, ...guards }, [
  [/^success$/, 'did you mean then?'],
  [/^failure$/, 'did you mean else?'],
  ...WRITE_CONDITIONS,
]);
export const COMPARISON: Shape = shape<api.TxnCompare>(
  { key: 1, target: 1, operator: 1, operand: 1 },
  [
    [/^(prefix|(range)?end|not|and|or)$/, 'a comparison tests one key'],
    [/^guard/, 'pass it beside compare'],
    ...NO_CONDITIONS,
  ],
);
export const KEY_OPERATION: Shape = shape({ type: 1, key: 1, ...guards }, WRITE_CONDITIONS);
export const PUT_OPERATION: Shape = shape({ type: 1, key: 1, value: 1, lease: 1, ...guards }, [
  [EXPIRY, 'in a transaction, pass a lease from grantLease()'],
  LEASE_ID,
  ...WRITE_CONDITIONS,
]);
const bounds = { prefix: 1, start: 1, end: 1 } as const;
const END: Advice = [/^(to|stop|until|lte?|rangeend|endkey)$/, 'did you mean end?'];
export const BOUNDS: Shape = shape(bounds, [
  END,
  [/^guard/, 'pass it in the options'],
  ...KEY_GUARDS,
]);
export const DELETED_BOUNDS: Shape = shape({ type: 1, ...bounds, ...guards }, [
  END,
  LIMIT,
  ...WRITE_CONDITIONS,
]);
export const SCOPE: Shape = shape({ key: 1, range: 1, ...bounds }, [END, ...NO_CONDITIONS]);
export const WATCH: Shape = shape<api.WatchProgressOptions>(
  { signal: 1, fromRevision: 1, only: 1, previous: 1, progress: 1, onOpened: 1 },
  [[/^((start)?rev(ision)?)$/, 'did you mean fromRevision?'], ...NO_CONDITIONS],
);
export const CHECKPOINT: Shape = shape<api.CheckpointOptions>(
  { ...call, ...guards, then: 1 },
  WRITE_CONDITIONS,
);

// Leases, elections and locks

const lease = { signal: 1, ttlMs: 1, graceMs: 1, health: 1, healthTimeoutMs: 1 } as const;
const exclusive = {
  ...lease,
  candidate: 1,
  metadata: 1,
  priority: 1,
  onQueued: 1,
  onSuspect: 1,
  calmMs: 1,
  onLease: 1,
} as const;
const candidacy = { ...exclusive, shared: 1 } as const;
const work = { stuckAfterMs: 1, onStuck: 1, exitAfterMs: 1 } as const;
const lock = { ...candidacy, waitMs: 1 } as const;
const RUN_ONLY: Advice = [/^(onstuck|stuckafterms|exitafterms)$/, 'it applies only to run()'];
const LOCK_HINTS: readonly Advice[] = [
  [/^timeout(ms)?$/, 'use waitMs to limit the wait'],
  RUN_ONLY,
];

export const LEASE: Shape = shape<api.LeaseOptions>({ ...call, ...lease, id: 1 });
export const GRANT: Shape = shape<api.GrantOptions>({ ...call, ttlMs: 1, id: 1 });
export const JOIN: Shape = shape<api.EnterOptions>({ ...call, ...lease, id: 1, metadata: 1 });
export const JOIN_WAIT: Shape = { ...JOIN, known: [...JOIN.known, 'waitMs'] };
export const CAMPAIGN: Shape = {
  ...shape<api.CampaignOptions>({ ...call, ...candidacy }),
  hints: [[/^wait(ms)?$/, 'use timeoutMs to limit the wait'], RUN_ONLY],
};
export const RUN: Shape = shape<api.RunOptions>({ ...call, ...candidacy, ...work, reclaim: 1 });
export const ACQUIRE: Shape = { ...shape<api.LockOptions>(lock), hints: LOCK_HINTS };
export const LOCK_RUN: Shape = {
  ...shape<api.LockRunOptions>({ ...lock, ...work }),
  hints: LOCK_HINTS,
};
export const SEMAPHORE: Shape = shape<api.SemaphoreOptions>({ permits: 1 });
export const BARRIER: Shape = shape({ parties: 1 });
export const OBSERVE_MANY: Shape = shape<api.ObserveManyOptions>({ signal: 1, prefix: 1 });

// Recipes

export const SHARDS: Shape = shape<api.ShardOptions>({
  ...call,
  ...lease,
  ...work,
  id: 1,
  count: 1,
});
export const SCHEDULE: Shape = shape<api.ScheduleOptions>(
  {
    ...exclusive,
    ...work,
    reclaim: 1,
    cron: 1,
    timezone: 1,
    missed: 1,
    lateMs: 1,
    retries: 1,
    onError: 1,
  },
  [
    [/^(tz|zone)$/, 'did you mean timezone?'],
    [/^shared$/, 'one worker runs each tick'],
    ...NO_CONDITIONS,
  ],
);

// Administration

const evict = { ...call, reason: 1, expectToken: 1, now: 1 } as const;
const EXPECT_TOKEN: readonly Advice[] = [
  [/token$|^guard|^expect/, 'did you mean expectToken?'],
  ...NO_CONDITIONS,
];

export const PAUSE: Shape = shape<api.InterventionOptions>({ ...call, reason: 1 });
export const EVICT: Shape = shape<api.EvictOptions>(evict, EXPECT_TOKEN);
export const MOVE: Shape = shape<api.MoveOptions>({ ...evict, to: 1 }, EXPECT_TOKEN);
export const CONFIGURE: Shape = shape<api.ElectionOptions>({ ...call, permits: 1, lockDelayMs: 1 });
export const TRANSFER: Shape = shape<api.TransferOptions>({ ...call, to: 1 });
export const REMOVE_MEMBER: Shape = shape({ ...call, force: 1 });
