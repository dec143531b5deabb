/** A query for the table `target` and all of its partitions and child tables. */
const FAMILY = `WITH RECURSIVE family AS (
      SELECT target::oid AS id UNION SELECT inhrelid FROM pg_inherits, family WHERE inhparent = id
    ) SELECT id FROM family`;

/** The users in the WHEN clause of a row of `pg_trigger`, or NULL if it applies to all. */
export const USERS_OF_TRIGGER = `CASE WHEN tgqual IS NOT NULL THEN replace(substring(
        pg_get_triggerdef(pg_trigger.oid) FROM '&& ''(([^'']|'''')*)''::name'),
        '''''', '''')::name[] END`;

/** The name of a row of `pg_class`, which does not depend on `search_path`. */
export const FULL_NAME = "relnamespace::regnamespace::text || '.' || quote_ident(relname)";

/** The id of the row that lists a lock's protected tables. No UTF-8 name starts with this byte. */
export const recordId = (lock: string): string =>
  `sha256(decode('ff', 'hex') || convert_to(${lock}, 'UTF8'))`;

/** A query for the fence triggers that were created on `relation`, with their locks and users. */
const triggersOf = (relation: string): string =>
  `SELECT tgname, tgrelid, tgfoid, tgtype & 1 = 1 AS per_row, tgenabled IN ('O', 'A') AS enabled,
        ${USERS_OF_TRIGGER} AS users, ARRAY(
        SELECT convert_from(decode(hex[1], 'hex'), getdatabaseencoding())
        FROM regexp_matches(encode(tgargs, 'hex'), '((?:[^0].|0[^0])*)00', 'g') AS hex) AS locks
      FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid
      WHERE tgrelid IN (${relation}) AND proname = 'raftd_fence_trigger' AND tgparentid = 0`;

/** The part of the schema that refuses writes that did not pass a check. */
export const PROTECT_SQL: string = `-- The arguments are the locks whose holders may write.
CREATE OR REPLACE FUNCTION raftd_fence_trigger()
RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  checked text := current_setting('raftd.checked_locks', true);
  -- The hash includes the fence table, so that a check against another one does not count.
  fence bigint := 'raftd_fence'::regclass::oid::bigint;
  lock_name text;
BEGIN
  FOREACH lock_name IN ARRAY TG_ARGV LOOP
    IF strpos(checked, concat('(', hashtextextended(lock_name, fence), ')')) > 0 THEN
      RETURN NULL;
    END IF;
  END LOOP;
  -- A transaction that passed version 1 of the check has only the advisory lock.
  IF checked <> '' AND EXISTS (SELECT FROM pg_locks, unnest(TG_ARGV) AS name
      WHERE locktype = 'advisory' AND pid = pg_backend_pid() AND objsubid = 1
        AND (classid::bigint << 32 | objid::bigint) = hashtextextended(name, fence)) THEN
    RETURN NULL;
  END IF;
  RAISE 'TOKEN_REQUIRED: writes to % need a fencing token for lock %, checked in schema %',
    TG_TABLE_NAME, array_to_string(TG_ARGV, ' or '), quote_ident(current_schema())
    USING ERRCODE = 'RF003', HINT = 'Call raftd_fence_check first, in the same transaction.';
END $$;

-- Records that a lock protects a table, so that guards notice if the triggers are dropped. Without
-- a lock, removes the table from all records. A table's owner needs no privilege on raftd_fence.
CREATE OR REPLACE FUNCTION raftd_fence_record(target regclass, lock_name text)
RETURNS void LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  full_name text := (SELECT ${FULL_NAME} FROM pg_class WHERE oid = target);
  entry jsonb := jsonb_build_array(full_name);
BEGIN
  IF lock_name IS NULL THEN
    UPDATE raftd_fence SET holder = holder::jsonb - full_name
      WHERE CASE WHEN lock = '' THEN holder::jsonb @> entry END;
  ELSIF NOT EXISTS (SELECT FROM raftd_fence WHERE id = ${recordId('lock_name')}
      AND CASE WHEN lock = '' THEN holder::jsonb @> entry END) THEN
    INSERT INTO raftd_fence VALUES (${recordId('lock_name')}, '', 0, entry)
      ON CONFLICT (id) DO UPDATE SET holder = (raftd_fence.holder::jsonb - full_name) || entry;
  END IF;
END $$;

-- Refuses writes to a table by these users, or by all if NULL, unless the transaction passed the
-- check for this lock or for another lock that protects the table. Further calls only add.
CREATE OR REPLACE FUNCTION raftd_fence_protect_users(target regclass, lock_name text, users name[])
RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  wanted record;
  existing record;
  unknown name := (SELECT min(name) FROM unnest(users) AS name
    WHERE name NOT IN (SELECT rolname FROM pg_roles));
BEGIN
  IF unknown IS NOT NULL THEN
    RAISE 'role "%" does not exist', unknown USING ERRCODE = 'undefined_object';
  ELSIF users = '{}' OR coalesce(lock_name, '') = '' OR target = 'raftd_fence'::regclass THEN
    RAISE 'protect needs a lock, at least one user or NULL, and a table other than raftd_fence';
  END IF;
  FOR wanted IN
    SELECT oid, per_row, relkind = 'p' OR relispartition AS partitioned,
      NOT relispartition AND EXISTS (SELECT FROM pg_inherits WHERE inhrelid = oid) AS inherits
    FROM pg_class, unnest(ARRAY[false, true]) AS per_row
    WHERE oid IN (${FAMILY}) AND (oid = target OR relkind <> 'f')
    ORDER BY oid <> target, oid, per_row
  LOOP
    -- Look before locking, because the lock waits for every open write.
    FOR locked IN 0..1 LOOP
      SELECT * INTO existing FROM (${triggersOf('wanted.oid')}) AS triggers
        WHERE per_row = wanted.per_row;
      IF existing.tgfoid <> 'raftd_fence_trigger'::regproc THEN
        RAISE 'table % is protected by %, the fence of another schema', target,
          existing.tgfoid::regproc USING HINT = 'Give all writers the same schema option.';
      END IF;
      IF existing.tgname IS NOT NULL AND existing.users IS NULL AND users IS NOT NULL THEN
        RAISE 'table % is protected for all users: call unprotect before you name some', target;
      END IF;
      EXIT WHEN lock_name = ANY (existing.locks) AND existing.enabled
        AND (existing.users IS NULL OR existing.users @> users);
      -- A statement trigger misses writes through a parent table, and to later partitions.
      EXIT WHEN wanted.per_row AND existing.tgname IS NULL
        AND NOT (wanted.inherits OR wanted.partitioned AND wanted.oid = target);
      IF locked = 0 THEN
        EXECUTE format('LOCK TABLE %s IN SHARE ROW EXCLUSIVE MODE', target);
        CONTINUE;
      END IF;
      EXECUTE format('CREATE OR REPLACE TRIGGER %I %s ON %s FOR EACH %s %s
        EXECUTE FUNCTION raftd_fence_trigger(%s)',
        coalesce(existing.tgname,
          'raftd_fence' || CASE WHEN wanted.per_row THEN '_' || wanted.oid ELSE '' END),
        CASE WHEN wanted.per_row THEN 'AFTER' ELSE 'BEFORE TRUNCATE OR' END
          || ' INSERT OR UPDATE OR DELETE',
        wanted.oid::regclass,
        CASE WHEN wanted.per_row THEN 'ROW' ELSE 'STATEMENT' END,
        -- The server evaluates this clause itself, so other users need no access to the fence.
        CASE WHEN users IS NOT NULL THEN format('WHEN (ARRAY[session_user, current_user] && %L)',
          ARRAY(SELECT DISTINCT unnest(existing.users || users))) END,
        (SELECT string_agg(quote_literal(name), ', ')
          FROM unnest(array_remove(existing.locks, lock_name) || lock_name) AS name));
    END LOOP;
  END LOOP;
  PERFORM raftd_fence_record(target, lock_name);
END $$;

CREATE OR REPLACE FUNCTION raftd_fence_protect(target regclass, lock_name text)
RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  PERFORM raftd_fence_protect_users(target, lock_name, NULL);
END $$;

-- Removes the protection of all locks from a table.
CREATE OR REPLACE FUNCTION raftd_fence_unprotect(target regclass)
RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  existing record;
BEGIN
  FOR existing IN ${triggersOf(FAMILY)}
  LOOP
    EXECUTE format('DROP TRIGGER %I ON %s', existing.tgname, existing.tgrelid::regclass);
  END LOOP;
  PERFORM raftd_fence_record(id, NULL) FROM (${FAMILY}) AS family;
END $$;

-- Record the triggers that version 2 added, or whose records were dropped.
PERFORM raftd_fence_record(tgrelid, name)
  FROM (${triggersOf('SELECT oid FROM pg_class WHERE NOT relispartition')}) AS triggers,
    unnest(locks) AS name
  WHERE tgfoid = 'raftd_fence_trigger'::regproc;`;
