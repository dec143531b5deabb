// The triggers that refuse writes which did not pass a check.
//
// A check inserts its token into raftd_fence, where a trigger notes it in session variables. The
// triggers of a protected table accept a row only if both of these hold:
// - The noted token is the stored one, read under a shared lock. This alone keeps tokens in order.
// - The transaction is the one that noted it, because session variables outlive a transaction.

import { digest, hexDigits, quoteName } from './records.js';

/** The locks and users of one table, in hexadecimal as its triggers have them. */
export interface Rule {
  readonly locks: readonly string[];
  /** Undefined for all users. */
  readonly users: readonly string[] | undefined;
}

export const FENCE_TRIGGER = 'raftd_fence';
export const IS_TABLE_TRIGGER = "LEFT(trigger_name, 12) = 'raftd_fence_'";
export const EVENTS = ['INSERT', 'UPDATE', 'DELETE'] as const;

/**
 * Sets `transaction_id`. Only MariaDB runs the first comment, and only MySQL the second. MariaDB
 * has no current id, but counts the statements that begin and end transactions. In MySQL the id
 * stays NULL if the performance schema is off, or if the trigger's definer cannot read it.
 * The thread is in a variable, or MySQL would keep the function's first value for all sessions.
 */
const READ_TRANSACTION_ID = `BEGIN
      DECLARE own_thread BIGINT UNSIGNED;
      DECLARE CONTINUE HANDLER FOR 1142, 1683 BEGIN END;
      /*M! SELECT IF(@@in_transaction, SUM(variable_value), RAND()) INTO transaction_id
        FROM information_schema.session_status
        WHERE variable_name IN ('COM_BEGIN', 'COM_COMMIT', 'COM_ROLLBACK') */
      /*!80016 SET own_thread = PS_CURRENT_THREAD_ID() */;
      IF own_thread IS NOT NULL THEN
        /*M! DO 0 */ /*!80016 SELECT MAX(event_id) INTO transaction_id
          FROM performance_schema.events_transactions_current WHERE thread_id = own_thread */;
      END IF;
    END;`;

/** In a trigger, CURRENT_USER() is the definer. USER() ends with the client's host. */
const USER = `HEX(LEFT(USER(), CHAR_LENGTH(USER()) - LOCATE('@', REVERSE(USER()))))`;

/**
 * `@raftd_checked` has 80 characters per lock, the latest first: its id and its token.
 *
 * The trigger also lists a lock's protected tables for the guard, because MySQL hides triggers from
 * a user without the TRIGGER privilege. Each entry ends with whether it applies to this user. In
 * MySQL that read fixes the transaction's snapshot, which `@raftd_listed_in` notes.
 */
export const CREATE_FENCE_TRIGGER: string = `CREATE TRIGGER ${FENCE_TRIGGER}
BEFORE INSERT ON raftd_fence FOR EACH ROW
BEGIN
  DECLARE transaction_id DOUBLE;
  DECLARE earlier BLOB;
  IF NEW.token > 0 THEN
    ${READ_TRANSACTION_ID}
    SET earlier = IF(@raftd_transaction <=> transaction_id, COALESCE(@raftd_checked, ''), '');
    SET @raftd_transaction = transaction_id, @raftd_checked = CONCAT(HEX(NEW.id),
      LPAD(NEW.token, 16, '0'), LEFT(INSERT(earlier, LOCATE(HEX(NEW.id), earlier), 80, ''), 64000));
  ELSEIF @raftd_tables = '' THEN
    /*!80016 SET @raftd_listed_in = @raftd_transaction */ /*M! DO 0 */;
    SELECT COALESCE(CAST(JSON_ARRAYAGG(entry) AS CHAR), '[]') INTO @raftd_tables FROM (
      SELECT CONCAT(MIN(HEX(event_object_table)), '/', MAX(NOT LOCATE('users=', action_statement)
        OR LOCATE(CONCAT(',', ${USER}, ','), CAST(action_statement AS BINARY)) > 0)) AS entry
      FROM information_schema.triggers
      WHERE trigger_schema = DATABASE() AND ${IS_TABLE_TRIGGER}
        AND LOCATE(HEX(REVERSE(NEW.id)), CAST(action_statement AS BINARY))
      GROUP BY HEX(event_object_table) HAVING COUNT(DISTINCT event_manipulation) = 3) AS protected;
  END IF;
END`;

/** A trigger keeps the SQL mode of its creation, and some modes change the meaning of its text. */
export const SET_SQL_MODE = "SET @raftd_sql_mode = @@sql_mode, sql_mode = 'STRICT_ALL_TABLES'";
export const RESTORE_SQL_MODE = 'SET sql_mode = @raftd_sql_mode';

export function ruleOf(locks: readonly string[], users: readonly string[] | undefined): Rule {
  const account = users?.find((name) => /@(.*%.*|localhost|[\d.:]+|['"`].*)$/.test(name));
  if (account !== undefined) throw new TypeError(`name the user ${account} without its host`);
  return { locks: locks.map((lock) => hexDigits(digest(lock))), users: users?.map(hexDigits) };
}

export function parseRule(body: string): Rule {
  const list = (name: string): string[] | undefined =>
    new RegExp(`'${name}=,([0-9A-F,]+),'`).exec(body)?.[1]?.split(',');
  return { locks: list('locks') ?? [], users: list('users') };
}

/** Trigger names are unique in a database, and too short to contain the table's. */
export function triggerNames(seed: string): string[] {
  const hash = digest(seed).toString('hex').slice(0, 16);
  return EVENTS.map((event) => `raftd_fence_${hash}_${event.toLowerCase()}`);
}

export function createTriggers(table: string, names: readonly string[], rule: Rule): string[] {
  // A replica that applies a statement has no user, and has not seen the check.
  const applies =
    rule.users === undefined
      ? "USER() <> ''"
      : `LOCATE(CONCAT(',', ${USER}, ','), _binary 'users=,${rule.users},')`;
  // Reading the transaction's id is slow, so it is done once for the rows of a statement.
  const body = `BEGIN
  DECLARE transaction_id DOUBLE;
  DECLARE checked BLOB DEFAULT @raftd_checked;
  DECLARE accepted INT DEFAULT 0;
  IF ${applies} THEN
    IF NOT @raftd_statement <=> @@timestamp THEN
      ${READ_TRANSACTION_ID}
      IF @raftd_transaction <=> transaction_id THEN SET @raftd_statement = @@timestamp;
      ELSE SET checked = '';
      END IF;
    END IF;
    WHILE accepted = 0 AND checked <> '' DO
      IF LOCATE(LEFT(checked, 64), _binary 'locks=,${rule.locks},') THEN
        SELECT COUNT(*) INTO accepted FROM raftd_fence WHERE id = UNHEX(LEFT(checked, 64))
          AND token = CAST(SUBSTRING(checked, 65, 16) AS SIGNED) LOCK IN SHARE MODE;
      END IF;
      SET checked = SUBSTRING(checked, 81);
    END WHILE;
    IF accepted = 0 THEN
      SIGNAL SQLSTATE 'RF003' SET MESSAGE_TEXT =
        'TOKEN_REQUIRED: this table needs a current fencing token, checked in the same transaction';
    END IF;
  END IF;
END`;
  return EVENTS.map(
    (event, at) =>
      `CREATE TRIGGER ${names[at]} BEFORE ${event} ON ${quoteName(table)} FOR EACH ROW\n${body}`,
  );
}
