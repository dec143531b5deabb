// Workers on one host have the same default name. The ids of a process's campaigns start alike, so
// that operators can tell such workers apart.

const PROCESS_CHARS = 6;

/** Returns the start of a campaign id, which all campaigns of one process share. */
export function workerIdOf(campaignId: string): string {
  return campaignId.slice(0, PROCESS_CHARS);
}

/** Returns a function that names a worker, with its id if another of `all` has the same name. */
export function workerNames(
  all: Iterable<readonly [name: string, id: string | undefined]>,
): (name: string, id: string | undefined) => string {
  const ids = new Map<string, Set<string | undefined>>();
  for (const [name, id] of all) ids.set(name, (ids.get(name) ?? new Set()).add(id));
  return (name, id) => (id && (ids.get(name)?.size ?? 0) > 1 ? `${name} #${id}` : name);
}
