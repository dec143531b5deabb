import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { Published } from '../src/report/published.js';

it('keeps the other parts of the same machine when one part is repeated', () => {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-samples-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const open = (machine: string) => new Published(join(directory, 'file'), machine, ['a', 'b']);
  const save = (row: string, value: number) =>
    open('one').replace(row, [{ table: 'rate', row, system: 's', client: '', samples: [value] }]);
  save('b', 1);
  expect(open('one').missing).toEqual(['a']);
  save('a', 2);
  save('b', 3);
  expect(open('one').figures.all.map(({ samples }) => samples)).toEqual([[2], [3]]);
  expect(open('another').missing).toEqual(['a', 'b']);
});
