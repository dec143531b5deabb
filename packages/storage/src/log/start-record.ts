import type {
  ConfigurationMember,
  LogIndex,
  LogPosition,
  LogStart,
  MemberRole,
  NodeId,
  Snapshot,
  Term,
} from '@raftd/raft';
import type { SnapshotFile } from '../snapshots/snapshot-file.js';
import { decodeDocument, encodeDocument, isRecord } from './meta.js';

/** Describes where the compacted log begins, and the snapshot file that covers earlier entries. */
export interface StartRecord {
  readonly start: LogStart;
  readonly file: SnapshotFile;
}

export function encodeStart({ start, file }: StartRecord): Buffer {
  const { snapshot, base } = start;
  const { parts, bytes, checksum } = file;
  return encodeDocument({ snapshot, base, file: { parts, bytes, checksum } });
}

export function decodeStart(encoded: Uint8Array): StartRecord | undefined {
  const value = decodeDocument(encoded);
  if (!isRecord(value) || !isRecord(value['file'])) return undefined;
  const snapshot = readSnapshot(value['snapshot']);
  const base = readPosition(value['base']);
  const { parts, bytes, checksum } = value['file'];
  if (snapshot === undefined || base === undefined) return undefined;
  if (typeof parts !== 'number' || typeof bytes !== 'number') return undefined;
  if (typeof checksum !== 'number') return undefined;
  const { index, term } = snapshot;
  return { start: { snapshot, base }, file: { index, term, parts, bytes, checksum } };
}

function readPosition(value: unknown): LogPosition | undefined {
  if (!isRecord(value)) return undefined;
  const { index, term } = value;
  if (typeof index !== 'number' || typeof term !== 'number') return undefined;
  return { index: index as LogIndex, term: term as Term };
}

function readSnapshot(value: unknown): Snapshot | undefined {
  const position = readPosition(value);
  if (!isRecord(value) || position === undefined) return undefined;
  const { clusterTimeMs, configuration, configurationIndex } = value;
  if (typeof clusterTimeMs !== 'number' || typeof configurationIndex !== 'number') return undefined;
  if (!isRecord(configuration) || !Array.isArray(configuration['members'])) return undefined;
  const members: ConfigurationMember[] = [];
  for (const one of configuration['members'] as readonly unknown[]) {
    const member = readMember(one);
    if (member === undefined) return undefined;
    members.push(member);
  }
  return {
    ...position,
    clusterTimeMs,
    configuration: { members },
    configurationIndex: configurationIndex as LogIndex,
  };
}

function readMember(value: unknown): ConfigurationMember | undefined {
  if (!isRecord(value)) return undefined;
  const { id, incarnation, address, role, replaces } = value;
  if (typeof id !== 'string' || typeof incarnation !== 'string') return undefined;
  if (typeof address !== 'string' || !isRole(role)) return undefined;
  return {
    id: id as NodeId,
    incarnation,
    address,
    role,
    replaces: typeof replaces === 'string' ? (replaces as NodeId) : undefined,
  };
}

const ROLES: Readonly<Record<MemberRole, true>> = {
  voter: true,
  learner: true,
  joining: true,
  leaving: true,
};

function isRole(value: unknown): value is MemberRole {
  return typeof value === 'string' && Object.hasOwn(ROLES, value);
}
