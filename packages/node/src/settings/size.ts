const UNITS: readonly string[] = ['KiB', 'MiB', 'GiB', 'TiB'];

/** The advice in the error message for an invalid size. */
export const SIZE_RULE = 'use the units B, KiB, MiB, GiB, TiB, kB, MB, GB or TB, as in 64MiB';

/**
 * Parses `64MiB` or `64Mi` (powers of 1024) and `64MB` (powers of 1000); undefined if invalid.
 * `64M` is invalid because Docker and Kubernetes give it different meanings.
 */
export function parseSizeBytes(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?|\.\d+)\s*(?:b|([kmgt])(ib?|b))$/.exec(text.trim().toLowerCase());
  const [, amount, prefix, suffix] = match ?? [];
  const power = prefix === undefined ? 0 : 'kmgt'.indexOf(prefix) + 1;
  const bytes = Math.round(Number(amount) * (suffix === 'b' ? 1000 : 1024) ** power);
  return Number.isSafeInteger(bytes) && bytes > 0 ? bytes : undefined;
}

/** Formats a size, such as `900 B` or `64.0 MiB`. */
export function formatSize(bytes: number | undefined): string | undefined {
  if (bytes === undefined || bytes < 1024) return bytes === undefined ? undefined : `${bytes} B`;
  const power = Math.min(Math.floor(Math.log2(bytes) / 10), UNITS.length);
  return `${(bytes / 1024 ** power).toFixed(1)} ${UNITS[power - 1]}`;
}
