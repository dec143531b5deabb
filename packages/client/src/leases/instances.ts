import type { ClientCommand, LeaseId, LeaseInstance } from '@raftd/protocol';

// A lease id that the caller chose may be used again after its lease has ended. So each such lease
// also gets a random string, called its instance. A command that names the instance cannot affect a
// later lease with the same id.

const instancesOfHandles = new WeakMap<object, LeaseInstance>();

/** Makes the commands for `handle` name this instance. */
export function setInstance(handle: { readonly id: LeaseId }, instance: string | undefined): void {
  if (instance !== undefined) instancesOfHandles.set(handle, { lease: handle.id, instance });
}

/** The instance that `setInstance` gave to this handle, if any. */
export function instanceOf(handle: object): string | undefined {
  return instancesOfHandles.get(handle)?.instance;
}

/** Restricts a command to the instances of these leases. A plain id means any lease with it. */
export function forLeases<C extends ClientCommand>(command: C, leases: readonly unknown[]): C {
  const instances: LeaseInstance[] = [];
  // A loop, because `flatMap` is slow and this runs for every put and renewal.
  for (const lease of leases) {
    const instance = instancesOfHandles.get(lease as object);
    if (instance !== undefined) instances.push(instance);
  }
  return instances.length === 0 ? command : { ...command, instances };
}
