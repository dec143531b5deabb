import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { Arrivals, n1, settings, silent, startNode } from './support.js';

const echo = (request, response) => {
  text(request).then(
    (body) => response.end(`got ${body}`),
    () => undefined,
  );
  return true;
};

function send({ port }, bytes) {
  const socket = connect(port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => void socket.destroy());
  socket.write(bytes);
  return socket;
}

const post = (length, more = '') =>
  `POST / HTTP/1.1\r\nhost: a\r\ncontent-length: ${length}\r\n${more}\r\n`;
const answer = async (socket) => String(await once(socket, 'data'));

test('requests that offer an upgrade to h2c get HTTP/1.1 answers on one connection', async () => {
  const node = await startNode(n1, { routes: [echo] });
  const offer = 'connection: Upgrade, HTTP2-Settings\r\nupgrade: h2c\r\nhttp2-settings: \r\n';
  const socket = send(node, '');
  for (const body of ['one', '', 'three']) {
    socket.write(post(body.length, offer) + body);
    expect(await answer(socket)).toMatch(new RegExp(`^HTTP/1.1 200[^]*got ${body}$`));
  }
});

test('an idle connection stays open for two minutes, and not for ever', async () => {
  const sockets = new Arrivals();
  const noting = ({ socket }) => void sockets.push(socket);
  const node = await startNode(n1, { routes: [noting, echo] });
  expect(await answer(send(node, post(0)))).toContain('Keep-Alive: timeout=120\r\n');
  const socket = await sockets.next();
  await expect.poll(() => socket.timeout).toBeGreaterThanOrEqual(120_000);
});

test('a body may take longer than any timeout while it makes progress', async () => {
  const timeouts = { handshakeTimeoutMs: 200, bodyStallMs: 800 };
  const node = await startNode(n1, { routes: [echo], settings: { ...settings, ...timeouts } });
  const socket = send(node, post(24));
  const answered = answer(socket);
  for (let sent = 0; sent < 24; sent += 1) {
    await sleep(50);
    socket.write('x');
  }
  expect(await answered).toContain(`got ${'x'.repeat(24)}`);
});

test.each([
  ['a stalled body', `${post(10)}half`, /^HTTP\/1.1 408[^]*no part of the body/],
  ['stalled headers', 'GET / HTTP/1.1\r\nho', /^HTTP\/1.1 408[^]*headers must arrive/],
  ['large headers', post(0, `a: ${'a'.repeat(17_000)}\r\n`), /^HTTP\/1.1 431[^]*16384 bytes/],
])('the connection of %s is closed with the cause', async (_, bytes, expected) => {
  const timeouts = { handshakeTimeoutMs: 200, bodyStallMs: 50 };
  const node = await startNode(n1, { routes: [echo], settings: { ...settings, ...timeouts } });
  expect(await text(send(node, bytes))).toMatch(expected);
});

test('a half-closed connection is closed although its answer cannot be written', async () => {
  const sockets = new Arrivals();
  const large = ({ socket }, response) => {
    response.end(Buffer.alloc(64 * 2 ** 20));
    sockets.push(socket);
    return true;
  };
  const node = await startNode(n1, { routes: [large], settings: { ...settings, bodyStallMs: 50 } });
  send(node, post(0)).end();
  const socket = await sockets.next();
  await expect.poll(() => socket.destroyed).toBe(true);
});

test('a connection may have 256 unanswered requests', async () => {
  const seen = [];
  const node = await startNode(n1, { routes: [(_, response) => seen.push(response) > 0] });
  const socket = send(node, post(0).repeat(256)).resume();
  await expect.poll(() => seen.length).toBe(256);
  await Promise.all(seen.map((response) => once(response.end(), 'finish')));
  socket.write(post(0).repeat(1_000));
  await new Promise((resolve) => socket.once('close', resolve));
  expect(seen).toHaveLength(512);
});

test('an exception in a route is logged, and closes only its connection', async () => {
  const errors = new Arrivals();
  const failing = ({ url }) => {
    if (url === '/fails') throw new Error('a bug');
    return false;
  };
  const log = { ...silent, error: errors.push };
  const node = await startNode(n1, { routes: [failing, echo], log });
  expect(await text(send(node, 'GET /fails HTTP/1.1\r\nhost: a\r\n\r\n'))).toBe('');
  expect(await errors.next()).toMatchObject({ event: 'http_failed', path: '/fails' });
  expect(await answer(send(node, post(0)))).toMatch(/^HTTP\/1.1 200/);
});
