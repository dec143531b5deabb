import type { Logger } from '@raftd/server';

const ignore = (): void => undefined;

/** Discards log lines. Traces are built from events instead. */
export const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
