import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { Checkout } from '../../src/checkout.js';
import { FIXTURES } from '../../src/fixtures/archive.js';
import { openStore, STORED_GRANT, type StoreKind } from '../../src/fixtures/stores.js';
import { openFixture } from '../fixtures.js';
import { outcome } from './store-contract.js';

const current = new Checkout(fileURLToPath(new URL('../../../', import.meta.url)));
const { lock, token, holder } = STORED_GRANT;

/** Opens the fence that each release stored in one kind of store. */
export function testStoredFences(kind: StoreKind, urlOf?: () => string) {
  test.for(FIXTURES[kind])('a fence of %s keeps its data, token and holder', async (release) => {
    const { directory } = await openFixture(release, kind);
    await using store = await openStore(kind, current, directory, urlOf?.());
    await expect(
      store.write({ lock, token: token - 1n, holder }, 'paid', '0'),
    ).rejects.toMatchObject({
      code: 'FENCED',
      current: token,
      currentHolder: holder,
    });
    expect(await outcome(store.fence.raise({ lock, token, holder: 'b' }))).toBe('TOKEN_CONFLICT');
    expect(await store.fence.maximum(lock)).toMatchObject({ token, holder });
    await store.write(STORED_GRANT, 'same', '2.00');
    await store.write({ lock, token: token + 1n, holder: 'b' }, 'next', '3.00');
    expect(await outcome(store.write(STORED_GRANT, 'paid', '0'))).toBe('FENCED');
    const values = await Promise.all(['first', 'paid', 'same', 'next'].map(store.read));
    expect(values).toEqual(['1.00', '5.00', '2.00', '3.00']);
  });
}
