import type { Operation } from '@raftd/protocol';
import { ADMINISTRATOR, PLAIN_KEYS } from '../../harnesses/workload/names.js';
import { type HistoryContext, wasRejected } from './canonical-log.js';
import { describeCaller, describeCommand, nameEntry, type StormChecker } from './checker.js';
import { asNative, isKeyCommand } from './key-commands.js';

const isPlain = (key: string): boolean => key.startsWith(PLAIN_KEYS.start);

/**
 * Checks invariants A1, A2 and A4 for the only permissions that storms change: the `worker` role's
 * access to the keys without leases. A command must be permitted at its position in the log, and a
 * read at some position during the call.
 */
export function permissionsEnforced({ broken }: HistoryContext): StormChecker {
  let isEnabled = false;
  const denied = new Set<string>();
  /** The index of the last entry after which workers could read. */
  let readableAt = 0;
  const lacks = (step: Operation): boolean =>
    isPlain('key' in step ? step.key : step.start) &&
    denied.has(step.type === 'get' ? 'read' : 'write');

  return {
    ids: ['A1', 'A2', 'A4'],
    onEntry: (entry) => {
      const { logged, result, isRepeat } = entry;
      if (logged?.stamp === undefined || isRepeat || wasRejected(result)) return;
      const { principal } = logged;
      const command =
        logged.command.type === 'etcd-txn' ? asNative(logged.command.txn) : logged.command;
      if (command.type === 'auth-change' && result.type === 'done') {
        isEnabled ||= command.action === 'auth-enable';
        for (const { access } of command.permissions) {
          if (command.action === 'role-revoke') denied.add(access);
          else denied.delete(access);
        }
      }
      if (!isKeyCommand(command)) return;
      const compared = command.type === 'txn' ? command.compares : [];
      const steps = command.type === 'txn' ? [...command.success, ...command.failure] : [command];
      const needs = [...steps, ...compared.map(({ key }) => ({ type: 'get', key }) as const)];
      const isForbidden = isEnabled && principal?.user !== ADMINISTRATOR && needs.some(lacks);
      const what = `${nameEntry(entry)}, ${describeCommand(logged)},`;
      if (result.type !== 'refused') {
        if (isForbidden) broken('A1', `${what} succeeded without permission`);
      } else if (result.refusal.code === 'PERMISSION_DENIED' && !isForbidden) {
        broken('A4', `${what} was denied although it is permitted`);
      }
    },
    afterEntry: ({ index }) => {
      if (!isEnabled || !denied.has('read')) readableAt = index;
    },
    onReturned: (asked, outcome) => {
      const { call, client, floorIndex } = asked;
      if (outcome.type !== 'answered' || client === ADMINISTRATOR || readableAt >= floorIndex)
        return;
      const isRead = call.type === 'get' && !call.stale && isPlain(call.key);
      if (!isRead && call.type !== 'range' && call.type !== 'past-range') return;
      broken('A2', `the ${call.type} ${describeCaller(asked)} was answered without permission`);
    },
  };
}
