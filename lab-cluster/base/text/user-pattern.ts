// Compiles the regular expressions that users write, so that none of them can freeze the cluster. JavaScript's own
// engine can take exponential time, while that of RE2 grows only linearly with the text.
import { RE2JS, RE2JSException } from 're2js';

export interface PatternOptions {
  readonly ignoresCase?: boolean;
  /** A dot also matches a line end. */
  readonly dotMatchesAll?: boolean;
  /** As in POSIX, the longest match wins, instead of the first alternative. */
  readonly prefersLongest?: boolean;
}

export interface PatternMatch {
  /** The whole match, then each group. Undefined: the group took no part. */
  readonly groups: readonly (string | undefined)[];
  readonly named: Readonly<Record<string, string | undefined>>;
}

export type PerlPattern = (text: string) => PatternMatch | undefined;

const LIMIT = 500;
const compiled = new Map<string, RE2JS | string>();

/** A repeated group that contains a repetition: `(a+)+`. */
const RISKY = /\((?:[^()\\]|\\.)*[*+}](?:[^()\\]|\\.)*\)[*+{]|\([^()]*\([^()]*\)[*+{][^()]*\)[*+{]/;
const REPEATED_CHOICE = /\|[^()]*\)[*+{]/;
/** Each one multiplies the worst case of JavaScript's engine by the length of the text. */
const WIDE_LOOP = /(?:(?<!\\)\.|\[\^[^\]]*\])\)?[*+]/g;
const MAX_WIDE_LOOPS = 2;

/** Returns the compiled pattern, or Go's error message: "error parsing regexp: missing closing ]: `[a`". */
export function goRegex(
  pattern: string,
  { ignoresCase, dotMatchesAll, prefersLongest }: PatternOptions = {},
): RE2JS | string {
  const flags =
    (ignoresCase ? RE2JS.CASE_INSENSITIVE : 0) |
    (dotMatchesAll ? RE2JS.DOTALL : 0) |
    (prefersLongest ? RE2JS.LONGEST_MATCH : 0);
  const key = `${flags} ${pattern}`;
  let found = compiled.get(key);
  if (found === undefined) {
    if (compiled.size >= LIMIT) compiled.clear();
    compiled.set(key, (found = compile(pattern, flags)));
  }
  return found;
}

function compile(pattern: string, flags: number): RE2JS | string {
  try {
    return RE2JS.compile(pattern, flags);
  } catch (error) {
    if (error instanceof RE2JSException) return error.message;
    throw error;
  }
}

/** Returns at most `limit` matches from left to right, without overlaps. */
export function matchesIn(regex: RE2JS, text: string, limit: number): readonly string[] {
  const found: string[] = [];
  const matcher = regex.matcher(text);
  while (found.length < limit && matcher.find()) found.push(matcher.group() ?? '');
  return found;
}

export function firstMatch(regex: RE2JS, text: string): PatternMatch | undefined {
  const matcher = regex.matcher(text);
  if (!matcher.find()) return undefined;
  const groups = Array.from({ length: regex.groupCount() + 1 }, (_, group) => matcher.group(group) ?? undefined);
  const named = Object.entries(regex.namedGroups()).map(([name, group]) => [name, groups[Number(group)]]);
  return { groups, named: Object.fromEntries(named) as PatternMatch['named'] };
}

/**
 * For programs that use PCRE or a similar engine. RE2 can't look ahead or refer back, so JavaScript's engine takes such
 * a pattern, unless it could be `too slow` there.
 */
export function perlPattern(pattern: string, options: PatternOptions = {}): PerlPattern | 'invalid' | 'too slow' {
  const linear = goRegex(pattern, options);
  if (typeof linear !== 'string') return (text) => firstMatch(linear, text);
  const source = pattern.replaceAll('(?P<', '(?<').replace(/^\(\?i\)/, '');
  const flags = `${options.ignoresCase || pattern.startsWith('(?i)') ? 'i' : ''}${options.dotMatchesAll ? 's' : ''}`;
  let regex: RegExp;
  try {
    regex = new RegExp(source, flags);
  } catch {
    return 'invalid';
  }
  const wideLoops = source.match(WIDE_LOOP)?.length ?? 0;
  if (isRiskyPattern(source) || REPEATED_CHOICE.test(source) || wideLoops > MAX_WIDE_LOOPS) return 'too slow';
  return (text) => {
    const match = regex.exec(text);
    return match === null ? undefined : { groups: [...match], named: match.groups ?? {} };
  };
}

/** The interpreters need JavaScript's engine for all patterns, so they reject those that could take exponential time. */
export function isRiskyPattern(source: string): boolean {
  return RISKY.test(source);
}
