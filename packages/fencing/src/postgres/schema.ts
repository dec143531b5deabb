import { MAX_NAME_LENGTH, MAX_TOKEN } from '../grant.js';

/** Creates the fence table and its functions. It is one statement and is safe to run again. */
export const SCHEMA_SQL: string = `-- raftd fencing for PostgreSQL 14 or later. Safe to run again.
DO $install$ BEGIN
-- IF NOT EXISTS alone fails when two sessions install at the same time.
PERFORM pg_advisory_xact_lock(hashtextextended('raftd_fence', 0));

-- The highest token of each lock. Never delete a row.
CREATE TABLE IF NOT EXISTS raftd_fence (
  id bytea PRIMARY KEY, -- SHA-256 of the name, which can be too long for an index
  lock text NOT NULL,
  token bigint NOT NULL,
  holder text NOT NULL
);

-- Call this first in each transaction. Returns true if it raised the stored token.
-- SQLSTATE: RF001 FENCED, RF002 TOKEN_CONFLICT, RF003 TOKEN_REQUIRED, RF004 INVALID_GRANT.
CREATE OR REPLACE FUNCTION raftd_fence_check(
  lock_name text, grant_token bigint, grant_holder text, idle_timeout_ms integer DEFAULT 10000
) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  lock_id bytea := sha256(convert_to(lock_name, 'UTF8'));
  queue_id bigint := hashtextextended(lock_name, 'raftd_fence'::regclass::oid::bigint);
  stored raftd_fence;
  raised boolean := false;
  ignored text; -- An assignment is faster than PERFORM.
BEGIN
  IF coalesce(grant_token, 0) = 0 THEN
    RAISE 'TOKEN_REQUIRED: a fencing token is required' USING ERRCODE = 'RF003';
  END IF;
  IF (grant_token BETWEEN 1 AND ${MAX_TOKEN}
      AND length(lock_name) BETWEEN 1 AND ${MAX_NAME_LENGTH}
      AND length(grant_holder) BETWEEN 1 AND ${MAX_NAME_LENGTH}) IS NOT TRUE THEN
    RAISE 'INVALID_GRANT: the token must be 1 to 2^53 - 1, lock and holder 1 to % characters',
      ${MAX_NAME_LENGTH} USING ERRCODE = 'RF004';
  END IF;

  -- The row lock is the fence, and one holder's transactions share it. Shared row locks can
  -- starve a waiting update, so the advisory lock makes them queue behind a new leader.
  SELECT pg_advisory_xact_lock_shared(queue_id) INTO ignored FROM raftd_fence
    WHERE id = lock_id AND token = grant_token AND holder = grant_holder FOR SHARE;
  IF NOT FOUND THEN
    SELECT * INTO stored FROM raftd_fence WHERE id = lock_id;
    IF NOT FOUND OR stored.token < grant_token
        OR (stored.token = grant_token AND stored.holder = grant_holder) THEN
      PERFORM pg_advisory_xact_lock(queue_id);
      INSERT INTO raftd_fence VALUES (lock_id, lock_name, grant_token, grant_holder)
        ON CONFLICT (id) DO UPDATE SET token = grant_token, holder = grant_holder
        WHERE raftd_fence.token < grant_token;
      raised := FOUND;
      SELECT * INTO STRICT stored FROM raftd_fence WHERE id = lock_id;
    END IF;
    IF stored.token > grant_token THEN
      RAISE 'FENCED: token % is below % for lock %', grant_token, stored.token, lock_name
        USING ERRCODE = 'RF001', DETAIL = json_build_array(stored.token::text, stored.holder);
    ELSIF stored.holder <> grant_holder THEN
      RAISE 'TOKEN_CONFLICT: token % is held by % for lock %', grant_token, stored.holder, lock_name
        USING ERRCODE = 'RF002', DETAIL = json_build_array(stored.token::text, stored.holder);
    END IF;
  END IF;

  -- A leader that pauses inside its transaction must not block its successor forever.
  IF idle_timeout_ms > 0 THEN
    ignored := set_config('idle_in_transaction_session_timeout', idle_timeout_ms::text, true);
  END IF;
  ignored := set_config('raftd.checked_locks',
    concat(current_setting('raftd.checked_locks', true), ' ', encode(lock_id, 'hex')), true);
  RETURN raised;
END $$;

CREATE OR REPLACE FUNCTION raftd_fence_trigger() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF strpos(coalesce(current_setting('raftd.checked_locks', true), ''),
      encode(sha256(convert_to(TG_ARGV[0], 'UTF8')), 'hex')) = 0 THEN
    RAISE 'TOKEN_REQUIRED: writes to % need a fencing token for lock %', TG_TABLE_NAME, TG_ARGV[0]
      USING ERRCODE = 'RF003', HINT = 'Call raftd_fence_check first, in the same transaction.';
  END IF;
  RETURN NULL;
END $$;

-- Optional: refuse writes to a table unless the transaction passed the check for this lock.
CREATE OR REPLACE FUNCTION raftd_fence_protect(target regclass, lock_name text)
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('CREATE OR REPLACE TRIGGER raftd_fence
    BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %s
    FOR EACH STATEMENT EXECUTE FUNCTION raftd_fence_trigger(%L)', target, lock_name);
END $$;
END $install$;`;
