// Lets a worker take its waiting messages in the middle of long work.

export function nextTurn(): Promise<void> {
  // Browsers have only timers.
  const { setImmediate: later = setTimeout } = globalThis as { readonly setImmediate?: (act: () => void) => unknown };
  return new Promise((resolve) => void later(() => resolve()));
}
