// Adapts quick fixes, which write YAML, to a JSON file. Pure.
import type { Fix, TextChange } from '../../lab-cluster/manifests/validation/manifest-types.ts';

/** Leaves out the fixes after which the text would no longer be JSON. */
export function jsonFixes(text: string, fixes: readonly Fix[]): readonly Fix[] {
  const quoted = (change: TextChange): TextChange =>
    /^[\w./-]+$/.test(change.text) ? { ...change, text: `"${change.text}"` } : change;
  return fixes.flatMap(
    (fix) => [fix, { ...fix, changes: fix.changes.map(quoted) }].find(({ changes }) => staysJson(text, changes)) ?? [],
  );
}

function staysJson(text: string, changes: readonly TextChange[]): boolean {
  const lastFirst = changes.toSorted((a, b) => b.start - a.start);
  try {
    JSON.parse(
      lastFirst.reduce(
        (before, change) => before.slice(0, change.start) + change.text + before.slice(change.end),
        text,
      ),
    );
    return true;
  } catch {
    return false;
  }
}
