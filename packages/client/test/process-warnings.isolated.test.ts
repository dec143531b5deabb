import { expect, onTestFinished, test, vi } from 'vitest';
import { warnProcess, warnProcessNow } from '../src/process/own-process.js';

test("a warning shows users' text, but not the characters that a terminal acts on", () => {
  const later = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  const now = vi.spyOn(process, 'emit').mockImplementation(() => false);
  onTestFinished(() => void vi.restoreAllMocks());
  const [given, shown] = ['müller\u001b[2J\u202e\n', 'müller\\u001b[2J\\u202e\n'];
  warnProcess('CODE', given, given);
  warnProcessNow('CODE', given, given);
  expect(later).toHaveBeenCalledWith(shown, expect.objectContaining({ detail: shown }));
  expect(now.mock.calls[0]?.[1]).toMatchObject({ message: shown, detail: shown });
});
