import type {
  ByteString,
  CampaignId,
  FencingToken,
  KeyRecord,
  LeaderRecord,
  LeaseId,
  Revision,
} from '../types.js';

/** Why a key was deleted, a holder was removed or a candidate left the queue. */
export type EndReason = 'user' | 'lease-expired' | 'lease-revoked';

/** One change to a key or an election, as delivered to watches. */
export type ChangeEvent =
  | {
      readonly type: 'put';
      readonly record: KeyRecord;
      /** The previous record, if the key existed and the watch requested it. */
      readonly previous?: KeyRecord | undefined;
    }
  | {
      readonly type: 'delete';
      readonly key: ByteString;
      readonly reason: EndReason;
      readonly previous?: KeyRecord | undefined;
    }
  | {
      readonly type: 'queued';
      readonly election: string;
      readonly campaignId: CampaignId;
      readonly candidate: string;
    }
  /** A candidate left the queue without winning. */
  | {
      readonly type: 'left';
      readonly election: string;
      readonly campaignId: CampaignId;
      readonly reason: EndReason;
    }
  | { readonly type: 'granted'; readonly leader: LeaderRecord }
  /**
   * The holder is being removed. Writes with its token now fail, but no successor is promoted yet.
   */
  | { readonly type: 'ending'; readonly leader: LeaderRecord }
  /**
   * A holder was removed. If a successor is promoted at once, its `granted` event has the same
   * revision.
   */
  | {
      readonly type: 'ended';
      readonly election: string;
      readonly campaignId: CampaignId;
      readonly lease: LeaseId;
      readonly token: FencingToken;
      readonly reason: EndReason;
    };

/** All changes of one revision, in order; delivered whole or not at all. */
export interface Changes {
  readonly revision: Revision;
  readonly events: readonly ChangeEvent[];
}
