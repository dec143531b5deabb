import type { Access, AuthChange, Principal } from '@raftd/coordinator';

/**
 * A reference model of users and roles. It stores them as a list of facts and does not use the
 * coordinator's tables.
 */
export class PermissionModel {
  isEnabled = false;
  /** `[kind, subject, …]`, such as `['member', user, role]`. */
  #facts: (readonly string[])[] = [['allows', 'admin', 'admin', '']];

  knows(principal: Principal | undefined): principal is Principal {
    if (principal === undefined || this.#find('user', principal.user).length === 0) return false;
    const { user, secret } = principal;
    return secret === undefined || this.#find('secret', user).some((fact) => fact[3] === secret);
  }

  allows(user: string, access: Access, name = ''): boolean {
    const enough = ['admin', access, ...(access === 'observe' ? ['campaign', 'operate'] : [])];
    return this.#find('member', user)
      .flatMap(([, , role = '']) => this.#find('allows', role))
      .some(
        ([, , granted = '', prefix = '']) => enough.includes(granted) && name.startsWith(prefix),
      );
  }

  /** Applies a change that the state machine accepted. */
  follow(change: AuthChange, sender: string | undefined): void {
    const { action, name, roles, permissions, secret } = change;
    const listed = [
      ...roles.map((role) => ['member', name, role]),
      ...permissions.map(({ access, prefix }) => ['allows', name, access, prefix]),
      ...(secret ? [['secret', name, secret.kind, secret.id]] : []),
    ];
    if (action === 'auth-disable') this.isEnabled = false;
    else if (action === 'auth-enable') this.#enable(sender);
    else if (action === 'user-remove' || action === 'role-remove') {
      // Users, roles and prefixes never share a name in these runs.
      this.#facts = this.#facts.filter((fact) => !fact.includes(name));
    } else if (action.endsWith('-revoke') || action === 'secret-remove') {
      for (const fact of listed) this.#drop(...fact);
    } else {
      if (secret?.kind === 'password') this.#drop('secret', name, 'password');
      this.#facts.push(...listed, ...(action === 'user-add' ? [['user', name]] : []));
    }
  }

  #enable(sender: string | undefined): void {
    this.isEnabled = true;
    if (sender === undefined || this.#find('user', sender).length > 0) return;
    this.#facts.push(['user', sender], ['member', sender, 'admin']);
  }

  #find(...start: readonly string[]): readonly (readonly string[])[] {
    return this.#facts.filter((fact) => start.every((part, at) => fact[at] === part));
  }

  #drop(...start: readonly string[]): void {
    const dropped = this.#find(...start);
    this.#facts = this.#facts.filter((fact) => !dropped.includes(fact));
  }
}
