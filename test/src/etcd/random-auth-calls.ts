import { Random } from '../random.js';
import { base64, type Message } from './clients.js';

export const USERS = ['u1', 'u2'] as const;
const ROLES = ['r1', 'admin'];
/** In byte order. */
const KEYS = ['\0', 'a', 'a\0', 'a/', 'a/1', 'a0', 'b', 'c', 'd', '\xff'];

type RandomCall = readonly [method: string, request: Message];

/** Generates changes to roles and their holders, and calls that depend on them. */
export class RandomAuthCalls extends Random {
  readonly #ranges = new Map<string, Message>();

  /** A call of the Auth service. It keeps `USERS` and their passwords. */
  management(): RandomCall {
    const roll = this.below(100);
    const user = this.pick([...USERS, ...USERS, 'other', '']);
    const role = this.pick([...ROLES, ...ROLES, ...ROLES, 'other', '']);
    if (roll < 30) {
      const perm = { ...this.#keysOf(role), permType: this.below(3) };
      return ['RoleGrantPermission', { name: role, perm }];
    }
    if (roll < 45) {
      const keys = roll < 33 ? this.#keys() : this.#keysOf(role);
      return ['RoleRevokePermission', { role, ...keys }];
    }
    if (roll < 57) return ['UserGrantRole', { user, role }];
    if (roll < 61) return ['UserRevokeRole', { name: user, role }];
    if (roll < 71) return ['RoleAdd', { name: role }];
    if (roll < 74) return ['RoleDelete', { role }];
    if (roll < 84) return ['RoleGet', { role }];
    if (roll < 89) return ['UserGet', { name: user }];
    if (roll < 92) return ['UserAdd', { name: user, options: { no_password: true } }];
    if (roll < 95) return ['UserDelete', { name: this.pick(['other', 'root']) }];
    if (roll < 96) return ['UserRevokeRole', { name: 'root', role: 'root' }];
    return [this.pick(['UserList', 'RoleList']), {}];
  }

  /** A call that reads or writes keys. */
  access(): RandomCall {
    const range = this.#keys();
    const put = { key: this.#keys()['key'], value: base64('v'), prev_kv: this.below(4) === 0 };
    const remove = { ...this.#keys(), prev_kv: this.below(4) === 0 };
    // Difference: in a transaction, etcd returns a put's previous record without read permission.
    const request_put = { ...put, prev_kv: false };
    const failure = [this.pick<Message>([{ request_put }, { request_delete_range: remove }])];
    return this.pick<RandomCall>([
      ['Range', range],
      ['Range', { ...range, serializable: true }],
      ['Put', put],
      ['DeleteRange', remove],
      ['Txn', { compare: [range], failure }],
    ]);
  }

  /**
   * Always gives a role the same range for a first key. Difference: if it has several, etcd can add
   * a repeated permission instead of replacing it.
   */
  #keysOf(role: string): Message {
    const keys = this.#keys();
    const id = `${role} ${keys['key']}`;
    if (!this.#ranges.has(id)) this.#ranges.set(id, keys);
    return this.#ranges.get(id) as Message;
  }

  /** Difference: etcd 3.4 accepts permissions for empty ranges, which 3.5 and raftd refuse. */
  #keys(): Message {
    const at = this.below(KEYS.length);
    const end = this.pick(['', '', '\0', ...KEYS.slice(at + 1, at + 5)]);
    return { key: base64(KEYS[at] as string), range_end: base64(end) || undefined };
  }
}
