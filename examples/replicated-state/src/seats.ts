import type { Machine } from './replica.js';

/** The customer of each booked seat. */
type Seats = Map<string, string>;

export interface Command {
  readonly type: 'book' | 'cancel';
  readonly seat: string;
  readonly customer: string;
}

/** The seat belongs to another customer. */
export class SeatTaken extends Error {}

export const seats: Machine<Seats, Command, string, [string, string][]> = {
  initial: new Map(),
  apply(state, { type, seat, customer }) {
    // A customer can repeat a command, which makes it safe to retry after an unknown outcome.
    if ((state.get(seat) ?? customer) !== customer) throw new SeatTaken(`${seat} is taken`);
    if (type === 'book') state.set(seat, customer);
    else state.delete(seat);
    return type === 'book' ? `${seat} is booked for ${customer}` : `${seat} is free`;
  },
  save: (state) => [...state],
  restore: (saved) => new Map(saved),
};
