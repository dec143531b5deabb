// One mutant per checker, with the others disabled. `npm run soak -- checkers` runs this.

import { availableParallelism } from 'node:os';
import { expect, test, vi } from 'vitest';
import { CATALOGUE } from '../../src/mutants/catalogue/catalogue.js';
import { detectMutant, detectionRequestFor } from '../../src/mutants/run.js';

const SAMPLE = [
  ['A1', 'P301', 'permissions'],
  ['A2', 'P302', 'permissions'],
  ['A3', 'P303', 'permissions'],
  ['A4', 'P308', 'permissions'],
  ['C1', 'P31', 'storm'],
  ['C3', 'P30', 'storm'],
  ['C5', 'P26', 'storm'],
  ['C6', 'P32', 'storm'],
  ['C20', 'P66', 'storm'],
  ['C26', 'P148', 'storm'],
  ['C27', 'P409', 'storm'],
  ['C28', 'P407', 'storm'],
  ['C29', 'P408', 'storm'],
  ['I12', 'P39', 'storm'],
  ['I13', 'D07', 'storm'],
  ['I14', 'M39', 'storm'],
  ['I15', 'P35', 'storm'],
  ['I16', 'P135', 'storm'],
  ['I17', 'N07', 'storm'],
  ['L1', 'N06', 'storm'],
  ['L2', 'P27', 'storm'],
  ['L3', 'D06', 'storm'],
  ['L4', 'P48', 'storm'],
  ['L5', 'N01', 'storm'],
  ['L6', 'P23', 'storm'],
  ['L7', 'P81', 'storm'],
  ['L8', 'N09', 'storm'],
  ['L9', 'P403', 'storm'],
  ['L11', 'P33', 'storm'],
  ['L12', 'P152', 'storm'],
  ['L13', 'P150', 'storm'],
  ['L14', 'P405', 'storm'],
  ['S1', 'M29', 'storm'],
  ['S2', 'M03', 'storm'],
  ['S3', 'M01', 'storm'],
  ['S4', 'M18b', 'storm'],
  ['S5', 'P08', 'storm'],
  ['S6', 'P124', 'schedule'],
  ['S7', 'M24', 'storm'],
  ['S9', 'P06', 'storm'],
  ['S11', 'M16', 'explore:replication'],
  ['S13', 'P125', 'schedule'],
  ['S14', 'M18a', 'storm'],
  ['S15', 'P115', 'schedule'],
  ['S16', 'P02', 'storm'],
  ['S17', 'M10b', 'storm'],
  ['S18', 'M19', 'storm'],
  ['S19', 'P09', 'storm'],
  ['S20', 'M33', 'schedule'],
  ['S22', 'M31a', 'schedule'],
  ['S23', 'P114', 'schedule'],
  ['S24', 'P11', 'storm'],
  ['S25', 'P121', 'schedule'],
  ['S31', 'M35', 'storm'],
  ['S32', 'P92', 'storm'],
  ['S33', 'P17', 'storm'],
  ['S34', 'M13', 'explore:replication'],
  ['S36', 'P118', 'schedule'],
  ['linearizability', 'P35', 'storm'],
  ['liveness', 'M23', 'storm'],
] as const;

/** Under every mutant, another check fails first. The checkers' own tests cover these. */
const NEVER_FIRST = ['C25', 'I7', 'L10', 'S8', 'S10', 'S12'];

const CHECKERS = new Set(CATALOGUE.flatMap(({ caughtBy }) => caughtBy));

test('the sample covers every checker that the catalogue names', () => {
  expect(new Set([...SAMPLE.map(([checker]) => checker), ...NEVER_FIRST])).toEqual(CHECKERS);
});

vi.setConfig({ maxConcurrency: availableParallelism() });

test.concurrent.for(SAMPLE)('%s alone detects %s in %s', async ([checker, id, harness]) => {
  const mutant = CATALOGUE.find((bug) => bug.id === id);
  const bug = { ...mutant, caughtBy: [checker], by: [harness], quickSeed: undefined };
  const except = [...CHECKERS].filter((other) => other !== checker);
  const outcome = await detectMutant(bug, { ...detectionRequestFor(bug, { once: true }), except });
  expect(outcome).toMatchObject({ processError: undefined, attempts: [{ found: true, checker }] });
});
