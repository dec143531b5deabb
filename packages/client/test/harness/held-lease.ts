import { HeldLease } from '../../src/leases/held-lease.js';
import { Timekeeper } from '../../src/time/timekeeper.js';
import { World } from './world.js';

/** A lease of 10 s without a cluster. The test supplies the replies to its renewals. */
export function heldLease(graceOf?) {
  const world = new World();
  world.block(1_000);
  const plain = world.ports(undefined);
  const ports = { ...plain, time: new Timekeeper(plain.clock) };
  const now = () => ports.time.now();
  const lease = new HeldLease(ports, 'lease', 10_000, now(), graceOf?.(now()));
  /** Sends a renewal, and returns the function that delivers its reply. */
  const send = (sentOver?) => {
    const [attempt, sentAt] = [lease.nextAttempt(), now()];
    lease.sent(attempt, { firstSentAt: sentAt, sentOver });
    const usual = { outcome: 'renewed', attempt, lastAttempt: attempt, applied: true, grants: [] };
    return (result?) => lease.renewed({ ...usual, ...result }, sentAt);
  };
  return { world, ports, lease, now, send };
}
