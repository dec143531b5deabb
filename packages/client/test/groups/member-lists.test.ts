// A node that joins the cluster reports the members of the start of the log until it catches up.

import { connectWith } from '../../src/index.js';
import { coreOf } from '../../src/internal.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

/** Makes the followers name only the leader in their handshakes and status replies. */
function withLaggingFollowers(ports, leader) {
  const lag = (id, report) =>
    id === leader
      ? report
      : { ...report, members: report.members.filter((it) => it.id === leader) };
  const lagReply = ({ body, ...reply }) => ({
    ...reply,
    body: body.type === 'status' ? { ...body, status: lag(body.status.id, body.status) } : body,
  });
  const dial = ({ handlers, ...options }) => {
    const onWelcome = (welcome) => handlers.onWelcome(lag(welcome.nodeId, welcome));
    const onReplies = (replies) => handlers.onReplies(replies.map(lagReply));
    return ports.dial({ ...options, handlers: { ...handlers, onWelcome, onReplies } });
  };
  return { ...ports, dial };
}

test.for([
  ['a status request', (client) => client.status()],
  ['the search for a leader', () => undefined],
])('a client keeps the members that a follower leaves out in %s', ([, ask]) =>
  withTestCluster({ nodes: 3 }, async (cluster) => {
    const leader = await cluster.leader();
    const { ports } = coreOf(await cluster.connect());
    const client = await connectWith(withLaggingFollowers(ports, leader), [`${leader}:7400`]);
    await ask(client);
    cluster.stop(leader);
    await client.put('key', 'value');
    expect((await client.get('key')).valueText).toBe('value');
  }),
);
