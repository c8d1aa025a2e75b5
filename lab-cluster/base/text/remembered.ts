// Remembers the results of a pure function of a text, for texts that each of thousands of nodes reads alike.

const MAX_TEXTS = 64;
const MAX_LENGTH = 1024;

/** Callers share the results, and must not change them. */
export function remembered<T>(
  compute: (text: string) => T,
  maxTexts = MAX_TEXTS,
  maxLength = MAX_LENGTH,
): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    const known = results.get(text);
    if (known !== undefined) return known;
    const result = compute(text);
    if (results.size >= maxTexts) results.clear();
    if (text.length <= maxLength) results.set(text, result);
    return result;
  };
}
