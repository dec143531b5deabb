import type { ListenError } from '@raftd/transport';

/** The listen address could not be bound. The message gives the address and a remedy. */
export class ListenFailure extends Error {
  readonly code: ListenError['code'];

  constructor({ code, message }: ListenError) {
    const remedy = code === 'ADDRESS_IN_USE' ? 'stop that process, or choose' : 'choose';
    super(`--listen: ${message}; ${remedy} another address`);
    this.name = 'ListenFailure';
    this.code = code;
  }
}
