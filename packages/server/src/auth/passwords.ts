import type { Hashes, Secret } from '@raftd/protocol';
import { QueueMap } from '@raftd/queues';
import type { Clock } from '../ports.js';
import { RateLimit } from './rate-limit.js';

const QUEUED_MAX = 8;
const USER_CHARS_MAX = 64;

export interface PasswordAttempt {
  readonly address: string;
  readonly user: string;
  readonly password: string;
  /**
   * Undefined if the user does not exist or has no password. A hash is computed anyway, so that
   * timing does not reveal this.
   */
  readonly secret: Secret | undefined;
}

export type PasswordResult = { readonly key: string } | 'wrong' | 'throttled';
type Done = (result: PasswordResult) => void;

/** Verifies passwords one at a time, because hashing shares a thread pool with Raft log writes. */
export class Passwords {
  readonly #hashes: Hashes;
  readonly #clock: Clock;
  readonly #guesses = new RateLimit(5, 2_000);
  readonly #hashing = new RateLimit(20, 1_000);
  /** Caches each user's last successful check, because HTTP clients log in on every request. */
  readonly #verified = new Map<string, { readonly fingerprint: string; readonly key: string }>();
  /**
   * Pending checks, keyed by a fast hash of the credentials so that identical logins share one
   * check. The first one in the map is running.
   */
  readonly #queue = new QueueMap<string, { attempt: PasswordAttempt; waiting: Done[] }>();

  constructor(hashes: Hashes, clock: Clock) {
    this.#hashes = hashes;
    this.#clock = clock;
  }

  verify(attempt: PasswordAttempt, done: Done): void {
    const { address, user, password, secret } = attempt;
    // The name is too long to be valid. Reject it before the rate limiter stores it.
    if (user.length > USER_CHARS_MAX) return done('wrong');
    const nowMs = this.#clock.monotonicMs();
    const guesser = `${address} ${user}`;
    // Apply the rate limit before the cache lookup, which would otherwise allow unlimited guesses.
    if (!this.#guesses.allows(guesser, nowMs)) return done('throttled');
    const fingerprint = this.#hashes.fingerprint(JSON.stringify([user, secret, password]));
    const verified = this.#verified.get(user);
    if (verified?.fingerprint === fingerprint) return done(verified);
    const queued = this.#queue.get(fingerprint);
    if (queued !== undefined) return void queued.waiting.push(done);
    this.#guesses.count(guesser, nowMs);
    if (this.#queue.size >= QUEUED_MAX || !this.#hashing.allows(address, nowMs)) {
      return done('throttled');
    }
    this.#hashing.count(address, nowMs);
    this.#queue.set(fingerprint, { attempt, waiting: [done] });
    if (this.#queue.size === 1) this.#hashNext();
  }

  #hashNext(): void {
    const [next] = this.#queue;
    if (next === undefined) return;
    const [fingerprint, { attempt, waiting }] = next;
    const { user, password, secret } = attempt;
    this.#hashes.derive(password, secret?.id ?? user, (key) => {
      const isRight = key !== undefined && this.#hashes.digest(key) === secret?.digest;
      if (isRight) this.#verified.set(user, { fingerprint, key });
      this.#queue.delete(fingerprint);
      this.#hashNext();
      const failure = key === undefined ? 'throttled' : 'wrong';
      for (const done of waiting) done(isRight ? { key } : failure);
    });
  }
}
