type ShowNumber = (field: string, value: number) => string;

/** Fields that are printed without their name. */
const NAMELESS: ReadonlySet<string> = new Set(['node', 'client', 'key', 'election']);

/**
 * The text to print for these fields if they are false or undefined. Other such fields are omitted.
 */
const NEGATED: Readonly<Record<string, string>> = {
  accepted: 'refused',
  asked: 'without checking its leadership',
  succeeded: 'compare failed',
  leader: 'no leader',
  record: 'not found',
  last: 'no checkpoint',
  token: 'no token',
};

/**
 * Formats the type of an event, command, call or answer, then its other fields, such as
 * `put k3 value 17 guarded (e0 token 101)`.
 */
export function describeFields(
  value: object,
  show: ShowNumber = (_field, number) => String(number),
): string {
  const { type, ...fields } = value as Readonly<Record<string, unknown>>;
  const parts = Object.entries(fields).flatMap(([name, field]) => {
    if (field === false || field === undefined || field === null) return NEGATED[name] ?? [];
    if (typeof field === 'function') return [];
    if (field === true) return [name];
    const shown = showField(name, field, show);
    const isPlain = NAMELESS.has(name) || (name === type && typeof field === 'object');
    return [isPlain ? shown : `${name} ${shown}`];
  });
  return (type === undefined ? parts : [type, ...parts]).join(' ');
}

function showField(name: string, field: unknown, show: ShowNumber): string {
  if (typeof field === 'number') return show(name, field);
  if (Array.isArray(field)) return `[${field.map((it) => showField(name, it, show)).join(' ')}]`;
  if (typeof field === 'object' && field !== null) return `(${describeFields(field, show)})`;
  return field === '' ? "''" : String(field ?? 'none');
}
