// Replaces matches in a text, for sub, gsub and gensub.
import type { Bytes } from '../../../program.ts';
import type { Regex } from '../../../text/regex/regex.ts';

interface ReplaceOptions {
  /** `&` is the match, and `\\1` with `usesGroups` a group. */
  readonly replacement: Bytes;
  /** The number of the match to replace. */
  readonly which: number | 'all';
  readonly usesGroups: boolean;
}

export function replaceMatches(
  text: Bytes,
  regex: Regex,
  options: ReplaceOptions,
): { readonly result: Bytes; readonly count: number } {
  const { replacement, which, usesGroups } = options;
  const parts: Bytes[] = [];
  let count = 0;
  let copied = 0;
  for (let at = 0; at <= text.length;) {
    const found = regex.find(text, at);
    if (found === undefined) break;
    count += 1;
    if (which === 'all' || which === count) {
      parts.push(text.slice(copied, found.start), expand(replacement, found.groups, usesGroups));
      copied = found.end;
      if (which !== 'all') break;
    }
    at = found.end === found.start ? found.end + 1 : found.end;
  }
  parts.push(text.slice(copied));
  return { result: parts.join(''), count: which === 'all' || count >= which ? count : 0 };
}

function expand(replacement: Bytes, groups: readonly (Bytes | undefined)[], usesGroups: boolean): Bytes {
  if (!/[&\\]/.test(replacement)) return replacement;
  return replacement.replace(/\\([&\\\d])|&/g, (whole, escaped?: string) => {
    if (escaped === undefined) return groups[0] ?? '';
    if (escaped === '&' || escaped === '\\') return escaped;
    return usesGroups ? (groups[Number(escaped)] ?? '') : whole;
  });
}
