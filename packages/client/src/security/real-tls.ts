import {
  CertificateError,
  certificateValidity,
  isSamePems,
  type LoadedCertificates,
  loadCertificates,
  readPems,
  TlsDialer,
} from '@raftd/transport';
import { invalidArgument } from '../base/errors.js';
import type { Logger } from '../base/ports.js';
import type { Certificates, TlsOptions } from './options.js';

/**
 * Creates a TLS dialer that reloads its certificate files. Throws INVALID_ARGUMENT if they are
 * unusable at first. If they become unusable later, the previous certificates stay in use.
 */
export function realTls(
  read: () => TlsOptions,
  log: Logger,
): { readonly dialer: TlsDialer; readonly certificates: Certificates } {
  let loaded: LoadedCertificates | undefined;
  const context = (): LoadedCertificates['context'] => {
    try {
      const pems = readPems(read());
      if (loaded === undefined || !isSamePems(pems, loaded.pems)) loaded = loadCertificates(pems);
    } catch (error) {
      if (!(error instanceof CertificateError)) throw error;
      const invalid = invalidArgument(`tls.${error.field}`, error.message);
      if (loaded === undefined) throw invalid;
      log.warn(
        { event: 'tls_reload_failed', reason: invalid.message },
        'could not reload the TLS files; keeping the previous certificates',
      );
    }
    return loaded.context;
  };
  context();
  const options = read();
  return {
    dialer: new TlsDialer({ context, servername: options.servername, optional: options.optional }),
    certificates: { validity: () => loaded && certificateValidity(loaded), reload: context },
  };
}
