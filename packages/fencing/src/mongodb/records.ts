import type {
  Binary,
  BSONSerializeOptions,
  ClientSession,
  Collection,
  Db,
  MongoError,
} from 'mongodb';
import type { Grant } from '../grant.js';
import { type Maximum, parseMaximum } from '../rule.js';

/** Identifies one transaction on the server. */
export interface TransactionId {
  readonly session: Binary;
  /** The transaction's number within the session. */
  readonly number: number;
}

/**
 * The document of one lock. A write first claims it, outside any transaction, by storing its token
 * and adding the id of its transaction. That transaction then updates the document if the token and
 * the claim are still there, which blocks all other writes until it ends. So the committed document
 * always names the transaction that holds it, and a successor can abort that transaction.
 */
export interface FenceRecord {
  readonly _id: string;
  /** Written as a 64-bit integer. Its type when read depends on the client's options. */
  readonly token: bigint;
  readonly holder: string;
  /** The latest claims. At most one of these transactions holds the document. */
  readonly claims: TransactionId[];
  /** A counter that transactions increment in order to lock the document. */
  readonly writes?: number;
}

/** The driver's defaults, which override the client's options for reading documents. */
export const PLAIN_DOCUMENTS: BSONSerializeOptions = {
  raw: false,
  fieldsAsRaw: {},
  promoteValues: true,
  promoteBuffers: false,
};

const MAX_CLAIMS = 16;
const DUPLICATE_KEY = 11_000;

/** Reads and updates the locks' documents (see `FenceRecord`) in the collection `raftd_fence`. */
export class Records {
  readonly #collection: Collection<FenceRecord>;

  constructor(db: Db) {
    this.#collection = db.collection('raftd_fence', {
      ...PLAIN_DOCUMENTS,
      readPreference: 'primary',
      readConcern: { level: 'local' },
      // The transaction's majority commit also makes the earlier claim durable.
      writeConcern: { w: 1 },
      // In some versions of the driver, a client-wide timeout would replace a claim's `maxTimeMS`.
      timeoutMS: 0,
    });
  }

  async read(lock: string): Promise<FenceRecord | undefined> {
    return (await this.#collection.findOne({ _id: lock })) ?? undefined;
  }

  /**
   * Claims an existing document if it accepts the grant, and returns its earlier contents. Waits up
   * to `maxTimeMS` for a transaction that holds the document.
   */
  async claim(
    { lock, token, holder }: Grant,
    transaction: TransactionId,
    maxTimeMS: number,
  ): Promise<FenceRecord | undefined> {
    const accepts = [{ token: { $gte: 0n, $lt: token } }, { token, holder }];
    const before = await this.#collection.findOneAndUpdate(
      { _id: lock, $or: accepts, holder: { $type: 'string' } },
      { $set: { token, holder }, $push: { claims: { $each: [transaction], $slice: -MAX_CLAIMS } } },
      { maxTimeMS, includeResultMetadata: true },
    );
    return before.value ?? undefined;
  }

  /** Creates and claims the document of a new lock. Returns false if it exists. */
  async create({ lock, token, holder }: Grant, transaction: TransactionId): Promise<boolean> {
    try {
      await this.#collection.insertOne({ _id: lock, token, holder, claims: [transaction] });
      return true;
    } catch (error) {
      if ((error as MongoError).code === DUPLICATE_KEY) return false;
      throw error;
    }
  }

  /** Locks the document in the session's transaction. Returns false if the claim is outdated. */
  async hold(
    { lock, token, holder }: Grant,
    transaction: TransactionId,
    session: ClientSession,
  ): Promise<boolean> {
    const { matchedCount } = await this.#collection.updateOne(
      { _id: lock, token, holder, claims: transaction },
      { $inc: { writes: 1 } },
      { session },
    );
    return Number(matchedCount) === 1;
  }
}

/** Returns the token and holder in a lock's document. Throws FENCE_DAMAGED if they are invalid. */
export function maximumOf(record: FenceRecord | undefined): Maximum | undefined {
  if (record === undefined) return undefined;
  // A string would never match the numeric comparison in `claim`.
  const token = typeof record.token === 'string' ? undefined : String(record.token);
  return parseMaximum(record._id, token, record.holder);
}
