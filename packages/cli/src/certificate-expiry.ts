import type { LoadedCertificates } from '@raftd/transport';

export const CERTIFICATE_WARN_MS: number = 30 * 24 * 3_600_000;

/** The Unix time at which a certificate, an intermediate CA or its last trusted issuer expires. */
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
