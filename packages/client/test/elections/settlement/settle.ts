import type { Client } from '../../../src/index.js';

/** Credits each payment of a finished day exactly once, even if the leader changes. */
export async function settle(client: Client, candidate: string, day: string): Promise<void> {
  await client.election('settlement').run({ candidate, ttlMs: 5_000 }, async (leadership) => {
    const { signal } = leadership;
    const progress = await leadership.resume<Record<string, string>>(); // last payment of each day
    const settled = Buffer.from(progress.last?.[day] ?? '');
    const { records } = await client.rangeAll({ prefix: `payments/${day}/` }, { signal });
    for (const { key, keyText: payment, valueText: cents } of records) {
      if (Buffer.compare(key, settled) <= 0) continue; // keys are sorted by bytes
      const merchant = payment.slice(`payments/${day}/`.length);
      const balance = await client.get(`balances/${merchant}`, { signal });
      const credited = String(Number(balance?.valueText ?? 0) + Number(cents));
      const reached = { ...progress.last, [day]: payment };
      await progress.checkpoint(reached, {
        then: [
          { type: 'put', key: `balances/${merchant}`, value: credited },
          { type: 'put', key: `ledger/${day}/${merchant}`, value: `token ${leadership.token}` },
        ],
      });
    }
  });
}
