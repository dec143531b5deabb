import type { Scope } from './scope.js';

/**
 * A state of the scope (bounded state space) that `oneOf` builds from several scopes. The first
 * step chooses one of them, and `world` is its index. Before that step, `world` is undefined.
 */
export type Chosen<State> =
  | { readonly world: number; readonly state: State }
  | { readonly world: undefined; readonly state: undefined };

/**
 * Combines scopes into one whose first step chooses among them. Use it when combined bounds would
 * be too large.
 */
export function oneOf<State>(
  name: string,
  worlds: readonly { readonly what: string; readonly scope: Scope<State> }[],
): Scope<Chosen<State>> {
  const scopeOf = (world: number): Scope<State> => {
    const chosen = worlds[world];
    if (chosen === undefined) throw new RangeError(`${name} has no world ${world}`);
    return chosen.scope;
  };
  return {
    name,
    initial: () => ({ world: undefined, state: undefined }),
    successors: (chosen, visit) => {
      if (chosen.world === undefined) {
        for (const [world, { what, scope }] of worlds.entries()) {
          visit(() => what, { world, state: scope.initial() });
        }
        return;
      }
      const { world } = chosen;
      scopeOf(world).successors(chosen.state, (label, state) => {
        visit(label, { world, state });
      });
    },
    encode: (chosen, into) => {
      into.word(chosen.world ?? -1);
      if (chosen.world !== undefined) scopeOf(chosen.world).encode(chosen.state, into);
    },
    violation: ({ world, state }) =>
      world === undefined ? undefined : scopeOf(world).violation(state),
  };
}
