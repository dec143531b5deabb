import { assert, violated } from './assert.js';
import type { Configuration, ConfigurationMember, MemberRole, NodeId } from './types.js';

const ROLES: readonly MemberRole[] = ['voter', 'learner', 'joining', 'leaving'];

/** Encodes a configuration entry as deterministic, ASCII-only JSON. */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  const rows = configuration.members.map(({ id, incarnation, address, role, replaces }) => [
    id,
    incarnation,
    address,
    role,
    replaces ?? null,
  ]);
  const text = JSON.stringify(rows).replace(/[^\x20-\x7e]/g, escapeUnit);
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}

/** @throws {InvariantViolation} if the payload is not a valid configuration. */
export function decodeConfiguration(payload: Uint8Array): Configuration {
  let text = '';
  for (const byte of payload) text += String.fromCharCode(byte);
  const rows: unknown = JSON.parse(text);
  assert(Array.isArray(rows) && rows.length > 0, 'configuration must be a non-empty array');
  return { members: rows.map(readMember) };
}

function readMember(row: unknown): ConfigurationMember {
  if (!Array.isArray(row)) return violated('member must be an array');
  const [id, incarnation, address, role, replaces] = row as readonly unknown[];
  const isValid =
    typeof id === 'string' && typeof incarnation === 'string' && typeof address === 'string';
  if (!isValid || !ROLES.includes(role as MemberRole)) {
    return violated(`invalid member in a configuration: ${JSON.stringify(row)}`);
  }
  return {
    id: id as NodeId,
    incarnation,
    address,
    role: role as MemberRole,
    replaces: typeof replaces === 'string' ? (replaces as NodeId) : undefined,
  };
}

function escapeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
