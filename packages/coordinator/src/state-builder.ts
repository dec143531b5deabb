import { assertNever } from './assert.js';
import { addCampaignId, addCandidate, createElection } from './elections.js';
import { addGrant, isInUse, setDeadline } from './grants.js';
import { ownBytes } from './own-bytes.js';
import { addHandOver } from './history.js';
import { addLease } from './leases.js';
import { addSession, endsAtMs } from './sessions.js';
import { campaignBytes, prefixBytes, reasonBytes, recordBytes, replyBytes } from './sizes.js';
import { expectWhole } from './snapshot-error.js';
import type { SnapshotHead, SnapshotRecord } from './snapshot-parts.js';
import {
  createState,
  type Election,
  type GrantEnd,
  type Lease,
  REPLY_NOT_KEPT,
  type Session,
  type State,
} from './state.js';
import type { CampaignId, HandOver, KeyRecord, LeaderRecord, LeaseId } from './types.js';

type RecordOf<T extends SnapshotRecord['type']> = Extract<SnapshotRecord, { type: T }>;

/** The order in which they come; what belongs to a record follows it at once. */
const KINDS = ['session', 'lease', 'election', 'fence', 'hand-over', 'key'] as const;
type Kind = (typeof KINDS)[number];

interface Names {
  has(name: string): boolean;
}

/** An election has many hand-overs. */
const NO_NAMES: Names = new Set<string>();

/**
 * A state from the records of a snapshot. The chapters' own functions make them, so that what is
 * derived (deadlines, bytes, the keys of a lease) is as it would be had the log been applied.
 */
export class StateBuilder {
  readonly #state: State = createState();
  /** Records that the head has announced and that have not come. */
  readonly #missing: Record<Kind, number>;
  #kind: Kind = 'session';
  /** Records still to come that belong to the last one of `#kind`. */
  #following = 0;
  #session: Session | undefined;
  #lease: Lease | undefined;
  #election: Election | undefined;
  /** Shared grants of `#election` still to come, before its queue. */
  #sharing = 0;
  /** Campaigns named by their leases and not yet by their elections. */
  #unclaimed = 0;

  constructor(head: SnapshotHead) {
    const { appliedIndex, clusterTimeMs, wallOffsetMs, revision, token } = head;
    const { featureLevel, settings } = head;
    const counters = { appliedIndex, clusterTimeMs, wallOffsetMs, revision, token };
    Object.assign(this.#state, { ...counters, featureLevel, settings });
    this.#missing = {
      session: head.sessions,
      lease: head.leases,
      election: head.elections,
      fence: head.fences,
      'hand-over': head.handOvers,
      key: head.keys,
    };
  }

  /** @throws {SnapshotError} */
  add(record: SnapshotRecord): void {
    switch (record.type) {
      case 'session':
        return this.#addSession(record);
      case 'reply':
        return this.#addReply(record);
      case 'lease':
        this.#begin('lease', record.lease.id, this.#state.leases, record.campaignIds);
        this.#lease = addLease(this.#state, record.lease);
        return;
      case 'campaign-id':
        return this.#addCampaignId(record);
      case 'election':
        return this.#addElection(record);
      case 'shared-grant':
        return this.#addSharedGrant(record);
      case 'candidate':
        return this.#addCandidate(record);
      case 'fence':
        this.#begin('fence', record.fence.resource, this.#state.fences, 0);
        expectWhole(record.fence.token <= this.#state.token, 'a fence is above all tokens');
        this.#state.fences.set(record.fence.resource, record.fence);
        return;
      case 'hand-over':
        return this.#addHandOver(record.handOver);
      case 'key':
        return this.#addKey(record.key);
      /* v8 ignore next */
      default:
        return assertNever(record);
    }
  }

  /** @throws {SnapshotError} */
  finish(): State {
    for (const kind of KINDS) {
      expectWhole(this.#missing[kind] === 0, `${this.#missing[kind]} ${kind} records are missing`);
    }
    expectWhole(this.#following === 0, `${this.#following} records are missing at the end`);
    expectWhole(this.#unclaimed === 0, `${this.#unclaimed} campaigns are in no election`);
    return this.#state;
  }

  #begin(kind: Kind, name: string, known: Names, following: number): void {
    expectWhole(this.#following === 0, `records are missing before ${kind} ${name}`);
    if (kind !== this.#kind) {
      const isLater = KINDS.indexOf(kind) > KINDS.indexOf(this.#kind);
      expectWhole(isLater, `${kind} ${name} comes after a ${this.#kind}`);
      this.#kind = kind;
    }
    expectWhole(!known.has(name), `${kind} ${name} comes twice`);
    this.#missing[kind] -= 1;
    this.#following = following;
  }

  /** What comes now belongs to the last record of that kind. */
  #follow(kind: Kind): void {
    expectWhole(this.#kind === kind && this.#following > 0, `something belongs to no ${kind}`);
    this.#following -= 1;
  }

  #addSession({ session, replies }: RecordOf<'session'>): void {
    const { settings } = this.#state;
    expectWhole(settings !== undefined, 'there are sessions, but no settings');
    this.#begin('session', session.id, this.#state.sessions, replies);
    this.#session = addSession(this.#state, session);
    this.#state.deadlines.sessions.set(this.#session, endsAtMs(this.#session, settings));
  }

  #addReply({ sequence, result }: RecordOf<'reply'>): void {
    this.#follow('session');
    const session = this.#session;
    const isNew = session?.replies.has(sequence) === false;
    expectWhole(session !== undefined && isNew, `reply ${sequence} comes twice`);
    this.#state.sessions.edit(session).replies.set(sequence, result ?? REPLY_NOT_KEPT);
    if (result !== undefined) this.#state.sessions.weigh(session, replyBytes(result));
  }

  #addCampaignId({ campaignId, election }: RecordOf<'campaign-id'>): void {
    this.#follow('lease');
    const lease = this.#lease;
    const isNew = lease?.campaignIds.has(campaignId) === false;
    expectWhole(lease !== undefined && isNew, `campaign ${campaignId} comes twice`);
    addCampaignId(this.#state, lease, campaignId);
    if (election === undefined) return;
    this.#state.leases.edit(lease).campaigns.set(campaignId, election);
    this.#unclaimed += 1;
  }

  #addElection(record: RecordOf<'election'>): void {
    const { name, leader, ending, vacantSinceMs, pause, sharing, queue } = record;
    this.#begin('election', name, this.#state.elections, sharing + queue);
    expectWhole(leader === undefined || sharing === 0, `${name} is held alone and is not`);
    const election = createElection(this.#state, name);
    this.#election = election;
    this.#sharing = sharing;
    const { refusedWrites, settings, delayedSinceMs } = record;
    const fields = { vacantSinceMs, pause, refusedWrites, settings, delayedSinceMs };
    Object.assign(this.#state.elections.edit(election), fields);
    this.#state.elections.weigh(election, reasonBytes(pause) + prefixBytes(settings));
    for (const prefix of settings.prefixes) this.#state.boundPrefixes.set(prefix, name);
    setDeadline(this.#state, election);
    expectWhole(leader !== undefined || ending === undefined, `${name} is ending and is not`);
    expectWhole(leader?.shared !== true, `${name} is held alone and is not`);
    if (leader !== undefined) this.#addGrant(election, leader, ending);
    const isVacant = sharing + queue === 0 && !isInUse(election);
    expectWhole(isVacant === (vacantSinceMs !== undefined), `${name} is vacant and is not`);
  }

  #addSharedGrant({ leader, ending }: RecordOf<'shared-grant'>): void {
    this.#follow('election');
    const election = this.#election;
    const isAnnounced = this.#sharing > 0 && leader.shared;
    expectWhole(election !== undefined && isAnnounced, 'a shared grant is of no election');
    this.#sharing -= 1;
    this.#addGrant(election, leader, ending);
  }

  #addGrant(election: Election, leader: LeaderRecord, ending: GrantEnd | undefined): void {
    const { name, pause } = election;
    expectWhole(leader.ending === (ending !== undefined), `${name} is ending and is not`);
    expectWhole(pause === undefined || leader.ending, `${name} is paused and led`);
    expectWhole(leader.token <= this.#state.token, `the leader of ${name} is above all tokens`);
    expectWhole(!this.#state.grants.has(leader.token), `token ${leader.token} comes twice`);
    expectWhole(!election.grants.has(leader.holder), `holder ${leader.holder} comes twice`);
    this.#claim(name, leader.lease, leader.holder);
    addGrant(this.#state, election, { ...leader, metadata: ownBytes(leader.metadata) }, ending);
    const bytes = campaignBytes(leader) + reasonBytes(ending?.intervention);
    this.#state.elections.weigh(election, bytes);
  }

  #addCandidate({ candidate }: RecordOf<'candidate'>): void {
    this.#follow('election');
    const election = this.#election;
    const { campaignId, lease } = candidate;
    expectWhole(this.#sharing === 0, `candidate ${campaignId} comes before who holds`);
    const isNew = election?.queue.has(campaignId) === false && !election.grants.has(campaignId);
    expectWhole(election !== undefined && isNew, `candidate ${campaignId} comes twice`);
    this.#claim(election.name, lease, campaignId);
    addCandidate(this.#state, election, { ...candidate, metadata: ownBytes(candidate.metadata) });
  }

  /** Each campaign of a lease is in exactly one election, and there once. */
  #claim(election: string, id: LeaseId, campaignId: CampaignId): void {
    const lease = this.#state.leases.get(id);
    const isKnown = lease?.campaigns.get(campaignId) === election;
    expectWhole(isKnown, `campaign ${campaignId} in ${election} has no lease`);
    this.#unclaimed -= 1;
  }

  #addHandOver(handOver: HandOver): void {
    const { election: name } = handOver;
    const election = this.#state.elections.get(name);
    expectWhole(election !== undefined, `a hand-over is of no election ${name}`);
    this.#begin('hand-over', name, NO_NAMES, 0);
    addHandOver(this.#state, election, handOver);
  }

  #addKey(record: KeyRecord): void {
    this.#begin('key', record.key, this.#state.keys, 0);
    this.#state.keys.set(record.key, { ...record, value: ownBytes(record.value) });
    this.#state.keyBytes += recordBytes(record);
    if (record.lease === undefined) return;
    const lease = this.#state.leases.get(record.lease);
    expectWhole(lease !== undefined, `the lease of key ${record.key} is missing`);
    lease.keys.add(record.key);
  }
}
