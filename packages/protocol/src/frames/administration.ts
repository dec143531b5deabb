import { assertNever } from '../assert.js';
import {
  bytes,
  expectLength,
  flag,
  list,
  name,
  natural,
  optional,
  row,
  taggedRow,
  unknownTag,
} from '../wire/fields.js';
import { MEMBER_CHANGE, REPLY } from '../wire/tags.js';
import type { MemberChange, ReplyBody, StateCheck } from './frames.js';
import { index, packSnapshot, readSnapshot, termOf } from './log-positions.js';
import {
  NAME_CHARS_MAX,
  nodeId,
  packConfiguration,
  packIdentity,
  readConfiguration,
  readIdentity,
} from './members.js';

const ANY = Number.MAX_SAFE_INTEGER;

export function packMemberChange(change: MemberChange): readonly unknown[] {
  const tag = MEMBER_CHANGE[change.type];
  switch (change.type) {
    case 'add':
      return [tag, change.id, change.address, change.replaces];
    case 'join':
      return [tag, change.id, change.address, change.incarnation, change.rejoin];
    case 'remove':
      return [tag, change.id, change.force];
    case 'promote':
      return [tag, change.id];
    default:
      return assertNever(change);
  }
}

export function readMemberChange(value: unknown): MemberChange {
  const fields = taggedRow(value, 'change');
  const id = nodeId(fields[1], 'id');
  switch (fields[0]) {
    case MEMBER_CHANGE.add: {
      expectLength(fields, 'add', 4);
      const replaces = optional(fields[3], (other) => nodeId(other, 'replaces'));
      return { type: 'add', id, address: address(fields[2]), replaces };
    }
    case MEMBER_CHANGE.join:
      expectLength(fields, 'join', 5);
      return {
        type: 'join',
        id,
        address: address(fields[2]),
        incarnation: name(fields[3], 'incarnation', NAME_CHARS_MAX),
        rejoin: flag(fields[4], 'rejoin'),
      };
    case MEMBER_CHANGE.remove:
      expectLength(fields, 'remove', 3);
      return { type: 'remove', id, force: flag(fields[2], 'force') };
    case MEMBER_CHANGE.promote:
      expectLength(fields, 'promote', 2);
      return { type: 'promote', id };
    default:
      throw unknownTag('change', fields[0]);
  }
}

function address(value: unknown): string {
  return name(value, 'address', NAME_CHARS_MAX);
}

export function packStateCheck({ index, checksum }: StateCheck): readonly unknown[] {
  return [index, checksum];
}

export function readStateCheck(value: unknown): StateCheck {
  const fields = row(value, 'check', 2);
  return { index: index(fields[0], 'index'), checksum: natural(fields[1], 'checksum') };
}

type AdminReply = Extract<
  ReplyBody,
  { readonly type: 'members' | 'transferred' | 'backup-part' | 'state-checks' }
>;

export function packAdminReply(body: AdminReply): readonly unknown[] {
  switch (body.type) {
    case 'members': {
      const { cluster, configuration, configurationIndex, committed } = body;
      const members = packConfiguration(configuration);
      return [packIdentity(cluster), members, configurationIndex, committed];
    }
    case 'transferred':
      return [body.term, body.leader];
    case 'backup-part': {
      const snapshot = body.snapshot === undefined ? undefined : packSnapshot(body.snapshot);
      return [body.id, snapshot, body.bytes, body.last, body.checksum];
    }
    case 'state-checks':
      return body.checks.map(packStateCheck);
    default:
      return assertNever(body);
  }
}

export function readAdminReply(tag: unknown, value: unknown): AdminReply {
  switch (tag) {
    case REPLY.members: {
      const fields = row(value, 'members', 4);
      return {
        type: 'members',
        cluster: readIdentity(fields[0]),
        configuration: readConfiguration(fields[1]),
        configurationIndex: index(fields[2], 'configurationIndex'),
        committed: flag(fields[3], 'committed'),
      };
    }
    case REPLY.transferred: {
      const fields = row(value, 'transferred', 2);
      const leader = nodeId(fields[1], 'leader');
      return { type: 'transferred', term: termOf(fields[0], 'term'), leader };
    }
    case REPLY['backup-part']: {
      const fields = row(value, 'backup-part', 5);
      return {
        type: 'backup-part',
        id: natural(fields[0], 'id'),
        snapshot: optional(fields[1], readSnapshot),
        bytes: bytes(fields[2], 'bytes', ANY),
        last: flag(fields[3], 'last'),
        checksum: natural(fields[4], 'checksum'),
      };
    }
    case REPLY['state-checks']:
      return { type: 'state-checks', checks: list(value, 'checks', ANY, readStateCheck) };
    default:
      throw unknownTag('reply', tag);
  }
}
