import type { ListenError } from '@raftd/transport';

/** The address could not be bound; `code` says why, the message names it and what to do. */
export class ListenFailure extends Error {
  readonly code: ListenError['code'];

  constructor({ code, message }: ListenError) {
    const remedy = code === 'ADDRESS_IN_USE' ? 'stop that process, or choose' : 'choose';
    super(`--listen: ${message}; ${remedy} another address`);
    this.name = 'ListenFailure';
    this.code = code;
  }
}
