// Remembers keys and password hashes. The editor renders a chart at each keystroke with the same random numbers, and each takes 0.1 s.

const MAX_RESULTS = 64;
const results = new Map<string, string>();

/** `compute` depends only on `inputs`. */
export function remembered(inputs: readonly string[], compute: () => string): string {
  const key = JSON.stringify(inputs);
  let result = results.get(key);
  if (result === undefined) {
    if (results.size >= MAX_RESULTS) results.clear();
    results.set(key, (result = compute()));
  }
  return result;
}
