import { expect, test } from 'vitest';
import { transactionControlOf } from '../src/sql/statements.js';

test.each([
  ['postgres', 'begin isolation level serializable', 'begin'],
  ['postgres', ' -- a\n START /* b /* c */ d */ TRANSACTION ;', 'begin'],
  ['postgres', 'End Work;;', 'commit'],
  ['postgres', 'ABORT', 'rollback'],
  ['postgres', 'COMMIT AND CHAIN', 'ends'],
  ['postgres', "PREPARE TRANSACTION 'x'", 'ends'],
  ['postgres', "SELECT 'a\\'; COMMIT", 'ends'],
  ['postgres', 'SELECT a$b$; COMMIT; SELECT c$b$', 'ends'],
  ['postgres', 'SELECT $1; SELECT 1, 2, 3, 4, 5, 6, 7; ROLLBACK', 'ends'],
  ['postgres', 'ROLLBACK WORK TO SAVEPOINT s', undefined],
  ['postgres', "SELECT E'a''\\'; COMMIT', \"; COMMIT\", $x$ $$; COMMIT $x$", undefined],
  ['postgres', 'SELECT 1 /* /* */ ; COMMIT */', undefined],
  ['postgres', 'CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT 1; END', undefined],
  ['postgres', 'CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT 1; END; END', 'ends'],
  ['postgres', 'CREATE TRIGGER t AFTER UPDATE OF begin ON a EXECUTE FUNCTION f(); END', 'ends'],
  ['postgres', 'TRUNCATE log', undefined],
  ['mysql', '# a\ncommit', 'commit'],
  ['mysql', '/*M!100000 COMMIT */', 'commit'],
  ['mysql', 'SELECT 1--1; COMMIT', 'ends'],
  ['mysql', 'SELECT 1; DROP TABLE log', 'commits'],
  ['mysql', 'SET @@session.autocommit = 1', 'commits'],
  ['mysql', 'DROP TEMPORARY TABLE scratch', undefined],
  ['mysql', 'SELECT \'a\\\'; COMMIT\', "\\"; COMMIT", `; COMMIT`', undefined],
  ['mysql', 'BEGIN NOT ATOMIC SELECT 1; END', undefined],
  ['sqlite', 'CREATE TRIGGER t AFTER INSERT ON a BEGIN SELECT 1; END', undefined],
  ['sqlite', 'SELECT [; COMMIT]; END TRANSACTION', 'ends'],
] as const)('in %s, %j is %s', (dialect, sql, control) => {
  expect(transactionControlOf(sql, dialect)).toBe(control);
});

test('a text with a 20 MB string is read to its end', () => {
  const value = `'${"ab\\'".repeat(5_000_000)}'`;
  expect(transactionControlOf(`SELECT ${value}; COMMIT`, 'mysql')).toBe('ends');
});
