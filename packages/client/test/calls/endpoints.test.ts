import type { LeaderHint, Welcome } from '@raftd/protocol';
import { describe, expect, it } from 'vitest';
import { backOffMs } from '../../src/calls/back-off.js';
import { Endpoints, isAddress, parseEndpoints } from '../../src/calls/endpoints.js';
import { RaftdError } from '../../src/base/errors.js';

const hint = (term: number, id: string): LeaderHint =>
  ({ term, id, address: `${id}:7400` }) as LeaderHint;

const welcome = (nodeId: string, leader: LeaderHint | undefined): Welcome =>
  ({
    type: 'welcome',
    clusterId: 'c',
    nodeId,
    leader,
    members: ['n1', 'n2', 'n3'].map((id) => ({ id, address: `${id}:7400` })),
    clusterTimeMs: 0,
    featureLevel: 1,
  }) as unknown as Welcome;

describe('endpoints', () => {
  it('can be one comma-separated string or several strings, with or without ws://', () => {
    const three = ['n1:1', 'n2:2', '[::1]:3'];
    expect(parseEndpoints('ws://n1:1,n2:2, ws://[::1]:3/')).toEqual(three);
    expect(parseEndpoints('n1:1 n2:2\r\n[::1]:3')).toEqual(three);
    expect(parseEndpoints(['n1:1', 'ws://n2:2', '[::1]:3', 'n1:1'])).toEqual(three);
  });

  it('may have empty entries and spaces, but need one address', () => {
    expect(parseEndpoints(['n1:1, ,n2:2,', ''])).toEqual(['n1:1', 'n2:2']);
    for (const none of [[], ' , '])
      expect(() => parseEndpoints(none)).toThrow('must contain at least one address');
  });

  it.each([
    '',
    'n1',
    'n1:0',
    'n1:70000',
    'ftp://n1:1',
    'http://n1:1',
    'user@n1:1',
    'ws://n1:1/x?y',
  ])('are refused by name when malformed: %j', (text) => {
    expect(() => parseEndpoints(text)).toThrow(RaftdError);
    expect(() => parseEndpoints(text)).toThrow(/endpoints/);
  });

  it('may have a path, a default port, a node id and an upper-case scheme', () => {
    const parsed = parseEndpoints('ws://proxy/a/b/,WS://p:8080/raftd,n1=h:1,ws://[::1]');
    expect(parsed).toEqual(['proxy:80/a/b', 'p:8080/raftd', 'h:1', '[::1]:80']);
    expect(parseEndpoints(parsed)).toEqual(parsed);
  });

  it('stop treating a load balancer as the leader once it routes to another node', () => {
    const endpoints = new Endpoints(['balancer:80'], () => 0);
    endpoints.welcomed('balancer:80', welcome('n1', hint(3, 'n1')));
    endpoints.failed('balancer:80');
    endpoints.welcomed('balancer:80', welcome('n2', hint(3, 'n1')));
    expect(endpoints.leaderAddress()).toBe('n1:7400');
  });

  it('K-077: a redirect to the leader of an older term is ignored', () => {
    const endpoints = new Endpoints(['n1:7400'], () => 0);
    expect(endpoints.noteLeader(hint(9, 'n2'), undefined)).toBe(true);
    expect(endpoints.noteLeader(hint(8, 'n3'), undefined)).toBe(false);
    expect(endpoints.leaderAddress()).toBe('n2:7400');
  });

  it('return to a failed leader only when that node itself claims to lead', () => {
    const endpoints = new Endpoints(['n1:7400'], () => 0);
    endpoints.noteLeader(hint(9, 'n2'), undefined);
    endpoints.failed('n2:7400');
    expect(endpoints.leaderAddress()).toBeUndefined();
    expect(endpoints.noteLeader(hint(9, 'n2'), 'n3' as never)).toBe(false);
    expect(endpoints.noteLeader(hint(9, 'n2'), 'n2' as never)).toBe(true);
    expect(endpoints.leaderAddress()).toBe('n2:7400');
    endpoints.failed('n2:7400');
    expect(endpoints.noteLeader(hint(10, 'n3'), 'n1' as never)).toBe(true);
    expect(endpoints.leaderAddress()).toBe('n3:7400');
  });

  it('rotate through the configured and discovered addresses', () => {
    const endpoints = new Endpoints(['seed:1', 'n2:7400'], () => 0);
    expect([endpoints.next(), endpoints.next(), endpoints.next()]).toEqual([
      'seed:1',
      'n2:7400',
      'seed:1',
    ]);
    endpoints.welcomed('seed:1', welcome('n1', undefined));
    expect(endpoints.addresses).toEqual(['seed:1', 'n2:7400', 'n3:7400']);
  });

  it("prefer a node's known working address to its advertised one", () => {
    const endpoints = new Endpoints(['localhost:17400'], () => 0);
    endpoints.welcomed('localhost:17400', welcome('n1', hint(3, 'n1')));
    expect(endpoints.leaderAddress()).toBe('localhost:17400');
  });

  it('are kept when a node reports no members', () => {
    const endpoints = new Endpoints(['gone:7400'], () => 0);
    endpoints.welcomed('n1:7400', welcome('n1', hint(3, 'n1')));
    endpoints.welcomed('n9:7400', { ...welcome('n9', undefined), members: [] });
    expect(endpoints.addresses).toEqual(['gone:7400', 'n1:7400', 'n2:7400', 'n3:7400']);
    endpoints.learned([{ id: 'n9' as never, address: 'n9:7400' }], false);
    expect(endpoints.addresses).toContain('n1:7400');
  });

  it.each([
    ['n2', ['n1:7400', 'n2:7400', 'n3:7400']],
    ['n1', ['n1:7400', 'n2:7400']],
  ])('stop trying a member only if the leader leaves it out: %s', (source, expected) => {
    const endpoints = new Endpoints(['n1:7400'], () => 0);
    endpoints.welcomed('n1:7400', welcome('n1', hint(3, 'n1')));
    const { members, ...rest } = welcome(source, hint(3, 'n1'));
    endpoints.welcomed(`${source}:7400`, { ...rest, members: members.slice(0, 2) });
    const tried = () => [...new Set(members.map(() => endpoints.next()))];
    expect(tried()).toEqual(expected);
    // status() asks these, and must not list a removed member.
    expect(endpoints.addresses).toEqual(['n1:7400', 'n2:7400']);
    endpoints.forget();
    expect(tried()).toEqual(['n1:7400']);
  });

  it('reach a replacement node that reuses an id', () => {
    const endpoints = new Endpoints(['n1:7400'], () => 0);
    endpoints.welcomed('n3:7400', welcome('n3', hint(3, 'n3')));
    const moved = { ...hint(4, 'n3'), address: 'other:7400' };
    expect(endpoints.noteLeader(moved, 'n1' as never)).toBe(true);
    expect(endpoints.leaderAddress()).toBe('other:7400');
    endpoints.learned([{ id: moved.id, address: moved.address }], true);
    expect(endpoints.addresses).toEqual(['n1:7400', 'other:7400']);
    expect(endpoints.idAt('n3:7400')).toBeUndefined();
  });
});

describe('back-off', () => {
  it('is full jitter between a floor and a doubling ceiling with a cap', () => {
    expect(backOffMs(0, () => 0)).toBe(10);
    expect(backOffMs(0, () => 1)).toBe(25);
    expect(backOffMs(3, () => 1)).toBe(200);
    expect(backOffMs(60, () => 1)).toBe(500);
    expect(backOffMs(60, () => 0)).toBe(10);
  });
});

it('refuses endpoints of which no host can exist, but not a list that has a usable one', () => {
  expect(() => parseEndpoints('10.0.0.256:7400,<ip3>:7400')).toThrow(
    /endpoints.*host name.*10\.0\.0\.256/,
  );
  expect(parseEndpoints('10.0.0.256:7400,ws://proxy/raftd')).toHaveLength(2);
});

it.each([
  ['host:7400', true],
  ['[::1]:7400', true],
  ['ws://host:7400', false],
  ['host:7400/path', false],
  ['host', false],
])("%s is a member's address: %s", (text, expected) => {
  expect(isAddress(text)).toBe(expected);
});
