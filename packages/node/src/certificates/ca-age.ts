import type { LoadedCertificates } from '@raftd/transport';

/** The start of the common name of a CA from `raftctl cert`. */
export const CA_NAME = 'raftd CA';

/** Certificates from `raftctl cert` start this much earlier, for clocks that are behind. */
export const BACKDATED_MS = 3_600_000;

const DATED_NAME = new RegExp(`^CN=${CA_NAME} \\w+ of (\\S+)$`);

/**
 * The age of the oldest trusted CA. A cluster that trusts several is no newer than that one.
 * Negative if this clock is behind the one that made the CA.
 */
export function caAgeMs({ authorities }: LoadedCertificates, nowMs: number): number {
  const created = authorities.map(
    ({ subject, validFrom }) =>
      Date.parse(DATED_NAME.exec(subject)?.[1] ?? '') ||
      Date.parse(validFrom) + (subject.startsWith(`CN=${CA_NAME} `) ? BACKDATED_MS : 0),
  );
  return nowMs - Math.min(...created);
}
