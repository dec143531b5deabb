import { needsLevel8 } from '../auth/records.js';
import { ETCD_LIMITS_FROM_LEVEL, hasLargePut } from '../etcd/limits.js';
import {
  ACQUIRE_FROM_LEVEL,
  AUTH_FROM_LEVEL,
  GATEWAY_FROM_LEVEL,
  GRACE_FROM_LEVEL,
  INTERVENTIONS_FROM_LEVEL,
  LEASE_INSTANCES_FROM_LEVEL,
  SEMAPHORES_FROM_LEVEL,
  SHARING_FROM_LEVEL,
} from '../settings.js';
import type { State } from '../state/state.js';
import type { ClientCommand } from './commands.js';
import type { Refusal } from './results.js';

type Level<C> = number | ((command: C) => number);

/**
 * The feature level (the version of the state machine's behavior) that each command requires. Every
 * release supports level 0.
 */
const LEVELS: { readonly [C in ClientCommand as C['type']]: Level<C> } = {
  put: 0,
  delete: 0,
  'delete-range': 0,
  txn: 0,
  'lease-grant': ({ graceMs }) => (graceMs === undefined ? 0 : GRACE_FROM_LEVEL),
  'lease-renew': 0,
  'lease-revoke': 0,
  'lease-release': GATEWAY_FROM_LEVEL,
  'etcd-enable': GATEWAY_FROM_LEVEL,
  'etcd-txn': ({ txn }) => (hasLargePut(txn) ? ETCD_LIMITS_FROM_LEVEL : GATEWAY_FROM_LEVEL),
  'etcd-compact': GATEWAY_FROM_LEVEL,
  'etcd-advance': GATEWAY_FROM_LEVEL,
  campaign: ({ shared, priority, permits }) => {
    if (permits !== undefined) return SEMAPHORES_FROM_LEVEL;
    return shared || priority > 0 ? SHARING_FROM_LEVEL : 0;
  },
  withdraw: 0,
  acquire: ({ permits }) => (permits === undefined ? ACQUIRE_FROM_LEVEL : SEMAPHORES_FROM_LEVEL),
  release: ACQUIRE_FROM_LEVEL,
  reclaim: SHARING_FROM_LEVEL,
  'fence-advance': 0,
  'election-evict': INTERVENTIONS_FROM_LEVEL,
  'election-transfer': INTERVENTIONS_FROM_LEVEL,
  'election-pause': INTERVENTIONS_FROM_LEVEL,
  'election-resume': INTERVENTIONS_FROM_LEVEL,
  'election-configure': SHARING_FROM_LEVEL,
  'semaphore-configure': SEMAPHORES_FROM_LEVEL,
  'election-bind': SHARING_FROM_LEVEL,
  'auth-change': (change) => (needsLevel8(change) ? ETCD_LIMITS_FROM_LEVEL : AUTH_FROM_LEVEL),
  'session-touch': 0,
  'session-close': 0,
};

/**
 * Rejects a command that needs a higher feature level (version of the state machine's behavior)
 * than the cluster has enabled, because an older member could not apply it and would exit.
 */
export function levelRefusal(state: State, command: ClientCommand): Refusal | undefined {
  const { featureLevel: level } = state;
  const rule = LEVELS[command.type] as Level<ClientCommand>;
  const own = typeof rule === 'number' ? rule : rule(command);
  const required = Math.max(own, command.instances === undefined ? 0 : LEASE_INSTANCES_FROM_LEVEL);
  return level >= required ? undefined : { code: 'FEATURE_UNAVAILABLE', required, level };
}
