import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withFakeClock } from './fake-clock.js';

export interface Issued {
  readonly name: string;
  readonly cert: string;
  readonly key: string;
}

export interface IssueOptions {
  /** Default: self-signed. */
  readonly by?: Issued;
  readonly subject?: string;
  readonly extensions?: readonly string[];
  /** The arguments of `openssl req -newkey`. */
  readonly algorithm?: string;
  /** Writes the key as PKCS #1 or SEC 1 instead of PKCS #8. */
  readonly traditional?: boolean;
  readonly days?: number;
  /** Shifts the clock, in the format of `faketime`. */
  readonly offset?: string;
}

/** The content of a node's three files, and the cause if the node must refuse them. */
export interface Layout {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  readonly cause?: RegExp;
}

export const CA: readonly string[] = ['basicConstraints=critical,CA:TRUE', 'keyUsage=keyCertSign'];
const BOTH = 'extendedKeyUsage=serverAuth,clientAuth';
const LOCAL = 'subjectAltName=IP:127.0.0.1';

/** Creates keys and certificates with `openssl`. */
export class OpenSsl {
  readonly #cwd: string;
  #count = 0;

  constructor(directory: string) {
    this.#cwd = directory;
  }

  issue(commonName: string, options: IssueOptions): Issued {
    const { by, subject = `/CN=${commonName}`, extensions = [], days = 90, offset } = options;
    const { algorithm = 'ec -pkeyopt ec_paramgen_curve:P-256', traditional } = options;
    this.#count += 1;
    const name = `issued-${this.#count}`;
    const signer = by ? ` -CA ${by.name}.crt -CAkey ${by.name}.key` : '';
    const line =
      `req -x509 -config /dev/null -nodes -newkey ${algorithm} -days ${days} -utf8 ` +
      `-keyout ${name}.key -out ${name}.crt${signer}`;
    this.run(line + extensions.map((one) => ` -addext ${one}`).join(''), offset, '-subj', subject);
    const key = this.run(`pkey -in ${name}.key${traditional ? ' -traditional' : ''}`);
    return { name, key, cert: readFileSync(join(this.#cwd, `${name}.crt`), 'utf8') };
  }

  node(id: string, options: IssueOptions): Issued {
    const subject = `/OU=raftd-node/CN=${id}`;
    return this.issue(id, { subject, extensions: [BOTH, LOCAL], ...options });
  }

  run(line: string, offset?: string, ...more: readonly string[]): string {
    const [command = '', ...args] = [...(offset ? withFakeClock({ offset }) : []), 'openssl'];
    const options = { cwd: this.#cwd, encoding: 'utf8', stdio: 'pipe' } as const;
    return execFileSync(command, [...args, ...line.split(' '), ...more], options);
  }
}

const NO_ROOT = /--tls-ca has no root CA.*"CN=root"/;
const UNTRUSTED = /not signed by a CA in --tls-ca/;
const DAMAGED = /contains a damaged certificate/;
const SIGNING = 'digitalSignature,keyEncipherment';

const usage = (keyUsage: string, extended: string): readonly string[] => [
  `keyUsage=critical,${keyUsage}`,
  `extendedKeyUsage=${extended}`,
  'basicConstraints=critical,CA:FALSE',
  LOCAL,
];

/** What the layouts are made of. `root` has signed `middle` and `direct`, and `middle` `leaf`. */
interface Parts extends Record<'root' | 'middle' | 'leaf' | 'direct' | 'other', Issued> {
  readonly ssl: OpenSsl;
  /** The root's certificate, `leaf` followed by `middle`, and the key of `leaf`. */
  readonly ca: string;
  readonly chain: string;
  readonly key: string;
  /** The files of `direct`. */
  readonly good: Layout;
  /** A new certificate from the root. */
  readonly node: (options: IssueOptions, cause?: RegExp) => Layout;
  /** A new certificate from a new intermediate CA with these extensions. */
  readonly under: (extensions: readonly string[], cause: RegExp, more?: IssueOptions) => Layout;
}

type Layouts = Record<string, Layout>;

/**
 * Files for the node n1, made with `openssl` and arranged as the named tools arrange theirs: the
 * chains, key formats, extensions and line ends. `root` signs every layout that must work.
 */
export function certificateLayouts(ssl: OpenSsl, root: Issued): Layouts {
  const ca = root.cert;
  const middle = ssl.issue('intermediate', { by: root, extensions: CA });
  const leaf = ssl.node('n1', { by: middle, traditional: true });
  const direct = ssl.node('n1', { by: root });
  const parts: Parts = {
    ssl,
    root,
    middle,
    leaf,
    direct,
    ca,
    other: ssl.issue('other', { extensions: CA }),
    chain: leaf.cert + middle.cert,
    key: leaf.key,
    good: { ca, cert: direct.cert, key: direct.key },
    node: (options, cause) => ({
      ...ssl.node('n1', { by: root, ...options }),
      ca,
      ...(cause && { cause }),
    }),
    under: (extensions, cause, more = {}) => {
      const by = ssl.issue('issuer', { by: root, extensions, ...more });
      const { cert, key } = ssl.node('n1', { by });
      return { ca, cert: cert + by.cert + (more.by?.cert ?? ''), key, cause };
    },
  };
  return Object.assign(
    {},
    ...[vault, certManager, cfssl, opensslFiles, opensslRules].map((of) => of(parts)),
  );
}

function vault({ ca, chain, key, leaf, middle, other, good }: Parts): Layouts {
  const bundle = key.trim() + chain.trim();
  return {
    'Vault: fields without a final newline': {
      ca: ca.trim(),
      cert: `${leaf.cert}${middle.cert.trim()}`,
      key: key.trim(),
    },
    'Vault: fields joined on one line': {
      ca: other.cert.trim() + ca,
      cert: leaf.cert.trim() + middle.cert,
      key,
    },
    'Vault: ca_chain as the CA file': { ca: middle.cert + ca, cert: leaf.cert, key },
    'Vault: pem_bundle as certificate and key': { ca, cert: bundle, key: bundle },
    'Vault: issuing_ca as the CA file': { ca: middle.cert, cert: leaf.cert, key, cause: NO_ROOT },
    'Vault: no intermediate': {
      ca,
      cert: leaf.cert,
      key,
      cause: /add its issuer, "CN=intermediate"/,
    },
    'Vault: JSON escapes for newlines': { ...good, ca: JSON.stringify(ca), cause: DAMAGED },
  };
}

function certManager({ ssl, ca, chain, key, middle, good, node }: Parts): Layouts {
  const rsa = { algorithm: 'rsa:2048', traditional: true };
  return {
    'cert-manager: RSA key in PKCS #1': node({
      ...rsa,
      extensions: usage(SIGNING, 'serverAuth,clientAuth'),
    }),
    'cert-manager: chain in tls.crt': { ca, cert: chain, key },
    'cert-manager: indented as in YAML': {
      ca: ca.replace(/^/gm, '  '),
      cert: chain.replace(/^/gm, '  '),
      key: key.replace(/^/gm, '  '),
      cause: /indented or joined/,
    },
    'cert-manager: intermediate in ca.crt': { ca: middle.cert, cert: chain, key, cause: NO_ROOT },
    'cert-manager: no common name': node({ subject: '/' }, /must name this node/),
    'cert-manager: self-signed issuer': { ...ssl.node('n1', {}), ca, cause: /self-signed/ },
    'cert-manager: empty ca.crt': { ...good, ca: '', cause: /contains no certificate/ },
    'cert-manager: Secret still in Base64': {
      ...good,
      cert: btoa(good.cert),
      cause: /contains no certificate/,
    },
  };
}

function cfssl({ ssl, root, ca, chain, key, good, node, under }: Parts): Layouts {
  const last = ssl.issue('last', { by: root, extensions: ['basicConstraints=CA:TRUE,pathlen:0'] });
  return {
    'cfssl: peer profile': node({
      traditional: true,
      extensions: usage(SIGNING, 'serverAuth,clientAuth'),
    }),
    'cfssl: bundle with the root': { ca, cert: chain + ca, key },
    'cfssl: server profile': node(
      { extensions: usage(SIGNING, 'serverAuth') },
      /serverAuth and clientAuth/,
    ),
    'cfssl: client profile': node(
      { extensions: usage(SIGNING, 'clientAuth') },
      /serverAuth and clientAuth/,
    ),
    'cfssl: profile without signing': node(
      { extensions: usage('keyEncipherment', 'serverAuth,clientAuth') },
      /key usage/,
    ),
    'cfssl: CA below one with pathlen 0': under(CA, /pathlen/, { by: last }),
    'cfssl: CA created again with the same name': {
      ...good,
      ca: ssl.issue('root', { extensions: CA }).cert,
      cause: UNTRUSTED,
    },
  };
}

function opensslFiles(parts: Parts): Layouts {
  const { ssl, root, ca, chain, key, leaf, middle, direct, other, good, node } = parts;
  const windows = (text: string): string => `\ufeff${text.replaceAll('\n', '\r\n')}`;
  return {
    'openssl: Ed25519': node({ algorithm: 'ed25519' }),
    'openssl: text before the certificate': {
      ...good,
      cert: ssl.run(`x509 -text -in ${direct.name}.crt`),
    },
    'openssl: EC parameters before the key': {
      ca,
      cert: chain,
      key: ssl.run('ecparam -name prime256v1') + key,
    },
    'openssl: TRUSTED CERTIFICATE': { ...good, ca: ssl.run(`x509 -trustout -in ${root.name}.crt`) },
    'openssl: saved on Windows': { ca: windows(ca), cert: windows(chain), key: windows(key) },
    'openssl: encrypted key': {
      ...good,
      key: ssl.run(`pkey -in ${direct.name}.key -aes128 -passout pass:secret`),
      cause: /not an unencrypted private key/,
    },
    'openssl: key of another certificate': { ...good, key, cause: /does not match/ },
    'openssl: chain in reverse order': {
      ca,
      cert: middle.cert + leaf.cert,
      key,
      cause: /must start with the certificate of the key/,
    },
    'openssl: second CA cut short': { ...good, ca: ca + other.cert.slice(0, 200), cause: DAMAGED },
    'openssl: another CA': { ...good, ca: other.cert, cause: UNTRUSTED },
  };
}

function opensslRules({ node, under }: Parts): Layouts {
  return {
    'openssl: curve that TLS does not offer': node(
      { algorithm: 'ec -pkeyopt ec_paramgen_curve:secp256k1' },
      /key type/,
    ),
    'openssl: RSA key of 512 bits': node({ algorithm: 'rsa:512' }, /KEY_TOO_SMALL/),
    'openssl: unknown critical extension': node(
      { extensions: [BOTH, LOCAL, '1.2.3.4=critical,DER:05:00'] },
      /critical extension/,
    ),
    'openssl: expired': node({ offset: '-100d' }, /expired on/),
    'openssl: not valid yet': node({ offset: '+1d' }, /not valid before/),
    'openssl: expired intermediate': under(CA, /CA that has expired/, { offset: '-100d' }),
    'openssl: intermediate without CA:TRUE': under(
      ['basicConstraints=CA:FALSE'],
      /CA:TRUE|not a CA/,
    ),
    'openssl: intermediate only for servers': under(
      [...CA, 'extendedKeyUsage=serverAuth'],
      /key usages/,
    ),
    'openssl: name constraint': under(
      [...CA, 'nameConstraints=critical,permitted;IP:10.0.0.0/255.0.0.0'],
      /name constraint/,
    ),
  };
}
