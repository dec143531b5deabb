import net from 'node:net';

import type { Answer, Order } from './orders.js';

/**
 * Preloaded into a worker, so that tests can change its wall clock and network routes without
 * modifying the client library.
 */
const routes = JSON.parse(process.env['RAFTD_TEST_ROUTES'] ?? '{}') as Record<string, number>;
const connect = net.connect as (options: net.TcpNetConnectOpts) => net.Socket;
net.connect = ((options: net.TcpNetConnectOpts) => {
  const port = routes[`${options.host}:${options.port}`] ?? options.port;
  return connect({ ...options, port });
}) as typeof net.connect;

const steps: { readonly atNs: bigint; readonly byMs: number }[] = [];
const unmovedMs = Date.now;
Date.now = () => {
  const nowNs = process.hrtime.bigint();
  const due = steps.filter(({ atNs }) => atNs <= nowNs);
  return due.reduce((ms, { byMs }) => ms + byMs, unmovedMs());
};

process.on('message', (order: Order) => {
  if (order.type !== 'step-clock') return;
  steps.push(order);
  process.send?.({ type: 'clock-set' } satisfies Answer);
});
