/** A command of `raftctl job` for a POSIX shell. `rest` are flags or ticks, and not quoted. */
export function jobCommand(action: string, name: string, ...rest: readonly string[]): string {
  const quoted = /^[\w./:@-]+$/.test(name) ? name : `'${name.replaceAll("'", `'\\''`)}'`;
  const isFlag = (word: string): boolean => word.startsWith('--');
  const words = name.startsWith('-')
    ? [...rest.filter(isFlag), '--', quoted, ...rest.filter((word) => !isFlag(word))]
    : [quoted, ...rest];
  return ['raftctl job', action, ...words].join(' ');
}
