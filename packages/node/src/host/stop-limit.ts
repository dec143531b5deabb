/** The time limit for a graceful stop. Container runtimes send SIGKILL after 10 s. */
export const STOP_MAX_MS = 8_000;
