// The rules of the service. Each booked seat is a record, whose value is the customer.

import type { State } from './replica.js';

/** The seat belongs to another customer. */
export class SeatTaken extends Error {}

export function book(seats: State<string>, seat: string, customer: string): string {
  checkOwner(seats, seat, customer);
  seats.set(seat, customer);
  return `${seat} is booked for ${customer}`;
}

export function cancel(seats: State<string>, seat: string, customer: string): string {
  checkOwner(seats, seat, customer);
  seats.delete(seat);
  return `${seat} is free`;
}

/** A customer can repeat a request, so a retry after an unknown outcome needs no id. */
function checkOwner(seats: State<string>, seat: string, customer: string): void {
  if ((seats.get(seat) ?? customer) !== customer) throw new SeatTaken(`${seat} is taken`);
}
