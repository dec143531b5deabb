import type { ClientCommand, Stamp } from '../commands/commands.js';
import type { State } from '../state/state.js';

/** The action and arguments of an administrative command, without any secret. */
export type Audited = Readonly<Record<string, unknown>> & { readonly action: string };

const OPERATOR_COMMAND = /^(election-|etcd-(compact|advance))/;

/** Describes a command for the audit log, before it runs. Undefined if it is not audited. */
export function audited(state: State, stamp: Stamp, command: ClientCommand): Audited | undefined {
  if (command.type === 'auth-change') {
    const { action, name, roles, permissions, secret } = command;
    return { action, name, roles, permissions, secretId: secret?.id, secretKind: secret?.kind };
  }
  if (command.type === 'semaphore-configure') {
    // To an operator, new permits are the same event whichever command set them.
    const { election, permits } = command;
    const isSame = state.elections.get(election)?.settings.permits === permits;
    return isSame ? undefined : { action: 'election-configure', election, permits };
  }
  const isRelease =
    command.type === 'lease-revoke' || command.type === 'withdraw' || command.type === 'release';
  const lease = isRelease ? state.leases.get(command.lease) : undefined;
  const endsOthers =
    lease !== undefined && lease.campaigns.size > 0 && lease.owner !== stamp.session;
  if (!endsOthers && !OPERATOR_COMMAND.test(command.type)) return undefined;
  const { type, ...fields } = command;
  return { action: type, ...fields };
}
