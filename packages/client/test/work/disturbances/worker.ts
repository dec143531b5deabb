import { connectWith } from '../../../src/index.js';
import { coreOf } from '../../../src/internal.js';
import { errorBody } from '@raftd/protocol';

/** A client whose connections pass through a proxy that can close them and delay their replies. */
export async function workerBehindProxy(cluster, options, onEvent) {
  // Only the virtual process of this client is used.
  const host = await cluster.connect();
  const { ports } = coreOf(host);
  await host.close();
  const open = new Set<() => void>();
  const worker = {
    /** Pass this to `freeze` and `thaw`. */
    host,
    isRefused: false,
    delayMs: 0,
    /** No reply is delayed beyond this time. */
    delayUntilMs: 0,
    sleep: (ms) => new Promise((resolve) => ports.timers.after(ms, resolve)),
    closeConnections() {
      for (const close of [...open]) close();
    },
  };

  function dial({ handlers, ...target }) {
    let lastDueMs = 0;
    const delayed = (handle) => (frame) => {
      const { nowMs } = cluster;
      const deliver = () => open.has(close) && handle(frame);
      lastDueMs = Math.max(lastDueMs, Math.min(nowMs + worker.delayMs, worker.delayUntilMs));
      if (lastDueMs < nowMs) deliver();
      else ports.timers.after(lastDueMs - nowMs, deliver);
    };
    const onClose = (error) => open.delete(close) && handlers.onClose(error);
    const close = () => {
      wire.close();
      onClose(errorBody('UNAVAILABLE', 'the proxy closed the connection'));
    };
    const entries = Object.entries(handlers).map(([name, handle]) => [name, delayed(handle)]);
    const wire = ports.dial({ ...target, handlers: { ...Object.fromEntries(entries), onClose } });
    open.add(close);
    if (worker.isRefused) ports.timers.after(1, close);
    onEvent(worker.isRefused ? 'dial refused' : 'dial');
    const send = (requests) => {
      for (const { type } of requests) onEvent(type);
      wire.send(requests);
    };
    return { send, close: () => wire.close() };
  }

  const note = ({ event }) => onEvent(event);
  const log = { debug: note, info: note, warn: note, error: note };
  const addresses = cluster.nodes.map((node) => `${node}:7400`);
  const client = await connectWith({ ...ports, dial, log }, addresses, options);
  return Object.assign(worker, { client });
}
