// The hooks and type parsers with which applications change results.

import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { A, B } from './guard.js';
import { openPool } from './libraries.mjs';
import { CHARGES, describeLibraries, open, prepareCharges } from './library-setup.js';
import type { SqlAdapter } from './sql-adapter.js';
import { outcome } from './store-contract.js';

const same = (it) => it;
const wrap = (text: string) => ({ tag: 'text', text });

function parse(text: string) {
  try {
    return JSON.parse(text);
  } catch {
    return text.trim() || null;
  }
}

/** Changes each text in a result, and renames its columns. */
function deep(change, result) {
  if (typeof result === 'string') return change(result);
  if (Array.isArray(result)) return result.map((it) => deep(change, it));
  if (typeof result !== 'object' || result === null || Buffer.isBuffer(result)) return result;
  if ('rows' in result) return Object.assign(result, { rows: deep(change, result.rows) });
  const columns = Object.entries(result).map(([name, it]) => [`_${name}`, deep(change, it)]);
  return Object.fromEntries(columns);
}

/** The hooks call `onText` for each text in the driver, and `onResult` in the library. */
function createHooks() {
  const current = { onText: same, onResult: same };
  const onText = (it) => (typeof it === 'string' ? current.onText(it) : it);
  const { TEXT } = pg.types.builtins;
  const parser = pg.types.getTypeParser(TEXT);
  pg.types.setTypeParser(TEXT, onText);
  onTestFinished(() => pg.types.setTypeParser(TEXT, parser));
  return {
    onText,
    onResult: (it) => current.onResult(it),
    typeCast: (_field, next) => onText(next()),
    async during(changes, work: () => Promise<unknown>) {
      Object.assign(current, changes);
      return await work().finally(() => Object.assign(current, { onText: same, onResult: same }));
    },
  };
}

export function testResultHooks(sql: SqlAdapter) {
  /** Names that a parser would change. */
  const [older, newer] = [A, B].map((it) => ({ ...it, lock: '12', holder: '["a"] ' }));
  const REFUSAL = { code: 'FENCED', current: newer.token, currentHolder: newer.holder };

  async function protect(fence) {
    await fence.protect('charges', older.lock);
    await fence.protect('log', { prefix: 'log/' });
  }

  test.each([
    ['parses text', parse],
    ['returns bytes', Buffer.from],
    ['wraps text', wrap],
  ])('a driver that %s does not mislead the guard', async (_, onText) => {
    await prepareCharges(sql);
    const hooks = createHooks();
    const core = await openPool(sql.dialect, sql.url(), hooks);
    const pool = core.promise?.() ?? core;
    const db = await (pool.getConnection ?? pool.connect).call(pool);
    onTestFinished(() => (db.release(), pool.end()));
    const fence = sql.fence({}, pool);
    const check = async (grant, connection) => {
      await db.query('BEGIN');
      await fence.check(grant, connection).finally(() => db.query('COMMIT'));
    };
    await hooks.during({ onText }, async () => {
      if (sql.dialect === 'postgres' && onText === wrap) {
        for (const call of [() => fence.raise(newer), () => check(newer, db)])
          expect(await outcome(call())).toBe('UNSAFE_STORE');
        return;
      }
      await protect(fence);
      await fence.write(older, (it) => it.query('INSERT INTO charges VALUES (1, 1)'));
      // mysql2 also has a callback API.
      for (const connection of sql.dialect === 'mysql' ? [db, db.connection] : [db]) {
        await check(newer, connection);
        await expect(check(older, connection)).rejects.toMatchObject(REFUSAL);
      }
      expect(await fence.maximum(older.lock)).toEqual({ token: newer.token, holder: newer.holder });
    });
  });

  describeLibraries(sql, (name) => {
    async function start() {
      const hooks = createHooks();
      const library = await open(sql, name, { hooks });
      const fence = sql.fence();
      await protect(sql.fence());
      await fence.install();
      // The hooks apply only to the check, because they could break the library's own statements.
      const charge = (changes, grant, customer: number) => {
        const check = (...args) => hooks.during(changes, () => fence.check(...args));
        return library.charge({ check }, grant, customer, 1);
      };
      return charge;
    }

    test('its hooks may parse text and rename columns', async () => {
      const charge = await start();
      const changes = { onText: parse, onResult: (it) => deep(parse, it) };
      await charge(changes, newer, 1);
      await expect(charge(changes, older, 2)).rejects.toMatchObject(REFUSAL);
      expect(await sql.values(CHARGES)).toEqual(['1 1']);
    });

    test('its hooks are bypassed or refused if they replace text or drop rows', async () => {
      const charge = await start();
      await charge({}, newer, 1);
      for (const [hook, changeWith] of [
        ['onText', (note) => (it) => note(wrap(it))],
        ['onResult', (note) => (it) => deep((text) => note(wrap(text)), it)],
        ['onResult', (note) => () => note([])],
      ]) {
        const changed = [];
        const changes = { [hook]: changeWith((it) => (changed.push(it), it)) };
        const result = await outcome(charge(changes, newer, 2));
        expect(result, hook).toBe(changed.length > 0 ? 'UNSAFE_STORE' : 'ok');
        if (name.startsWith(hook === 'onText' ? 'postgres.js' : 'Kysely'))
          expect(result).toBe('ok');
        expect(await outcome(charge(changes, older, 3))).toMatch(/^(FENCED|UNSAFE_STORE)$/);
      }
      expect(await sql.values(CHARGES)).not.toContain('3 1');
    });
  });
}
