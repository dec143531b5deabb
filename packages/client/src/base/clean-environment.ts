/** Environment variables. An empty value is treated as unset. */
export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Finds the variable's name. `\s` also matches a byte order mark. If an env file starts with that
 * mark and a comment line, Node.js makes the comment part of the first name.
 */
const NAME = /(?:^|\n)\s*(?:export\s+)?(RAFTD_\w+)\s*$/i;
const FILE = /^RAFTD_(TLS_(CA|CERT|KEY)|\w+_FILE)$/;

/**
 * Removes from the `RAFTD_*` variables what readers of env files leave in them: a byte order mark,
 * spaces or `export` around a name, a carriage return after a value, and quotes around a file name.
 */
export function cleanEnvironment(environment: Environment): Environment {
  const entries = Object.entries(environment).map(([given, value]) => {
    const name = NAME.exec(given)?.[1];
    if (name === undefined) return [given, value];
    // If a variable with the clean name also exists, its value takes precedence.
    const text = (environment[name] ?? value)?.replace(/\r$/, '');
    return [name, FILE.test(name) ? text?.replace(/^\s*(["'])(.+)\1\s*$/, '$2') : text];
  });
  return Object.fromEntries(entries);
}
