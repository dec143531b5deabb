/**
 * Builds a `raftctl job` command line for a POSIX shell. `rest` holds flags or ticks, which are
 * added without quoting.
 */
export function jobCommand(action: string, name: string, ...rest: readonly string[]): string {
  return commandLine(`job ${action}`, name, ...rest);
}

export function shellWord(text: string): string {
  return /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/**
 * Like `jobCommand`, for any command of `raftctl` that takes a name. `name` is the cluster's. One
 * with a slash can be in a namespace, so the command then says that it is the full name.
 */
export function commandLine(command: string, name: string, ...rest: readonly string[]): string {
  const quoted = shellWord(name);
  const isFlag = (word: string): boolean => word.startsWith('--');
  const words = name.startsWith('-')
    ? [...rest.filter(isFlag), '--', quoted, ...rest.filter((word) => !isFlag(word))]
    : [quoted, ...rest];
  return [name.includes('/') ? 'raftctl --namespace=/' : 'raftctl', command, ...words].join(' ');
}
