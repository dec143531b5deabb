import { describe, expect, test } from 'vitest';
import { exitOf, howWorkEnds, thrown } from '../../src/base/endings.js';
import { LeadershipLostError, RaftdError } from '../../src/base/errors.js';

const KINDS = ['election', 'group', 'shard', 'job'];

/** A row has a cell for each of `KINDS`. `=` repeats the one before it, and `-` cannot occur. */
const TABLE = [
  [{ body: 'returned' }, 'resolve release | = | go-on keep | ='],
  [{ body: 'threw' }, 'reject revoke crash | reject release | = | fail keep'],
  [{ body: 'threw', hasOnError: true }, 'report release | - | report keep | fail keep'],
  [{ body: 'threw', followsCrash: true }, 'reject expire crash | - | - | -'],
  [{ body: 'threw', sharesLease: true }, 'reject release crash | - | - | -'],
  [{ body: 'in-doubt' }, 'run-again release | reject release | run-again release | ='],
  [{ body: 'blocked' }, 'warn release | reject release | warn release | report keep'],
  [{ body: 'unavailable' }, 'warn release | reject release | warn release | report keep'],
  [{ body: 'unavailable', stop: 'aborted' }, 'reject release | warn release | = | ='],
  [{ body: 'returned', stop: 'expired' }, 'run-again release | = | = | go-on release'],
  [{ body: 'aborted', stop: 'expired' }, 'run-again release | = | = | ='],
  [{ body: 'threw', stop: 'expired' }, 'warn release | = | = | ='],
  [
    { body: 'aborted', stop: 'resigned' },
    'run-again release | resolve release | run-again release | =',
  ],
  [{ body: 'aborted', stop: 'aborted' }, 'run-again release | = | = | ='],
  [{ body: 'threw', stop: 'aborted' }, 'reject release | warn release | = | ='],
  [
    { body: 'aborted', stop: 'aborted', exit: 'orderly', followsCrash: true },
    'run-again release | = | = | =',
  ],
  [{ body: 'aborted', stop: 'aborted', exit: 'crash' }, 'run-again revoke crash | = | = | ='],
  [
    { body: 'aborted', stop: 'closed', exit: 'crash', followsCrash: true },
    'run-again expire crash | = | = | =',
  ],
  // The process may yet survive its error, and the other work on the lease goes on.
  [
    { body: 'aborted', stop: 'aborted', exit: 'crash', followsCrash: true, sharesLease: true },
    'run-again release crash | - | run-again release crash | =',
  ],
  [{ body: 'returned', exit: 'crash', followsCrash: true }, 'resolve release | = | go-on keep | ='],
  [{ body: 'stuck', stop: 'aborted' }, 'reject expire | = | = | ='],
  [
    { body: 'returned', stop: 'stuck' },
    'run-again release | run-again expire | run-again release | go-on release',
  ],
];

/** The call gets no result if the process exits, so these cells leave that out. */
const EXITS = [
  [{ exit: 'orderly' }, 'release | = | = | ='],
  [{ exit: 'orderly', followsCrash: true }, 'release | = | = | ='],
  [{ exit: 'crash' }, 'revoke crash | = | = | ='],
  [{ exit: 'crash', followsCrash: true }, 'expire crash | - | expire crash | ='],
];

function check(facts, row, fields) {
  const cells = row.split(' | ');
  const expected = cells.map((_, at) => cells.slice(0, at + 1).findLast((it) => it !== '='));
  const cellOf = (kind, at) => {
    const ending = howWorkEnds({ kind, ...facts });
    const words = [...fields.map((name) => ending[name]), ...(ending.isCrash ? ['crash'] : [])];
    return cells[at] === '-' ? '-' : words.join(' ');
  };
  return [KINDS.map(cellOf), expected];
}

describe('how work ends', () => {
  test.for(TABLE)('%j', ([facts, row]) => {
    const [found, expected] = check(facts, row, ['next', 'grant']);
    expect(found).toEqual(expected);
  });

  test.for(EXITS)('while the body runs: %j', ([facts, row]) => {
    const [found, expected] = check({ body: 'unfinished', ...facts }, row, ['grant']);
    expect(found).toEqual(expected);
  });

  test.for([
    [{}, true],
    [{ stop: 'expired' }, true],
    [{ stop: 'unhealthy' }, true],
    [{ exit: 'crash' }, true],
    [{ exit: 'orderly' }, false],
    [{ stop: 'aborted', exit: 'crash' }, true],
    [{ stop: 'aborted', exit: 'orderly' }, false],
    [{ stop: 'closed' }, false],
    [{ stop: 'outage' }, false],
    [{ stop: 'outage', exit: 'crash' }, false],
    [{ stop: 'operator' }, false],
  ])('an interrupted attempt, given %j', ([facts, isCrash]) => {
    const ending = howWorkEnds({ kind: 'job', body: 'unfinished', ...facts });
    expect(ending).toMatchObject({ isCrash });
  });
});

test('the exit codes of success, SIGINT and SIGTERM are orderly', () => {
  const codes = Array.from({ length: 256 }, (_, code) => code);
  expect(codes.filter((code) => exitOf(code) === 'orderly')).toEqual([0, 130, 143]);
});

test.for([
  ['aborted', new DOMException('', 'AbortError'), new LeadershipLostError('e', 1n, 'expired')],
  ['threw', new DOMException('', 'AbortError')],
  ['in-doubt', new RaftdError('LEADERSHIP_SUSPECT', '')],
  ['blocked', new Error('', { cause: { code: 'FENCE_BUSY' } })],
  ['unavailable', new Error('', { cause: new RaftdError('UNAVAILABLE', '') })],
  ['threw', undefined],
])('an error counts as %s: %s', ([expected, error, reason]) => {
  expect(thrown(error, reason)).toBe(expected);
});
