import type { Client, TxnOperation } from '../../../src/index.js';

/** Deliberate bugs in the settlement job, which the exactly-once check must detect. */
export type Carelessness =
  /**
   * A payment and its checkpoint are both written with the fencing token, but in separate
   * transactions.
   */
  | 'checkpoint-apart'
  /** A payment and its checkpoint are written in one transaction, but without a fencing token. */
  | 'without-guard';

/** The settlement job with one deliberate bug. */
export function settleWith(carelessness: Carelessness) {
  return async (client: Client, candidate: string, day: string): Promise<void> => {
    await client.election('settlement').run({ candidate, ttlMs: 5_000 }, async (leadership) => {
      const { signal } = leadership;
      const last = await client.get('checkpoint/settlement', { signal });
      const { records } = await client.rangeAll({ prefix: `payments/${day}/` }, { signal });
      const days = JSON.parse(last?.valueText ?? '{}') as Record<string, string>;
      const settled = Buffer.from(days[day] ?? '');
      for (const { key, keyText: payment, valueText: cents } of records) {
        if (Buffer.compare(key, settled) <= 0) continue;
        const merchant = payment.slice(`payments/${day}/`.length);
        const balance = await client.get(`balances/${merchant}`, { signal });
        const credited = String(Number(balance?.valueText ?? 0) + Number(cents));
        const work: readonly TxnOperation[] = [
          { type: 'put', key: `balances/${merchant}`, value: credited },
          { type: 'put', key: `ledger/${day}/${merchant}`, value: `token ${leadership.token}` },
        ];
        days[day] = payment;
        const value = JSON.stringify(days);
        const checkpoint: TxnOperation = { type: 'put', key: 'checkpoint/settlement', value };
        if (carelessness === 'without-guard') {
          await client.txn({ then: [...work, checkpoint] });
        } else {
          await leadership.guard.txn({ then: work }, { signal });
          await leadership.guard.txn({ then: [checkpoint] }, { signal });
        }
      }
    });
  };
}
