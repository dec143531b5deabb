import { X509Certificate } from 'node:crypto';
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';
import { loadCertificates, type Pems } from '../tls/certificates.js';

const REVIEW_MS = 1_000;

/** Closes each connection whose certificate is of a CA that the node has stopped trusting. */
export class TrustedSockets {
  readonly #current: () => Pems;
  /** Each socket with a verified certificate, and the files with which it was last checked. */
  readonly #sockets = new Map<TLSSocket, Pems>();
  readonly #authorities = new WeakMap<Pems, readonly X509Certificate[]>();
  readonly #timer = setInterval(() => this.#review(), REVIEW_MS).unref();

  constructor(current: () => Pems) {
    this.#current = current;
  }

  /** `pems` are the files with which the handshake was made. */
  add(socket: TLSSocket, pems: Pems): void {
    if (!socket.authorized) return;
    this.#sockets.set(socket, pems);
    socket.once('close', () => this.#sockets.delete(socket));
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #review(): void {
    const pems = this.#current();
    for (const [socket, before] of this.#sockets) {
      if (before.ca === pems.ca) continue;
      this.#sockets.set(socket, pems);
      const kept = this.#authoritiesOf(pems);
      const isKept = (ca: X509Certificate): boolean =>
        kept.some(({ publicKey }) => publicKey.equals(ca.publicKey));
      if (this.#authoritiesOf(before).every(isKept)) continue;
      const isSigned = (one: X509Certificate): boolean =>
        kept.some(({ publicKey }) => one.verify(publicKey));
      if (!chainOf(socket).some(isSigned)) socket.destroy();
    }
  }

  #authoritiesOf(pems: Pems): readonly X509Certificate[] {
    const authorities = this.#authorities.get(pems) ?? loadCertificates(pems).authorities;
    this.#authorities.set(pems, authorities);
    return authorities;
  }
}

/** The other side's certificate, and the CAs above it as far as each has signed the one before. */
function chainOf(socket: TLSSocket): readonly X509Certificate[] {
  const chain: X509Certificate[] = [];
  let next: Partial<DetailedPeerCertificate> | null | undefined = socket.getPeerCertificate(true);
  for (; next?.raw; next = next.issuerCertificate === next ? undefined : next.issuerCertificate) {
    const certificate = new X509Certificate(next.raw);
    if (chain.at(-1)?.verify(certificate.publicKey) === false) break;
    chain.push(certificate);
  }
  return chain;
}
