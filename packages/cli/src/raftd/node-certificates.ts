import type { X509Certificate } from 'node:crypto';
import type { Logger } from '@raftd/server';
import {
  CertificateError,
  commonName,
  isSamePems,
  isServerCertificate,
  type LoadedCertificates,
  loadCertificates,
  type Pems,
  readPems,
} from '@raftd/transport';
import { UsageError } from '../usage-error.js';
import type { TlsSettings } from './tls-settings.js';

/**
 * How often to reread the certificate files. Polling also sees replaced symbolic links, which is
 * how Kubernetes updates a Secret.
 */
const POLL_MS = 1_000;
const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';

/**
 * The node's certificate, key and trusted CAs. A reload replaces them only if the new files are
 * valid.
 */
export class NodeCertificates {
  readonly #id: string;
  readonly #files: TlsSettings;
  #current: LoadedCertificates;
  #lastProblem: string | undefined;

  /** @throws {UsageError} if the other nodes would not accept these files. */
  constructor(id: string, files: TlsSettings) {
    this.#id = id;
    this.#files = files;
    try {
      this.#current = this.#load(readPems(files));
    } catch (error) {
      throw new UsageError('INVALID_VALUE', describe(error, files));
    }
  }

  get current(): LoadedCertificates {
    return this.#current;
  }

  /** Why the latest reload failed, if it did. */
  get problem(): string | undefined {
    return this.#lastProblem;
  }

  /** Reloads whenever the files change, for the life of the process. */
  watch(log: Logger): void {
    setInterval(() => this.reload(log, false), POLL_MS).unref();
  }

  /** Rereads the files. With `isRequested` (SIGHUP), logs the outcome even if nothing changed. */
  reload(log: Logger, isRequested: boolean): void {
    try {
      const pems = readPems(this.#files);
      if (isRequested || !isSamePems(pems, this.#current.pems)) {
        this.#current = this.#load(pems);
        const { serialNumber, validTo } = this.#current.chain[0] ?? {};
        log.info({ event: 'tls_reloaded', serialNumber, validTo }, 'reloaded the certificates');
      }
      this.#lastProblem = undefined;
    } catch (error) {
      const reason = describe(error, this.#files);
      if (!isRequested && reason === this.#lastProblem) return;
      this.#lastProblem = reason;
      log.error(
        { event: 'tls_reload_failed', reason },
        'could not reload the certificates; keeping the previous ones',
      );
    }
  }

  #load(pems: Pems): LoadedCertificates {
    const loaded = loadCertificates(pems);
    const [own] = loaded.chain;
    const problem = own && (trustProblem(own, loaded) ?? identityProblem(own, this.#id));
    if (problem !== undefined) throw new CertificateError('cert', problem);
    return loaded;
  }
}

/**
 * Returns why peers would not trust this certificate, or undefined if they would. The purpose is to
 * report configuration mistakes early. Security does not depend on this check, because OpenSSL
 * verifies the chain on each connection.
 */
function trustProblem(own: X509Certificate, loaded: LoadedCertificates): string | undefined {
  const { chain, authorities } = loaded;
  const now = Date.now();
  if (Date.parse(own.validTo) < now) return `expired on ${own.validTo}`;
  if (Date.parse(own.validFrom) > now) return `is not valid before ${own.validFrom}`;
  const issuers = authorities.filter((ca) => chain.some((one) => one.verify(ca.publicKey)));
  if (issuers.some((ca) => Date.parse(ca.validTo) >= now)) return undefined;
  if (issuers.length > 0) return 'is signed by a CA that has expired';
  return `is ${own.verify(own.publicKey) ? 'self-signed, ' : ''}not signed by a CA in --tls-ca`;
}

function identityProblem(own: X509Certificate, id: string): string | undefined {
  const fields = own.toLegacyObject();
  const name = commonName(fields);
  if (name !== id) return `has the common name "${name ?? ''}", but must name this node, ${id}`;
  if (isServerCertificate(fields) && fields.ext_key_usage?.includes(CLIENT_AUTH) !== false)
    return undefined;
  return 'is not a node certificate: it needs the extended key usages serverAuth and clientAuth';
}

function describe(error: unknown, files: TlsSettings): string {
  if (!(error instanceof CertificateError)) return String(error);
  return `${files.sources[error.field]} ${error.message}`;
}
