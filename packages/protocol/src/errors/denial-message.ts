import type { Refusal } from '@raftd/coordinator';

/** The error message for a PERMISSION_DENIED refusal. */
export function denialMessage(refusal: Extract<Refusal, { code: 'PERMISSION_DENIED' }>): string {
  const { user, lacking, name } = refusal;
  const missing = `user ${user} lacks the ${lacking} permission`;
  switch (lacking) {
    case 'lease':
      return `lease ${name} does not belong to user ${user}`;
    case 'session':
      return `the session does not belong to user ${user}`;
    case 'grant':
      return `the fencing token of election ${name} does not belong to user ${user}`;
    case 'read':
    case 'write':
      return `${missing} for the key or range at "${Buffer.from(name, 'latin1').toString()}"`;
    case 'observe':
    case 'campaign':
    case 'operate':
    case 'monitor':
    case 'admin':
    case 'backup':
      return name === '' ? missing : `${missing} for election ${name}`;
  }
}
