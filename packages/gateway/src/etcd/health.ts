import { type Incoming, untilAborted } from '../call.js';
import { EtcdError } from './errors.js';

// The gRPC health service. As in etcd, it needs no login, knows only the server as a whole (the
// empty service name), and reports that the process serves calls, with or without a leader.

const SERVING = 1;
const SERVICE_UNKNOWN = 3;

async function statusOf(incoming: Incoming): Promise<number> {
  const { service } = (await incoming.request()) as { readonly service: string };
  return service === '' ? SERVING : SERVICE_UNKNOWN;
}

/** Serves `Health/Check`. Fails with NotFound for any service name but the empty one. */
export async function check(incoming: Incoming): Promise<object> {
  const status = await statusOf(incoming);
  if (status === SERVICE_UNKNOWN) throw new EtcdError('NotFound', 'unknown service');
  return { status };
}

/** Sends the status. The stream stays open until the node stops. */
export async function watch(incoming: Incoming): Promise<undefined> {
  incoming.send({ status: await statusOf(incoming) });
  return untilAborted(incoming.signal(), () => () => undefined);
}
