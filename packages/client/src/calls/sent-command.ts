// What a call keeps until its command is answered. These are classes, because V8 pretenures
// literals only: if many calls wait at one garbage collection, as when a process starts its
// elections, it would allocate those of all later calls in the old generation.

import type {
  ClientCommand,
  LeaseId,
  LoggedCommand,
  SessionId,
  Stamp,
  WritePlace,
} from '@raftd/protocol';
import type { Lane } from './call-body.js';
import type { LaneSession } from './lane-session.js';

export class CommandBody {
  readonly type = 'command';
  readonly lane: Lane;
  readonly command: ClientCommand;

  constructor(lane: Lane, command: ClientCommand) {
    this.lane = lane;
    this.command = command;
  }
}

export class SentStamp implements Stamp {
  readonly session: SessionId;
  readonly openedAtMs: number;
  readonly sequence: number;
  readonly mark: number;

  constructor({ id, openedAtMs }: LaneSession, sequence: number, mark: number) {
    this.session = id;
    this.openedAtMs = openedAtMs;
    this.sequence = sequence;
    this.mark = mark;
  }
}

export class SentPlace implements WritePlace {
  readonly after: number;
  readonly otherSession: SessionId;

  constructor(after: number, otherSession: SessionId) {
    this.after = after;
    this.otherSession = otherSession;
  }
}

export class SentCommand {
  readonly stamp: Stamp;
  readonly command: ClientCommand;

  constructor(stamp: Stamp, command: ClientCommand) {
    this.stamp = stamp;
    this.command = command;
  }
}

export class SentRequest {
  readonly type = 'command';
  readonly requestId: number;
  readonly payload: Uint8Array;
  readonly logged: LoggedCommand;
  readonly place: WritePlace | undefined;

  constructor(requestId: number, payload: Uint8Array, logged: LoggedCommand, place?: WritePlace) {
    this.requestId = requestId;
    this.payload = payload;
    this.logged = logged;
    this.place = place;
  }
}

export class SentRenewal {
  readonly lease: LeaseId;
  readonly attempt: number;

  constructor(lease: LeaseId, attempt: number) {
    this.lease = lease;
    this.attempt = attempt;
  }
}
