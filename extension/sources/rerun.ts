// Runs a job that brings something up to date, never twice at the same time. Requests during a run lead to one more
// run.

/**
 * The returned function resolves after a run that began after the call. A failed run is reported, and the next call
 * tries again.
 */
export function rerun(job: () => Promise<void>, report: (error: unknown) => void): () => Promise<void> {
  let last = Promise.resolve();
  let next: Promise<void> | undefined;
  return () =>
    (next ??= last =
      last.then(() => {
        next = undefined;
        return job().catch(report);
      }));
}
