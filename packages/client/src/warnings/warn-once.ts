import { warnProcess } from '../process/own-process.js';
import type { Logger } from '../base/ports.js';

/** Limits the warnings of each code, in case a program uses arbitrary data as names. */
const WARNINGS_MAX = 100;

/** A warning that each logger gets once per name, and that is emitted once as a process warning. */
export class OnceWarning {
  readonly #code: string;
  /** The names for which the process warning has been emitted. */
  readonly #printed = new Set<string>();
  /** For each logger, the names for which it has received the warning. */
  readonly #logged = new WeakMap<Logger, Set<string>>();

  constructor(code: string) {
    this.#code = code;
  }

  /** Logs the warning and emits it as a process warning, each only the first time for `name`. */
  emit(log: Logger, name: string, fields: Parameters<Logger['warn']>[0], message: string): void {
    const names = this.#logged.get(log) ?? new Set();
    this.#logged.set(log, names);
    if (addNew(names, name)) log.warn(fields, message);
    if (addNew(this.#printed, name)) warnProcess(this.#code, message);
  }
}

function addNew(names: Set<string>, name: string): boolean {
  if (names.has(name) || names.size >= WARNINGS_MAX) return false;
  names.add(name);
  return true;
}
