import fc from 'fast-check';
import { expect, test } from 'vitest';
import { packReply, readReply } from '../src/frames/replies.js';
import {
  DEFAULT_WIRE_LIMITS as limits,
  decodeClientFrame,
  decodeCommand,
  decodeServerFrame,
  encodeClientCommand,
  encodeClientFrame,
  encodeCommand,
  encodeServerFrame,
  withPrincipal,
} from '../src/index.js';
import { clientCommand, stamp } from './arbitraries.js';
import { name, option } from './basic-arbitraries.js';

const logged = fc.record({
  stamp,
  command: clientCommand,
  principal: fc.record({ user: name, secret: option(name) }),
});

test('the leader can name the sender of any command, and a client cannot', () => {
  fc.assert(
    fc.property(logged, (value) => {
      const payload = withPrincipal(
        encodeClientCommand(value.stamp, value.command),
        value.principal,
      );
      expect(payload).toEqual(encodeCommand(value));
      expect(decodeCommand(payload)).toEqual({ ok: true, value });
      const frame = encodeClientFrame({
        type: 'requests',
        requests: [{ type: 'command', requestId: 1, payload }],
      });
      expect(decodeClientFrame(frame, limits).value).toMatchObject({
        requests: [],
        refused: [{ error: { code: 'INVALID_ARGUMENT' } }],
      });
    }),
  );
});

test.each([2, 3])('a version %i client is sent only codes and fields that it knows', (version) => {
  const sent = (body) => {
    const bytes = encodeServerFrame(
      { type: 'replies', replies: [{ requestId: 1, body }] },
      version,
    );
    return decodeServerFrame(bytes, limits, version).value.replies[0].body;
  };
  const result = { type: 'refused', refusal: { code: 'UNAUTHENTICATED' } };
  expect(sent({ type: 'command', result }).error.code).toBe('UNSUPPORTED_VERSION');
  const handOver = { election: 'e', cause: 'paused', reason: '', atMs: 1, atWallMs: 1 };
  const history = {
    election: 'e',
    handOvers: [{ ...handOver, user: 'u' }],
    more: false,
    refusedWrites: 0,
  };
  const reply = sent({ type: 'query', result: { type: 'election-history', revision: 1, history } });
  expect(reply.result.history.handOvers).toEqual([handOver]);
});

test('a client before version 5 is not sent permissions for key ranges or backups', () => {
  const permissions = [
    { access: 'read', prefix: 'a' },
    { access: 'read', prefix: 'k', end: '' },
    { access: 'backup', prefix: '' },
  ];
  const auth = { enabled: true, users: [], roles: [{ name: 'r', permissions }] };
  const body = { type: 'query', result: { type: 'auth-show', revision: 1, auth } };
  const shown = (version) =>
    readReply(packReply({ requestId: 1, body }, version), version).body.result.auth.roles[0];
  expect([shown(4).permissions, shown(5).permissions]).toEqual([[permissions[0]], permissions]);
});
