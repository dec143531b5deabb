import type { Logger } from '@raftd/server';
import {
  caIdOf,
  CertificateError,
  certificateValidity,
  isReadableByAll,
  isSamePems,
  type LoadedCertificates,
  loadCertificates,
  type Pems,
  readPems,
} from '@raftd/transport';
import { parseHostPort } from '../settings/addresses.js';
import { UsageError } from '../settings/usage-error.js';
import { areCompatible, namesHost, proveCertificates } from './certificate-checks.js';
import { ExpiryLog } from './expiry-log.js';
import { secretCertificate } from './secret-certificate.js';
import type { RaftdSettings } from '../settings/settings.js';
import type { TlsSettings } from '../settings/tls-settings.js';

/**
 * How often to reread the certificate files. Polling also sees replaced symbolic links, which is
 * how Kubernetes updates a Secret.
 */
const POLL_MS = 1_000;

/**
 * The node's certificate, key and trusted CAs. A reload replaces them only if the new files pass a
 * handshake.
 */
export class NodeCertificates {
  readonly #id: string;
  /** The host that this node advertises to clients. */
  readonly #host: string;
  readonly #files: TlsSettings;
  readonly #read: () => Pems | Promise<Pems>;
  readonly #expiry = new ExpiryLog();
  #current: LoadedCertificates;
  #lastProblem: string | undefined;
  /** Reloads run one at a time, so that older files cannot replace newer ones. */
  #reloaded: Promise<void> = Promise.resolve();

  /** @throws {UsageError} if the other nodes would not accept these files. */
  static async load(node: RaftdSettings, files: TlsSettings): Promise<NodeCertificates> {
    const read =
      'secret' in files ? secretCertificate(node, files.secret) : (): Pems => readPems(files);
    try {
      const loaded = loadCertificates(await read());
      await proveCertificates(loaded, node.id);
      return new NodeCertificates(node, files, read, loaded);
    } catch (error) {
      throw new UsageError('INVALID_VALUE', describe(error, files));
    }
  }

  private constructor(
    { id, advertise }: RaftdSettings,
    files: TlsSettings,
    read: () => Pems | Promise<Pems>,
    loaded: LoadedCertificates,
  ) {
    this.#read = read;
    this.#id = id;
    this.#host = parseHostPort(advertise)?.host ?? '';
    this.#files = files;
    this.#current = loaded;
  }

  get current(): LoadedCertificates {
    return this.#current;
  }

  /** Describes the secrets in use. Undefined with certificate files. */
  get secret(): { readonly ids: readonly string[]; readonly isReadableByAll: boolean } | undefined {
    if (!('secret' in this.#files)) return undefined;
    const ids = this.#current.authorities.map(caIdOf);
    return { ids, isReadableByAll: isReadableByAll(this.#files.secret) };
  }

  /** Why the latest reload failed, if it did. */
  get problem(): string | undefined {
    return this.#lastProblem;
  }

  /**
   * Warns if the certificate lacks the advertised host. That is no error, because clients may
   * connect through a proxy or expect another name.
   */
  get warnings(): readonly string[] {
    if (namesHost(this.#current, this.#host)) return [];
    return [`the certificate does not name ${this.#host}, which this node advertises to clients`];
  }

  /** Reloads whenever the files change, and logs their expiry, for the life of the process. */
  watch(log: Logger): void {
    this.#expiry.observe(certificateValidity(this.#current), Date.now(), log);
    setTimeout(() => void this.reload(log, false).then(() => this.watch(log)), POLL_MS).unref();
  }

  /** Rereads the files. With `isRequested` (SIGHUP), logs the outcome even if nothing changed. */
  reload(log: Logger, isRequested: boolean): Promise<void> {
    this.#reloaded = this.#reloaded.then(() => this.#reload(log, isRequested));
    return this.#reloaded;
  }

  async #reload(log: Logger, isRequested: boolean): Promise<void> {
    try {
      const pems = await this.#read();
      if (isRequested || !isSamePems(pems, this.#current.pems)) await this.#replace(pems, log);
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

  async #replace(pems: Pems, log: Logger): Promise<void> {
    const previous = this.#current;
    const loaded = loadCertificates(pems);
    await proveCertificates(loaded, this.#id);
    if (namesHost(previous, this.#host) && !namesHost(loaded, this.#host)) {
      const problem = `no longer names ${this.#host}, which this node advertises to clients`;
      throw new CertificateError('cert', `${problem}; if that is intended, restart the node`);
    }
    if (!(await areCompatible(previous, loaded, this.#id))) {
      log.warn(
        { event: 'tls_trust_changed' },
        'nodes with the previous TLS files cannot connect to this node; run raftctl doctor',
      );
    }
    this.#current = loaded;
    const { serialNumber, validTo } = loaded.chain[0] ?? {};
    log.info({ event: 'tls_reloaded', serialNumber, validTo }, 'reloaded the certificates');
  }
}

function describe(error: unknown, files: TlsSettings): string {
  if (!(error instanceof CertificateError)) return String(error);
  return `${'secret' in files ? files.source : files.sources[error.field]} ${error.message}`;
}
