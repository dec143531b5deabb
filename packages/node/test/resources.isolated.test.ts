import { DEFAULT_SERVER_LIMITS } from '@raftd/server';
import { DEFAULT_TRANSPORT_SETTINGS } from '@raftd/transport';
import { expect, onTestFinished, test, vi } from 'vitest';
import { limitsFor, readResources } from '../src/host/resources.js';

const MIB = 2 ** 20;
const defaults = { snapshotLogBytes: 64 * MIB };
const large = { heapBytes: 4_096 * MIB, memoryBytes: 16_384 * MIB, openFiles: 65_536 };

test('a large machine keeps every default limit', () => {
  expect(limitsFor(defaults, large)).toMatchObject({
    server: { ...DEFAULT_SERVER_LIMITS, stateQuotaBytes: 1_016 * MIB },
    transport: DEFAULT_TRANSPORT_SETTINGS,
  });
});

test('the quota follows the heap limit, the cgroup limit or the flag', () => {
  const quota = (resources, settings = defaults) =>
    limitsFor(settings, { ...large, ...resources }).server.stateQuotaBytes / MIB;
  const cgroup = vi.spyOn(process, 'constrainedMemory').mockReturnValue(512 * MIB);
  onTestFinished(() => cgroup.mockRestore());
  expect(quota({ heapBytes: 128 * MIB })).toBe(24);
  expect(quota(readResources())).toBe(44);
  expect(quota({}, { ...defaults, stateQuotaBytes: 7 * MIB })).toBe(7);
});
