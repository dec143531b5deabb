import {
  type AuthTable,
  type Credentials,
  errorBody,
  type ErrorBody,
  formatApiToken,
  parseApiToken,
  type Principal,
  type Remote,
} from '@raftd/protocol';
import type { Ports } from '../ports.js';
import { Passwords } from './passwords.js';
import { RefusalLog } from './refusal-log.js';

/**
 * After a failed login, the node waits this long. If the users have changed meanwhile, it checks
 * the credentials again, because a follower may not yet have applied a newly created user at the
 * first check.
 */
const REFUSAL_DELAY_MS = 250;

/** The result of a successful login. */
export interface Login {
  /**
   * The authenticated user. Undefined if the client is another node, or if it is anonymous while
   * authentication is off.
   */
  readonly principal: Principal | undefined;
  /** The token that was presented, or the one derived from the password. */
  readonly token?: string | undefined;
}

type Done = (result: Login | ErrorBody) => void;

const THROTTLED = errorBody('TOO_MANY_REQUESTS', 'too many password attempts; try again later');
const CATCHING_UP = errorBody(
  'UNAVAILABLE',
  'this node cannot verify credentials while it has no leader or is catching up',
);

/** Verifies certificates, API tokens and passwords, and determines the user. */
export class Logins {
  readonly #ports: Ports;
  readonly #isUpToDate: () => boolean;
  readonly #passwords: Passwords;
  readonly #refusals: RefusalLog;

  constructor(ports: Ports, isUpToDate: () => boolean) {
    this.#ports = ports;
    this.#isUpToDate = isUpToDate;
    this.#passwords = new Passwords(ports.hashes, ports.clock);
    this.#refusals = new RefusalLog(ports.log, ports.timers);
  }

  /** Authenticates a client. Calls `done` exactly once, possibly synchronously. */
  login(remote: Remote | undefined, credentials: Credentials | undefined, done: Done): void {
    const { timers } = this.#ports;
    const before = this.#auth();
    const finish: Done = (result) => {
      if (!('code' in result)) return done(result);
      const owner = this.#auth()?.secrets.get(parseApiToken(credentials?.token ?? '')?.id ?? '');
      const user = credentials?.user ?? owner?.user ?? remote?.user;
      const { message: reason } = result;
      this.#refusals.add({ event: 'login_refused', user, address: remote?.address, reason });
      const isAnonymous = credentials === undefined && user === undefined;
      done(isAnonymous || this.#isUpToDate() ? result : CATCHING_UP);
    };
    this.#attempt(remote, credentials, (result) => {
      if (!('code' in result)) return done(result);
      timers.after(REFUSAL_DELAY_MS, () => {
        if (this.#auth() === before) finish(result);
        else this.#attempt(remote, credentials, finish);
      });
    });
  }

  isAdmin({ principal }: Login): boolean {
    return this.#auth()?.rightsOf(principal)?.isAdmin === true;
  }

  #attempt(remote: Remote | undefined, credentials: Credentials | undefined, done: Done): void {
    if (credentials === undefined) return done(this.#byCertificate(remote));
    const { token = '', user, password } = credentials;
    const login = this.#byToken(token);
    if (login !== undefined) return done(login);
    if (user === undefined || password === undefined) {
      return done(refused('the API token is not valid'));
    }
    const secrets = this.#auth()?.users.get(user)?.secrets;
    const secret = secrets?.find(({ kind }) => kind === 'password');
    this.#passwords.verify({ address: remote?.address ?? '', user, password, secret }, (result) => {
      if (result === 'throttled') return done(THROTTLED);
      const derived = result !== 'wrong' && secret ? formatApiToken(secret.id, result.key) : '';
      done(this.#byToken(derived) ?? refused('wrong user name or password'));
    });
  }

  #auth(): AuthTable | undefined {
    return this.#ports.storedAuth.auth ?? this.#ports.machine.auth;
  }

  #byToken(token: string): Login | undefined {
    const { hashes } = this.#ports;
    const parts = parseApiToken(token);
    const secret = parts && this.#auth()?.secrets.get(parts.id);
    // A constant-time comparison is not needed, because the time to compare digests reveals nothing
    // about the key.
    if (!parts || !secret || hashes.digest(parts.key) !== secret.digest) return undefined;
    return { principal: { user: secret.user, secret: secret.id }, token };
  }

  #byCertificate(remote: Remote | undefined): Login | ErrorBody {
    const auth = this.#auth();
    const principal = remote?.user ? { user: remote.user, secret: undefined } : undefined;
    const isOpen = auth?.record.enabled !== true || remote?.node !== undefined;
    if (isOpen) return { principal };
    if (principal === undefined)
      return refused('this cluster requires a client certificate, an API token or a password');
    const { user } = principal;
    if (!auth.users.has(user))
      return refused(`the certificate names ${user}, who is not a user of this cluster`);
    if (!auth.isRemoved(principal, remote?.issuedMs)) return { principal };
    const earlyMs = (auth.removedAtMs(user) ?? 0) - (remote?.issuedMs ?? 0);
    return refused(
      `the certificate is dated ${Math.ceil(earlyMs / 1_000)} s before a user ${user} was ` +
        'removed; issue a new one, and check the clocks if it is new',
    );
  }
}

function refused(message: string): ErrorBody {
  return errorBody('UNAUTHENTICATED', message);
}
