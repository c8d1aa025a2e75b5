// Limits how often an action runs: however often the returned function is called, the action runs at most once per
// interval.

export interface Throttled {
  (): void;
  /** Cancels a call that is still pending. */
  dispose(): void;
}

export function throttle(intervalMs: number, act: () => void): Throttled {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let last = Number.NEGATIVE_INFINITY;
  const run = (): void => {
    timer = undefined;
    last = performance.now();
    act();
  };
  const ask = (): void => {
    if (timer !== undefined) return;
    timer = setTimeout(run, Math.max(0, last + intervalMs - performance.now()));
  };
  ask.dispose = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  return ask;
}
