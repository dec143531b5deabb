import type { ClientSession, Db, MongoError } from 'mongodb';
import { FenceError, outcomeUnknown } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { PLAIN_DOCUMENTS, type TransactionId } from './records.js';

/** How long an abort waits for a session that is running an operation. */
const END_TIMEOUT_MS = 1_000;

/** Starts a transaction on a new session. Nothing is sent until its first operation. */
export function begin(db: Db): { session: ClientSession; id: TransactionId } {
  const session = db.client.startSession();
  const { id, txnNumber } = session.serverSession;
  session.startTransaction({
    // With `local`, the snapshot is the primary's newest, which has all of the old leader's work.
    readConcern: { level: 'local' },
    writeConcern: { w: 'majority', journal: true },
    readPreference: 'primary',
  });
  return { session, id: { session: id.id, number: txnNumber + 1 } };
}

/**
 * Commits the transaction. Throws ROLLED_BACK if it was aborted, and otherwise OUTCOME_UNKNOWN on
 * failure. The driver repeats a commit whose reply was lost, and the server applies it only once.
 */
export async function commit(session: ClientSession, grant: Grant | undefined): Promise<void> {
  try {
    await session.commitTransaction();
  } catch (cause) {
    if (!isAborted(cause)) throw outcomeUnknown(grant, cause);
    const message = `MongoDB aborted the transaction: ${(cause as Error).message}`;
    throw new FenceError('ROLLED_BACK', message, { ...grant, cause });
  }
}

/** Whether the error proves that the transaction can no longer commit. */
export function isAborted(error: unknown): boolean {
  const failure = error as Partial<MongoError> | undefined;
  return failure?.hasErrorLabel?.('TransientTransactionError') === true;
}

/**
 * Ends a transaction that ran no work. The transaction's id may be stored in a claim, so this also
 * marks its number as used, and no later transaction of the session gets the same id.
 */
export async function abandon(session: ClientSession, id: TransactionId): Promise<void> {
  session.serverSession.txnNumber = id.number;
  await session.endSession();
}

/**
 * Aborts those of the transactions that are still open. This needs no privilege if they belong to
 * the same user. `killSessions` is not used, because a session may have started another
 * transaction.
 */
export async function endTransactions(db: Db, ids: readonly TransactionId[]): Promise<void> {
  const admin = db.client.db('admin', { ...PLAIN_DOCUMENTS, readPreference: 'primary' });
  const [interrupted] = await Promise.allSettled([interrupt(admin, ids)]);
  // The aborts of finished transactions fail. The next claim shows whether the open one has ended.
  await Promise.allSettled(ids.map((id) => abort(admin, id)));
  if (interrupted.status === 'rejected') throw interrupted.reason;
}

/** Kills the running operations of the transactions, because an abort would wait for them. */
async function interrupt(admin: Db, ids: readonly TransactionId[]): Promise<void> {
  const matches = ids.map(({ session, number }) => ({
    'lsid.id': session,
    'transaction.parameters.txnNumber': number,
  }));
  const running = [{ $currentOp: { idleSessions: false } }, { $match: { $or: matches } }];
  for (const { opid } of await admin.aggregate(running).toArray()) {
    await admin.command({ killOp: 1, op: opid });
  }
}

async function abort(admin: Db, { session: id, number }: TransactionId): Promise<void> {
  // The driver takes the session id and the transaction number from a session, so set both on a new
  // one. Mark it dirty, so that the driver never reuses it.
  const session = admin.client.startSession();
  Object.assign(session.serverSession, { id: { id }, txnNumber: Number(number), isDirty: true });
  try {
    await admin.command({ abortTransaction: 1, maxTimeMS: END_TIMEOUT_MS }, { session });
  } finally {
    await session.endSession();
  }
}
