// Remembers keys and password hashes. The editor renders a chart at each keystroke with the same random numbers, and
// each takes 0.1 s.

const MAX_RESULTS = 256;
const results = new Map<string, string>();

/** `compute` depends only on `inputs`. */
export function remembered(inputs: readonly string[], compute: () => string): string {
  const key = JSON.stringify(inputs);
  const result = results.get(key) ?? compute();
  // Each date gives other certificates. They must not push out the keys that are still in use.
  results.delete(key);
  results.set(key, result);
  const [oldest = ''] = results.keys();
  if (results.size > MAX_RESULTS) results.delete(oldest);
  return result;
}
