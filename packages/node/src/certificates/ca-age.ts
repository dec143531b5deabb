import { BACKDATED_MS, CA_NAME, type LoadedCertificates } from '@raftd/transport';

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
