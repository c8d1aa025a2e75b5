// Reads the CPU time and memory of the current process, for benchmarks.

/** CPU time of all threads since the process started. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Bytes in use on the heap after a full garbage collection. Needs `--expose-gc`. */
export function collectGarbage(): number {
  const { gc } = globalThis as { gc?: () => void };
  if (gc === undefined) throw new Error('run with --expose-gc');
  gc();
  gc();
  return process.memoryUsage().heapUsed;
}
