/**
 * A command prefix that runs a program with another wall clock: an offset such as `+1h` or `-9d`,
 * or a file that holds one and is read every second. The monotonic clock is not affected.
 *
 * It preloads libfaketime, because the `faketime` command fails if an earlier process with the same
 * process id was killed and left its semaphore behind.
 */
export function withFakeClock(clock: { offset: string } | { file: string }): [string, ...string[]] {
  return [
    'env',
    'LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1',
    'offset' in clock ? `FAKETIME=${clock.offset}` : `FAKETIME_TIMESTAMP_FILE=${clock.file}`,
    'FAKETIME_CACHE_DURATION=1',
    'FAKETIME_DONT_FAKE_MONOTONIC=1',
    'FAKETIME_FORCE_MONOTONIC_FIX=0',
    'NO_FAKE_STAT=1',
  ];
}
