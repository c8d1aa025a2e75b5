// Measures how long the extension host is blocked: in real time, which is longer on a busy computer, and in CPU time of
// its own thread.

export interface Blocked {
  readonly maxMs: number;
  readonly p99Ms: number;
  /**
   * The longest CPU time between two ticks. Equal to maxMs if this version of Node cannot measure the CPU time of a
   * thread.
   */
  readonly maxCpuMs: number;
}

const tickMs = 1;

export function watchHost(): { end(): Blocked } {
  const gaps: number[] = [];
  let maxCpuMs = 0;
  let last = performance.now();
  let lastCpu = cpuMs();
  const timer = setInterval(() => {
    const [now, cpu] = [performance.now(), cpuMs()];
    const gap = Math.max(0, now - last - tickMs);
    gaps.push(gap);
    maxCpuMs = Math.max(maxCpuMs, cpu === undefined || lastCpu === undefined ? gap : cpu - lastCpu);
    [last, lastCpu] = [now, cpu];
  }, tickMs);
  return {
    end: () => {
      clearInterval(timer);
      const sorted = gaps.toSorted((a, b) => a - b);
      const at = (share: number): number => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
      return { maxMs: at(1), p99Ms: at(0.99), maxCpuMs };
    },
  };
}

/** Needs Node 22.19 or 23.9, and is undefined in older versions. */
function cpuMs(): number | undefined {
  const usage = (
    process as { threadCpuUsage?: () => { readonly user: number; readonly system: number } }
  ).threadCpuUsage?.();
  return usage === undefined ? undefined : (usage.user + usage.system) / 1000;
}
