import type { Hashes, Secret } from '@raftd/protocol';
import { QueueMap } from '@raftd/queues';
import type { Clock } from '../ports.js';
import { RateLimit } from './rate-limit.js';

/** How many hashes run at a time. Hashing shares the thread pool with Raft log writes. */
const RUNNING_MAX = 2;
const QUEUED_MAX = 128;
/** Keeps one address from filling the queue. */
const QUEUED_PER_ADDRESS_MAX = 64;
const USER_CHARS_MAX = 64;

export interface PasswordAttempt {
  /** The client's IP address. */
  readonly address: string;
  readonly user: string;
  readonly password: string;
  /**
   * The user's stored password digest. Undefined if the user does not exist or has no password. A
   * hash is computed anyway, so that timing does not reveal this.
   */
  readonly secret: Secret | undefined;
}

/** The key derived from a correct password, or why the attempt failed. */
export type PasswordResult = { readonly key: string } | 'wrong' | 'throttled';
type Done = (result: PasswordResult) => void;

interface Check {
  readonly attempt: PasswordAttempt;
  readonly waiting: Done[];
}

/** Verifies passwords, a few at a time. */
export class Passwords {
  readonly #hashes: Hashes;
  readonly #clock: Clock;
  /** Limits the password attempts per address and user. */
  readonly #guesses = new RateLimit(5, 2_000);
  /** Limits the password hashes computed per address. */
  readonly #hashing = new RateLimit(20, 1_000);
  /** Caches each user's last successful check, because HTTP clients log in on every request. */
  readonly #verified = new Map<string, { readonly fingerprint: string; readonly key: string }>();
  /**
   * Pending checks, keyed by a fast hash of the credentials so that identical logins share one
   * check. The first `#running` ones in the map are running.
   */
  readonly #queue = new QueueMap<string, Check>();
  #running = 0;

  constructor(hashes: Hashes, clock: Clock) {
    this.#hashes = hashes;
    this.#clock = clock;
  }

  /** Checks a password, subject to the rate limits. Calls `done` once, possibly synchronously. */
  verify(attempt: PasswordAttempt, done: Done): void {
    const { address, user, password, secret } = attempt;
    // The name is too long to be valid. Reject it before the rate limiter stores it.
    if (user.length > USER_CHARS_MAX) return done('wrong');
    const nowMs = this.#clock.monotonicMs();
    const guesser = guesserOf(attempt);
    // Apply the rate limit before the cache lookup, which would otherwise allow unlimited guesses.
    if (!this.#guesses.allows(guesser, nowMs)) return done('throttled');
    const fingerprint = this.#hashes.fingerprint(JSON.stringify([user, secret, password]));
    const verified = this.#verified.get(user);
    if (verified?.fingerprint === fingerprint) return done(verified);
    const queued = this.#queue.get(fingerprint);
    if (queued !== undefined) return void queued.waiting.push(done);
    this.#guesses.count(guesser, nowMs);
    if (!this.#hasRoom(address) || !this.#hashing.allows(address, nowMs)) return done('throttled');
    this.#queue.set(fingerprint, { attempt, waiting: [done] });
    this.#hashNext();
  }

  #hasRoom(address: string): boolean {
    if (this.#queue.size >= QUEUED_MAX) return false;
    const own = [...this.#queue].filter(([, { attempt }]) => attempt.address === address);
    return own.length < QUEUED_PER_ADDRESS_MAX;
  }

  #hashNext(): void {
    const next = this.#running < RUNNING_MAX ? [...this.#queue][this.#running] : undefined;
    if (next === undefined) return;
    this.#running += 1;
    const [fingerprint, { attempt, waiting }] = next;
    const { address, user, password, secret } = attempt;
    const finish = (key: string | undefined): void => {
      const isRight = key !== undefined && this.#hashes.digest(key) === secret?.digest;
      if (isRight) this.#accept(attempt, fingerprint, key);
      this.#queue.delete(fingerprint);
      this.#running -= 1;
      this.#hashNext();
      const failure = key === undefined ? 'throttled' : 'wrong';
      for (const done of waiting) done(isRight ? { key } : failure);
    };
    // The limit is checked again, because the attempts ahead in the queue may have been wrong.
    const nowMs = this.#clock.monotonicMs();
    if (!this.#hashing.allows(address, nowMs)) return finish(undefined);
    this.#hashing.count(address, nowMs);
    this.#hashes.derive(password, secret?.id ?? user, finish);
  }

  /**
   * Caches a successful check. The first login with a password does not count towards the rate
   * limits. Later ones that miss the cache do, because different strings can match one password,
   * which would allow unlimited hashing.
   */
  #accept(attempt: PasswordAttempt, fingerprint: string, key: string): void {
    if (this.#verified.get(attempt.user)?.key !== key) {
      this.#guesses.refund(guesserOf(attempt));
      this.#hashing.refund(attempt.address);
    }
    this.#verified.set(attempt.user, { fingerprint, key });
  }
}

function guesserOf({ address, user }: PasswordAttempt): string {
  return `${address} ${user}`;
}
