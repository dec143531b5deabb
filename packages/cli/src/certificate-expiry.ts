import type { LoadedCertificates } from '@raftd/transport';

export const CERTIFICATE_WARN_MS: number = 30 * 24 * 3_600_000;

/**
 * When the certificate stops being valid, in Unix ms: the earliest expiry in its chain, or the
 * expiry of the longest-lived trusted CA that issued it, if that comes first.
 */
export function certificateExpiryMs({
  chain,
  authorities,
}: LoadedCertificates): number | undefined {
  if (chain.length === 0) return undefined;
  const endOf = ({ validTo }: { readonly validTo: string }): number => Date.parse(validTo);
  const issuers = authorities.filter((ca) => chain.some((one) => one.checkIssued(ca)));
  const issuerEnd = issuers.length === 0 ? [] : [Math.max(...issuers.map(endOf))];
  return Math.min(...chain.map(endOf), ...issuerEnd);
}
