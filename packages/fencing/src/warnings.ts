/** Limits the warnings of each code, for a program that uses many lock names. */
const MAX_WARNED_NAMES = 10;

const warned = new Map<string, Set<string>>();

/** Emits a process warning. See "Guards" in docs/reference/warnings.md. */
export function warn(code: `RAFTD_${string}`, message: string): void {
  process.emitWarning(`${message}.`, { type: 'RaftdWarning', code });
}

/** Warns once per code and name in this process, for at most `MAX_WARNED_NAMES` names per code. */
export function warnOnce(code: `RAFTD_${string}`, name: string, message: string): void {
  const names = warned.get(code) ?? new Set();
  if (names.has(name) || names.size >= MAX_WARNED_NAMES) return;
  warned.set(code, names.add(name));
  warn(code, message);
}

export function warnTableWasDropped(): void {
  warn(
    'RAFTD_FENCE_DROPPED',
    'table raftd_fence was dropped and is now empty. Exclude it from schema migrations, and call ' +
      'protect() again',
  );
}
