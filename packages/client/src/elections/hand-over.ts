import { type Ending, type EndingFacts, howWorkEnds } from '../base/endings.js';
import type { LeaseContext } from '../core/contexts.js';
import { revoke } from '../leases/lease-commands.js';
import type { MemberLease } from '../process/holdings.js';
import type { HandOver, WorkEnd } from '../work/run-once.js';
import type { Grant } from './grant.js';
import type { Predecessor } from './predecessor-crash.js';

interface Options {
  readonly onError?: unknown;
  readonly reclaim?: boolean | undefined;
}

/** Gives up the leadership of one body, in a way that tells the successor of a crash. */
export class LeaderHandOver implements HandOver {
  /** What `run()` does after the body. */
  next: Ending['next'] = 'reject';
  /** Whether the grant was kept for `reclaim`. The caller must then reclaim or release it. */
  isReclaimable = false;
  readonly #core: LeaseContext;
  readonly #grant: Grant;
  readonly #predecessor: Predecessor | undefined;
  readonly #options: Options;
  /** Set if the grant is on the lease of a group's member, as that of a shard is. */
  readonly #member: MemberLease | undefined;

  constructor(
    core: LeaseContext,
    grant: Grant,
    predecessor: Predecessor | undefined,
    options: Options,
  ) {
    this.#core = core;
    this.#grant = grant;
    this.#predecessor = predecessor;
    this.#options = options;
    this.#member = core.holdings.memberLeases.get(grant.lease.id);
    if (this.#member) this.#member.bodies += 1;
  }

  [Symbol.dispose](): void {
    if (this.#member) this.#member.bodies -= 1;
  }

  readonly atExit = (): Ending['grant'] => this.#ending('unfinished').grant;

  async release({ body, loss }: WorkEnd<unknown>): Promise<void> {
    const grant = this.#grant;
    const ending = this.#ending(body, loss?.reason);
    this.next = ending.next;
    // The cluster may still consider this client the holder if renewals were not acknowledged.
    const isUnconfirmed = loss?.reason === 'expired' || loss?.reason === 'suspect';
    this.isReclaimable = this.#options.reclaim === true && isUnconfirmed && this.next !== 'report';
    if (this.isReclaimable) return;
    if (ending.grant === 'release' || this.#predecessor === undefined) return grant.resign();
    grant.stop('resigned', { renew: false });
    await this.#predecessor.reading;
    const expires = this.#ending(body, loss?.reason).grant === 'expire';
    // A group member ends its shared lease itself, after its other shards have stopped too.
    if (this.#member) this.#member.followsCrash ||= expires;
    else if (!expires) await revoke(this.#core, grant.lease);
  }

  #ending(body: EndingFacts['body'], stop?: EndingFacts['stop']): Ending {
    const { holdings, ports } = this.#core;
    const { lease, facts } = this.#grant;
    const ending = howWorkEnds({
      kind: 'election',
      body,
      stop,
      exit: holdings.exit,
      followsCrash: this.#predecessor?.hasJustCrashed,
      sharesLease: lease.whole !== lease && !this.#member?.stop.aborted,
      hasOnError: this.#options.onError !== undefined,
    });
    if (ending.isCrash && ending.grant !== 'release')
      holdings.explainCrash(ports.log, facts.election);
    return ending;
  }
}
