import { closeSync, openSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { Script } from 'node:vm';

/**
 * Returns a function that ends the whole process from a worker thread, even if its PID is 1.
 * Returns undefined if the runtime has no way to do so.
 *
 * Linux ignores a SIGKILL that PID 1 sends to itself, and in a worker `process.exit()` and
 * `process.abort()` do not end the process. A breakpoint instruction does end it, even if the main
 * thread is in a system call. Nothing is printed, because writing to stderr can block.
 */
export function prepareAbort(): (() => void) | undefined {
  try {
    // The flag is process-wide and stays set: the threads of other clients need it too.
    setFlagsFromString('--allow-natives-syntax');
    const trap = new Script('%SystemBreak()');
    const abort = new Script('%AbortJS("")');
    return () => {
      trap.runInThisContext();
      // This point is reached only if the program handles SIGTRAP and so survived the breakpoint.
      // Abort through V8 instead. First redirect stderr to /dev/null, because the abort prints a
      // stack trace, which could block.
      try {
        closeSync(2);
        openSync('/dev/null', 'w');
      } finally {
        abort.runInThisContext();
      }
    };
  } catch {
    return undefined;
  }
}
