import type { LoadedCertificates } from '@raftd/transport';

export const CERTIFICATE_WARN_MS: number = 30 * 24 * 3_600_000;

/**
 * Returns when the certificate stops being valid, in Unix ms: when any certificate in its chain
 * expires, or when all trusted CAs that issued it have expired, whichever is first.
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
