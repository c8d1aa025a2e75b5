// A pattern as grep uses it: fixed text or a regular expression, perhaps only for whole words or lines.
import type { Bytes } from '../program.ts';
import { compileRegex, type Regex } from './regex/regex.ts';
import { RegexSyntaxError } from './regex/parse.ts';
import { ToolFailure } from './tool-failure.ts';

interface PatternTraits {
  readonly kind: 'fixed' | 'basic' | 'extended';
  readonly ignoreCase: boolean;
  readonly wholeWords: boolean;
  readonly wholeLines: boolean;
  /** Behaves as GNU's grep, which finds fixed texts several times in a line, and says what is wrong with a pattern. */
  readonly isGnu?: boolean;
}

export interface LinePattern {
  test(line: Bytes): boolean;
  /** What `grep -o` prints of a line that matches. */
  parts(line: Bytes): readonly Bytes[];
  /** Where these parts are. */
  ranges(line: Bytes): readonly { readonly start: number; readonly end: number }[];
}

export function createLinePattern(pattern: Bytes, traits: PatternTraits): LinePattern {
  if (traits.kind !== 'fixed') return regexPattern(pattern, traits);
  return traits.isGnu === true
    ? regexPattern(pattern.replace(/[\\^$.*[\]]/g, '\\$&'), { ...traits, kind: 'basic' })
    : fixedPattern(pattern, traits);
}

function fixedPattern(pattern: Bytes, { ignoreCase, wholeWords, wholeLines }: PatternTraits): LinePattern {
  const wanted = ignoreCase ? lowerCase(pattern) : pattern;
  const test = (line: Bytes): boolean => {
    const text = ignoreCase ? lowerCase(line) : line;
    if (wholeLines) return text === wanted;
    if (!wholeWords) return text.includes(wanted);
    for (let at = text.indexOf(wanted); at !== -1 && at < text.length; at = text.indexOf(wanted, at + 1)) {
      if (isWord(text, at, at + wanted.length)) return true;
    }
    return false;
  };
  // busybox prints the pattern, and only once for each line.
  return { test, parts: () => [pattern], ranges: () => [] };
}

function regexPattern(
  pattern: Bytes,
  { kind, ignoreCase, wholeWords, wholeLines, isGnu = false }: PatternTraits,
): LinePattern {
  const regex = (isGnu ? compileOrFail : compileForGrep)(pattern, kind === 'extended', ignoreCase);
  const find = (line: Bytes, from: number): { readonly start: number; readonly end: number } | undefined => {
    for (let at = from; at <= line.length;) {
      const found = regex.find(line, at);
      if (found === undefined) return undefined;
      if (wholeLines) return found.start === 0 && found.end === line.length ? found : undefined;
      if (!wholeWords || (found.end > found.start && isWord(line, found.start, found.end))) return found;
      at = found.start + 1;
    }
    return undefined;
  };
  const ranges = (line: Bytes): readonly { readonly start: number; readonly end: number }[] => {
    const all: { readonly start: number; readonly end: number }[] = [];
    for (let at = 0; at < line.length;) {
      const found = find(line, at);
      if (found === undefined) break;
      if (found.end > found.start) all.push(found);
      at = Math.max(found.end, found.start + 1);
    }
    return all;
  };
  return {
    test: wholeWords || wholeLines ? (line) => find(line, 0) !== undefined : (line) => regex.test(line),
    parts: (line) => ranges(line).map(({ start, end }) => line.slice(start, end)),
    ranges,
  };
}

/** grep does not say what is wrong with a pattern. */
function compileForGrep(pattern: Bytes, extended: boolean, ignoreCase: boolean): Regex {
  try {
    return compileRegex(pattern, { extended, ignoreCase });
  } catch (error) {
    if (error instanceof RegexSyntaxError) throw new ToolFailure(`bad regex '${pattern}'`);
    throw error;
  }
}

export function compileOrFail(pattern: Bytes, extended: boolean, ignoreCase: boolean): Regex {
  try {
    return compileRegex(pattern, { extended, ignoreCase });
  } catch (error) {
    if (error instanceof RegexSyntaxError) throw new ToolFailure(`bad regex '${pattern}': ${error.message}`);
    throw error;
  }
}

function isWord(line: Bytes, start: number, end: number): boolean {
  return !/\w/.test(line.charAt(start - 1)) && !/\w/.test(line.charAt(end));
}

/** Changes only ASCII letters, as in the C locale. */
export function lowerCase(text: Bytes): Bytes {
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}
