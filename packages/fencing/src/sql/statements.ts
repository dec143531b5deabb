// Finds the statements in a SQL text that begin or end a transaction.

export type Dialect = 'postgres' | 'mysql' | 'sqlite';

/**
 * `begin`, `commit` and `rollback` are texts with only that statement. `ends` is any other text
 * with transaction control, and `commits` has a statement before which MySQL commits.
 */
export type TransactionControl = 'begin' | 'commit' | 'rollback' | 'ends' | 'commits';

const WORD = /[\w$\u0080-\uffff]+|;/;
const QUOTED = /'[^']*'|"[^"]*"/;
const DOLLAR_QUOTED = /(?<tag>\$(?:[^\W\d][\w\u0080-\uffff]*|[\u0080-\uffff]+)?\$)[^]*?\k<tag>/;

/**
 * Matches a word, a semicolon, text to skip such as a comment, or `opening`, the start of a string
 * with backslash escapes. A pattern for such a string would overflow the stack on large values.
 */
function tokens(opening: RegExp, ...skipped: RegExp[]): RegExp {
  const parts = [`(?<opening>${opening.source})`, ...skipped.map((it) => it.source)];
  return new RegExp(`${parts.join('|')}|(?<word>${WORD.source})`, 'g');
}

const TOKENS: Readonly<Record<Dialect, RegExp>> = {
  postgres: tokens(/[eE]'/, /--[^\r\n]*|\/\*/, QUOTED, DOLLAR_QUOTED),
  // MySQL runs the content of a comment that starts with an exclamation mark.
  mysql: tokens(/['"]/, /(?:--\s|#)[^\n]*|\/\*M?!\d*|\/\*[^]*?\*\//, /`[^`]*`/),
  sqlite: tokens(/(?!)/, /--[^\n]*|\/\*[^]*?\*\//, QUOTED, /`[^`]*`|\[[^\]]*\]/),
};

const BEGIN = /^(BEGIN(?! NOT ATOMIC)|START TRANSACTION)\b/;
const PLAIN_END = /^(COMMIT|END|ROLLBACK|ABORT)( WORK| TRANSACTION)?( AND NO CHAIN)?$/;
const OTHER_END = /^(COMMIT|END|ABORT|ROLLBACK(?!( \w+)? TO\b)|PREPARE TRANSACTION)\b/;
const IMPLICIT_COMMIT = new RegExp(
  '^((CREATE|DROP)(?!( OR REPLACE)? TEMPORARY| PREPARE)|ALTER|RENAME|TRUNCATE|GRANT|REVOKE|LOCK|' +
    'ANALYZE TABLE|OPTIMIZE|REPAIR|FLUSH|XA|SET( SESSION| LOCAL)? AUTOCOMMIT)\\b',
);
/** A definition whose body has semicolons and is closed by END. */
const BLOCK = { sqlite: /^CREATE( \w+)? TRIGGER\b/, other: /^CREATE .* BEGIN ATOMIC\b/ };
const WORDS_TO_CLASSIFY = 6;

/** Returns how the SQL text begins or ends a transaction, or undefined if it does neither. */
export function transactionControlOf(
  sql: string,
  dialect: Dialect,
): TransactionControl | undefined {
  const statements = split(sql, dialect);
  let inBlock = false;
  for (const statement of statements) {
    if (/^END\b/.test(statement) && (inBlock || dialect === 'mysql')) {
      inBlock = false;
      continue;
    }
    inBlock ||= BLOCK[dialect === 'sqlite' ? dialect : 'other'].test(statement);
    const control = classify(statement, dialect);
    if (control !== undefined)
      return statements.length === 1 || control === 'commits' ? control : 'ends';
  }
  return undefined;
}

/** Returns the first words of the text's first statement, in upper case and without comments. */
export function firstWordsOf(sql: string, dialect: Dialect): string {
  return split(sql, dialect)[0] ?? '';
}

function classify(statement: string, dialect: Dialect): TransactionControl | undefined {
  if (BEGIN.test(statement)) return 'begin';
  if (PLAIN_END.test(statement)) return /^(COMMIT|END)/.test(statement) ? 'commit' : 'rollback';
  if (OTHER_END.test(statement)) return 'ends';
  return dialect === 'mysql' && IMPLICIT_COMMIT.test(statement) ? 'commits' : undefined;
}

/** Returns the first words of each statement in upper case, or all words of a CREATE statement. */
function split(sql: string, dialect: Dialect): string[] {
  const pattern = TOKENS[dialect];
  const isSingle = !sql.includes(';');
  let words: string[] = [];
  const statements = [words];
  pattern.lastIndex = 0;
  for (let match = pattern.exec(sql); match !== null; match = pattern.exec(sql)) {
    const { word, opening } = match.groups ?? {};
    if (opening !== undefined) pattern.lastIndex = endOfString(sql, pattern.lastIndex);
    else if (match[0] === '/*') pattern.lastIndex = endOfNestedComment(sql, pattern.lastIndex);
    else if (word === ';') statements.push((words = []));
    else if (word === undefined) continue;
    else if (words.length < WORDS_TO_CLASSIFY || words[0] === 'CREATE') {
      words.push(word.toUpperCase());
    } else if (isSingle) break;
  }
  return statements.filter((it) => it.length > 0).map((it) => it.join(' '));
}

/** Returns the position after a string's closing quote. `from` is that after its opening quote. */
function endOfString(sql: string, from: number): number {
  const quote = sql[from - 1];
  for (let at = from; at < sql.length; at += 1) {
    if (sql[at] === quote && sql[at + 1] !== quote) return at + 1;
    if (sql[at] === quote || sql[at] === '\\') at += 1;
  }
  return sql.length;
}

function endOfNestedComment(sql: string, from: number): number {
  let depth = 1;
  for (const { 0: mark, index } of sql.slice(from).matchAll(/\/\*|\*\//g)) {
    depth += mark === '/*' ? 1 : -1;
    if (depth === 0) return from + index + 2;
  }
  return sql.length;
}
