const ownBodies = new WeakSet<object>();

/**
 * Marks a body that the client itself passes to a `run` method, as for jobs and shards. It calls
 * `raiseFirst` before each piece of the program's work, and leaves nothing behind when it returns.
 */
export function asOwnBody<Body extends object>(body: Body): Body {
  ownBodies.add(body);
  return body;
}

export function isOwnBody(body: object): boolean {
  return ownBodies.has(body);
}
