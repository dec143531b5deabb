import type { Mutant } from '../bug.js';

const DISK = 'sim/src/kernel/disk.ts';
const RECOVER = 'sim/src/harnesses/storm/disk/recover.ts';
const REPLICA = 'packages/server/src/replica/replica.ts';

/** The source text of the last statement in `recover`. Several mutants replace it. */
const OPENED = `return { type: 'opened', content: { incarnation, cluster, hardState, entries } };`;

/** Bugs in fsync, checksums and recovery. */
export const STORAGE_BUGS: readonly Mutant[] = [
  {
    id: 'D01',
    title: 'acknowledges writes that a crash can still lose (fsync off)',
    class: 'a',
    edits: [{ file: DISK, anchor: '    if (!this.#lies) {', replacement: '    if (this.#lies) {' }],
    caughtBy: ['S3', 'S7', 'S15'],
    by: ['storm'],
  },
  {
    id: 'M27',
    title: 'treats a torn last record as complete',
    class: 'b',
    edits: [
      {
        file: RECOVER,
        anchor: OPENED,
        replacement: `const { torn: cut } = image;
  const written = cut?.type === 'log' ? cut.write.entries[0] : undefined;
  const half = (bytes: Uint8Array): Uint8Array => bytes.slice(0, bytes.length >> 1);
  const torn =
    written?.index === entries.length + 1 && written.payload.length > 1
      ? [{ ...written, payload: half(written.payload) }]
      : [];
  const content = { incarnation, cluster, hardState, entries: [...entries, ...torn] };
  return { type: 'opened', content };`,
      },
    ],
    caughtBy: ['S11', 'S13', 'I7', 'S14'],
    by: ['storm'],
    faults: ['crash', 'torn-write'],
    needs: 'torn-write',
  },
  {
    id: 'M28',
    title: 'truncates its log at a corrupt record and keeps voting',
    class: 'b',
    edits: [
      {
        file: RECOVER,
        anchor: 'if (damagedIndex !== undefined) return damaged(',
        replacement: 'if (damagedIndex === -1) return damaged(',
      },
      {
        file: RECOVER,
        anchor: 'const { incarnation, cluster, hardState, entries } = image;',
        replacement: `const { incarnation, cluster, hardState } = image;
  const end = Math.max(1, damagedIndex ?? Infinity) - 1;
  const entries = image.entries.slice(0, end);`,
      },
    ],
    caughtBy: ['I13'],
    by: ['storm'],
    faults: ['corrupt-record'],
    needs: 'corrupt-record',
  },
  {
    id: 'D07',
    title: 'starts with a corrupt identity record',
    class: 'a',
    edits: [
      {
        file: RECOVER,
        anchor: 'if (damagedIndex !== undefined) return damaged(',
        replacement: 'if (damagedIndex !== undefined && damagedIndex > 0) return damaged(',
      },
    ],
    caughtBy: ['I13'],
    by: ['storm'],
    faults: ['corrupt-record'],
    only: 'I13',
  },
  {
    id: 'D02',
    title: 'discards an acknowledged last batch as torn',
    class: 'a',
    edits: [
      {
        file: RECOVER,
        anchor: OPENED,
        replacement: `const kept = entries.slice(0, -1);
  return { type: 'opened', content: { incarnation, cluster, hardState, entries: kept } };`,
      },
    ],
    caughtBy: ['S12', 'S14', 'S15', 'S18', 'S7'],
    by: ['storm'],
    faults: ['crash'],
    needs: 'crash',
  },
  {
    id: 'D03',
    title: 'finds an empty log after a restart, though its term and vote are there',
    class: 'a',
    edits: [
      {
        file: RECOVER,
        anchor: OPENED,
        replacement: `const none = entries.slice(0, 0);
  return { type: 'opened', content: { incarnation, cluster, hardState, entries: none } };`,
      },
    ],
    caughtBy: ['S12', 'S14', 'S15', 'S18', 'S7'],
    by: ['storm'],
    faults: ['crash-all'],
    needs: 'crash-all',
  },
  {
    id: 'D04',
    title: 'ignores a failed write',
    seenIn: 'the fsync errors of PostgreSQL, 2018',
    class: 'a',
    edits: [
      {
        file: REPLICA,
        anchor: '    if (error !== undefined) {',
        replacement: `    if (error !== undefined && !error.message.startsWith('EIO')) {`,
      },
    ],
    caughtBy: ['S3', 'S7', 'S15', 'S16', 'S33'],
    by: ['storm'],
    faults: ['write-failure'],
    needs: 'write-failure',
  },
  {
    id: 'D05',
    title: 'treats a write to a full disk as successful',
    class: 'a',
    edits: [
      {
        file: REPLICA,
        anchor: '    if (error !== undefined) {',
        replacement: `    if (error !== undefined && !error.message.startsWith('ENOSPC')) {`,
      },
    ],
    caughtBy: ['S3', 'S7', 'S15', 'S16', 'S33'],
    by: ['storm'],
    faults: ['disk-full'],
    needs: 'disk-full',
  },
];
