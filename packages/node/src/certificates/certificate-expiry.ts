import type { X509Certificate } from 'node:crypto';
import type { LoadedCertificates } from '@raftd/transport';

const WARN_MS_MAX = 30 * 24 * 3_600_000;

/** Warn with this share of the lifetime left. Renewal tools usually act when a third is left. */
const WARN_SHARE = 1 / 5;

/** The period in which a certificate is valid, in Unix ms. */
export interface Validity {
  readonly fromMs: number;
  readonly expiryMs: number;
}

/**
 * Returns the validity period that ends first among the certificates in the chain and their issuing
 * CA. If several trusted CAs match as the issuer, the one that expires last counts.
 */
export function certificateValidity({
  chain,
  authorities,
}: LoadedCertificates): Validity | undefined {
  const byExpiry = (all: readonly X509Certificate[]): Validity[] =>
    all
      .map((one) => ({ fromMs: Date.parse(one.validFrom), expiryMs: Date.parse(one.validTo) }))
      .sort((one, other) => one.expiryMs - other.expiryMs);
  const [first] = byExpiry(chain);
  const issuers = authorities.filter((ca) => chain.some((one) => one.checkIssued(ca)));
  const issuer = byExpiry(issuers).at(-1);
  return first && issuer && issuer.expiryMs < first.expiryMs ? issuer : first;
}

/** The time from which less than a fifth of the lifetime is left, and less than 30 days. */
export function warningTimeMs({ fromMs, expiryMs }: Validity): number {
  return expiryMs - Math.min(WARN_MS_MAX, (expiryMs - fromMs) * WARN_SHARE);
}

export function expiresSoon(validity: Validity, nowMs: number): boolean {
  return nowMs > warningTimeMs(validity);
}
