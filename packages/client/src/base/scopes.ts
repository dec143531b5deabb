/**
 * Tracks which `run()` bodies enclose the caller.
 *
 * A promise or timer keeps the asynchronous context in which it was created, and an ended grant
 * keeps some promises and timers. If a body starts the next round of a loop, each grant could
 * therefore keep all earlier ones in memory. So a context refers strongly only to the holders of
 * its own body, and the client creates its objects inside `weakly`.
 *
 * All copies of this module in a process share their state, because a reload or a bundler can load
 * several. To change the layout of that state, use new symbols.
 */
import { AsyncLocalStorage } from 'node:async_hooks';

/** The process of a client, and the cluster that it uses. */
export interface Origin {
  /** An object whose identity stands for the process. The shared state is stored on it. */
  readonly process: object;
  /** That of its namespace. Another namespace counts as another cluster. */
  readonly prefix?: string;
  readonly addresses: readonly string[];
  clusterId(): string | undefined;
}

/** A leadership or lock. `held` is false once it has ended. */
interface Holder {
  readonly election: string;
  readonly held: boolean;
}

/** A running `run()` body, with the leadership or lock that it runs under. */
export interface Scope {
  readonly holder: Holder;
  readonly origin: Origin;
}

/** Stands for a scope that has ended and was garbage collected. */
const FREED: Scope = {
  holder: { election: '', held: false },
  origin: { process: {}, addresses: [], clusterId: () => undefined },
};

/** A class, for the reason in `calls/sent-command.ts`. */
class OwnScope implements Scope {
  readonly holder: Holder;
  readonly origin: Origin;

  constructor(holder: Holder, origin: Origin) {
    this.holder = holder;
    this.origin = origin;
  }
}

class WeakScope implements Scope {
  readonly #scope: WeakRef<Scope>;

  constructor(scope: Scope) {
    this.#scope = new WeakRef(scope);
  }

  get holder(): Holder {
    return (this.#scope.deref() ?? FREED).holder;
  }

  get origin(): Origin {
    return (this.#scope.deref() ?? FREED).origin;
  }
}

/** Returns the value stored on `owner` under the global symbol `name`, creating it on first use. */
export function shared<T>(owner: object, name: string, create: () => T): T {
  return ((owner as Record<symbol, T | undefined>)[Symbol.for(name)] ??= create());
}

const scopes = shared(globalThis, 'raftd.scopes', () => new AsyncLocalStorage<readonly Scope[]>());

/** The enclosing bodies, outermost first. */
export function enclosingScopes(): readonly Scope[] {
  return scopes.getStore() ?? [];
}

function heldScopes(): readonly Scope[] {
  return enclosingScopes()
    .filter(({ holder }) => holder.held)
    .map((scope) => (scope instanceof WeakScope ? scope : new WeakScope(scope)));
}

/** Whether the caller was started from a `run()` body, which may have ended since. */
export function followsBody(): boolean {
  return scopes.getStore() !== undefined;
}

/** An error keeps the functions on its stack, and their variables, until the stack is read. */
export function forgetStack(error: unknown): void {
  if (error instanceof Error) void error.stack;
}

/** Calls `start`, so that what it creates does not keep the enclosing bodies in memory. */
export function weakly<T>(start: () => T): T {
  return followsBody() ? scopes.run(heldScopes(), start) : start();
}

/**
 * Runs `body` with these leaderships or locks as its asynchronous context. `grant` keeps their
 * scopes alive, because a `WeakScope` does not. A `WeakMap` for that would slow garbage collection.
 */
export function runAsHolder<T>(
  origin: Origin,
  grant: { scopes: readonly Scope[] | undefined },
  holders: readonly Holder[],
  body: () => T,
): T {
  const own = holders.map((holder) => new OwnScope(holder, origin));
  grant.scopes = own;
  return scopes.run(heldScopes().concat(own), body);
}

/** The leadership or lock of the innermost `run()` body around the caller, if any. */
export function currentHolder(): Holder | undefined {
  return enclosingScopes().findLast(({ holder }) => holder !== FREED.holder)?.holder;
}

/** Whether the caller is inside the body of this leadership, at any depth. */
export function isInside(holder: Holder): boolean {
  return enclosingScopes().some((scope) => scope.holder === holder);
}
