// Regular expressions of scripting languages. They run in the lab's own JavaScript, so those that could take
// exponential time are rejected.

/** A repeated group that contains a repetition: `(a+)+`. */
const RISKY = /\((?:[^()\\]|\\.)*[*+}](?:[^()\\]|\\.)*\)[*+{]|\([^()]*\([^()]*\)[*+{][^()]*\)[*+{]/;

export function isRiskyPattern(source: string): boolean {
  return RISKY.test(source);
}
