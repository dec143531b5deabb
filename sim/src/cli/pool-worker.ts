interface WorkModule {
  work(job: unknown): unknown;
}

/**
 * Runs a job of the worker pool. Piscina would load the job's module with `require()`, which skips
 * the loader hook that plants a mutant, so this function imports it.
 */
export async function work({ url, job }: { url: string; job: unknown }): Promise<unknown> {
  const module = (await import(url)) as WorkModule;
  return module.work(job);
}
