// A user's removal revokes the certificates that were issued before it. Their start does not tell
// that time for those from `raftctl cert`, because it is backdated and counts whole seconds. So
// their serial number starts with the time in milliseconds.

import { randomBytes } from 'node:crypto';
import type { PeerCertificate } from 'node:tls';
import { IRREVOCABLE } from '@raftd/protocol';

/** What the name of a CA from `raftctl cert` starts with. */
export const CA_NAME = 'raftd CA';

/** Certificates from `raftctl cert` start this much earlier, for clocks that are behind. */
export const BACKDATED_MS = 3_600_000;

const TIME_DIGITS = 12;

/** A new serial number, in hexadecimal. */
export function serialNumberAt(nowMs: number): string {
  return nowMs.toString(16).padStart(TIME_DIGITS, '0') + randomBytes(10).toString('hex');
}

/** When a verified certificate was issued, in Unix milliseconds. By default, that is its start. */
export function issuedMsOf(certificate: PeerCertificate): number {
  const { serialNumber, issuer, valid_from: from, valid_to: to } = certificate;
  // Only a secret has such a certificate, and whoever has the secret can issue another.
  if (to.includes(' 9999 ') && String(issuer.CN).startsWith(`${CA_NAME} `)) return IRREVOCABLE;
  const startMs = Date.parse(from);
  const namedMs = Number.parseInt(serialNumber.slice(0, TIME_DIGITS), 16);
  if (Math.abs(namedMs - BACKDATED_MS - startMs) < 1_000) return namedMs;
  return startMs > 0 ? startMs : 0;
}
