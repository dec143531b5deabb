// The stored procedures that other languages and administrators call.

import { MAX_NAME_LENGTH, MAX_TOKEN } from '../grant.js';
import { CLAIMS_COUNTERS } from './cluster.js';
import { allCounterIdsFrom, claimCounters, countTransaction } from './counters.js';
import { lockExclusive, MARK_OWN_ROWS, refusalMark } from './fence-table.js';
import { FENCE_TRIGGER, OVERRIDE, READ_TRANSACTION_ID, type Server } from './triggers.js';

export interface Routine {
  readonly name: string;
  /** The text between the name and the body. */
  readonly head: string;
  readonly body: string;
  /** The SHA-256 hash of the body of 1.0.0, which does the same on a server outside a cluster. */
  readonly singleServerHash?: string;
  /** The SHA-256 hash of the body of 1.1.0, which does the same on any server, but more slowly. */
  readonly slowerHash?: string;
}

/** Conditions that show a cluster. A server without that kind of cluster lacks the variable. */
const IN_CLUSTER: Readonly<Record<Server, readonly string[]>> = {
  mariadb: ['@@wsrep_on'],
  mysql: ['@@wsrep_on', 'LENGTH(@@group_replication_group_name) > 0'],
};

/**
 * Sets `must_claim` if the condition holds. It is prepared, because a procedure cannot name an
 * unknown variable (1193), and a table of variables costs more than the rest of the procedure. If
 * the server allows no more prepared statements (1461), it claims, which is safe on any server.
 */
function claimIf(condition: string): string {
  return `BEGIN
      DECLARE EXIT HANDLER FOR 1193 BEGIN END;
      DECLARE EXIT HANDLER FOR 1461 SET must_claim = 1;
      PREPARE raftd_in_cluster FROM 'SET @raftd_in_cluster = ${condition}';
      EXECUTE raftd_in_cluster;
      DEALLOCATE PREPARE raftd_in_cluster;
      IF @raftd_in_cluster THEN SET must_claim = 1; END IF;
    END;`;
}

/**
 * The procedure with which programs in other languages check a token. It takes the same locks as
 * the guard, but never ends the transaction of an older holder.
 */
export function checkRoutine(server: Server): Routine {
  const counters = allCounterIdsFrom('lock_id');
  return {
    name: 'raftd_fence_check',
    singleServerHash: '566c8d60fc3363ca021d285ad676fff3ad27a4eb2a1c0ced8aba6c9ff648ccdf',
    slowerHash: 'e2d20c55ea0978c04d4043297a6e7ab0ff2b295ba672e95a117dbc7912dd6184',
    head: `(
  given_lock TEXT CHARACTER SET utf8mb4, given_token BIGINT, given_holder TEXT CHARACTER SET utf8mb4
) SQL SECURITY INVOKER COMMENT '${CLAIMS_COUNTERS}'`,
    body: `BEGIN
  DECLARE lock_id BINARY(32) DEFAULT UNHEX(SHA2(given_lock, 256));
  DECLARE stored_token BIGINT;
  DECLARE stored_holder BLOB;
  DECLARE must_claim INT DEFAULT 0;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN
    ROLLBACK;
    START TRANSACTION READ ONLY;
    IF stored_token > given_token THEN
      DO RELEASE_LOCK(${refusalMark('lock_id', 'stored_token')});
    END IF;
    RESIGNAL;
  END;
  IF COALESCE(given_token, 0) = 0 THEN
    SIGNAL SQLSTATE 'RF003' SET MESSAGE_TEXT = 'TOKEN_REQUIRED: a fencing token is required';
  ELSEIF (given_token BETWEEN 1 AND ${MAX_TOKEN}
      AND CHAR_LENGTH(given_lock) BETWEEN 1 AND ${MAX_NAME_LENGTH}
      AND CHAR_LENGTH(given_holder) BETWEEN 1 AND ${MAX_NAME_LENGTH}) IS NOT TRUE THEN
    SIGNAL SQLSTATE 'RF004' SET MESSAGE_TEXT =
      'INVALID_GRANT: tokens are 1 to 2^53 - 1, and names have 1 to ${MAX_NAME_LENGTH} characters';
  END IF;
  ${lockExclusive({ id: 'lock_id', lock: 'given_lock', token: 'given_token' })};
  SELECT token, holder INTO stored_token, stored_holder FROM raftd_fence
    WHERE id = lock_id FOR UPDATE;
  IF stored_token > given_token THEN
    SIGNAL SQLSTATE 'RF001' SET MESSAGE_TEXT = 'FENCED: the lock already has a higher token';
  ELSEIF stored_holder = '' THEN
    UPDATE raftd_fence SET holder = given_holder WHERE id = lock_id;
    ${IN_CLUSTER[server].map(claimIf).join('\n    ')}
  ELSEIF stored_holder <> CAST(given_holder AS BINARY) THEN
    SIGNAL SQLSTATE 'RF002' SET MESSAGE_TEXT = 'TOKEN_CONFLICT: the token has another holder';
  END IF;
  ${MARK_OWN_ROWS};
  IF must_claim THEN
    ${claimCounters(counters, 'given_token')};
  ELSE
    ${countTransaction(counters.slice(0, 1))};
  END IF;
END`,
  };
}

/**
 * Lets the rest of the transaction write to protected tables. It locks no token.
 *
 * Only a user with the TRIGGER privilege sees a trigger's body. Without protected tables there may
 * be no trigger, and the call does nothing. The first read begins a transaction if autocommit is
 * off, and a savepoint outlives its statement only in a transaction.
 */
export function overrideRoutine(server: Server): Routine {
  const fail = (message: string): string =>
    `SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =\n      'raftd_fence_override needs ${message}';`;
  return {
    name: 'raftd_fence_override',
    head: '() SQL SECURITY INVOKER',
    body: `BEGIN
  DECLARE transaction_id DOUBLE;
  DECLARE matches INT;
  DECLARE EXIT HANDLER FOR 1305
    ${fail('an open transaction')}
  SELECT COUNT(*) INTO matches FROM raftd_fence WHERE id = UNHEX(REPEAT('00', 32));
  SAVEPOINT raftd_fence_override;
  RELEASE SAVEPOINT raftd_fence_override;
  SELECT COUNT(*) INTO matches FROM information_schema.triggers WHERE trigger_schema = DATABASE()
    AND event_object_table = 'raftd_fence' AND trigger_name = '${FENCE_TRIGGER}'
    AND action_statement <> '';
  IF matches > 0 THEN
    ${READ_TRANSACTION_ID[server]}
    IF transaction_id IS NULL THEN
      ${fail('the performance schema, and SELECT on it')}
    END IF;
    SET @raftd_transaction = transaction_id, @raftd_checked = RPAD('${OVERRIDE}', 80, '.');
  ELSE
    SELECT COUNT(*) INTO matches FROM raftd_fence WHERE lock_name = '' AND LOCATE('/', holder);
    IF matches > 0 THEN
      ${fail('the TRIGGER privilege on table raftd_fence')}
    END IF;
  END IF;
END`,
  };
}

export function definitionOf({ name, head, body }: Routine): string {
  return `${name}${head}\n${body}`;
}
