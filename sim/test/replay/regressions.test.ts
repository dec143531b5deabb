import { expect, test } from 'vitest';
import { STORM_ENGINE } from '../../src/harnesses/replay/engine.js';
import { RECORDED_STORMS } from '../support/recorded-storms.js';
import { patchOf } from '../../src/mutants/patch.js';

test.for(RECORDED_STORMS)('the recorded storm $name passes', async ({ plan }) => {
  const { failure } = await STORM_ENGINE.run(plan);
  expect(failure).toBeUndefined();
});

test.for(RECORDED_STORMS)('the mutant of $name applies to the source', async ({ mutant }) => {
  expect(await patchOf(mutant)).not.toEqual([]);
});
