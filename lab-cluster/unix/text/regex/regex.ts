// Finds the leftmost-longest match of a POSIX regular expression, in a time that no pattern can let explode.
//
// Two engines do the work. JavaScript's own is ten times faster, but takes the first alternative that matches instead
// of the longest, and some patterns take exponential time. So it gets only patterns and texts for which neither can
// happen; `re2js` gets the others.
import type { RE2JS } from 're2js';
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { Bytes } from '../../program.ts';
import { ToolFailure } from '../tool-failure.ts';
import { sourceOf } from './byte-set.ts';
import { type Dialect, parseRegex, RegexSyntaxError } from './parse.ts';
import type { Position, RegexNode } from './syntax.ts';

export interface RegexMatch {
  readonly start: number;
  readonly end: number;
  /** The whole match, then each group. Undefined: the group took no part. */
  readonly groups: readonly (Bytes | undefined)[];
}

export interface Regex {
  readonly groupCount: number;
  /** True if the pattern looks at what stands before the match, other than the start of the text: `\b`, `\<`. */
  readonly seesWords: boolean;
  find(text: Bytes, from?: number): RegexMatch | undefined;
  test(text: Bytes): boolean;
}

/** Steps that JavaScript's engine may need for one search in the worst case. They take about 0.1 s. */
const MAX_STEPS = 1e8;
const CACHE_SIZE = 500;
const compiled = new Map<string, Regex | RegexSyntaxError>();

/** Throws a RegexSyntaxError with the message of regerror. */
export function compileRegex(pattern: Bytes, dialect: Dialect): Regex {
  const key = `${dialect.extended ? 'E' : 'B'}${dialect.ignoreCase ? 'i' : ' '}${pattern}`;
  let found = compiled.get(key);
  if (found === undefined) {
    if (compiled.size >= CACHE_SIZE) compiled.clear();
    compiled.set(key, (found = tryCompile(pattern, dialect)));
  }
  if (found instanceof RegexSyntaxError) throw found;
  return found;
}

function tryCompile(pattern: Bytes, dialect: Dialect): Regex | RegexSyntaxError {
  try {
    const { root, groupCount } = parseRegex(pattern, dialect);
    return createRegex(root, groupCount);
  } catch (error) {
    if (error instanceof RegexSyntaxError) return error;
    throw error;
  }
}

function createRegex(root: RegexNode, groupCount: number): Regex {
  const traits = traitsOf(root);
  // What repeats at the end of the pattern always matches, so the engine never goes back there.
  const loops = traits.loops - (endsWithLoop(root) ? 1 : 0);
  const fast = new RegExp(print(root, javaScriptPositions), 'gs');
  // A back reference is beyond RE2, so JavaScript's engine takes those too, as long as the time stays in bounds.
  const isFastExact = traits.isGreedyLongest || traits.hasReference;
  let linear: RE2JS | undefined;
  const usesFast = (text: Bytes): boolean => {
    const fits = isFastExact && (text.length + 1) ** (loops + 1) <= MAX_STEPS;
    if (!fits && traits.hasReference)
      throw new ToolFailure('regular expression with a back reference needs too much time for this text');
    return fits;
  };
  const linearEngine = (): RE2JS => (linear ??= compileLinear(print(root, re2Positions)));
  return {
    groupCount,
    seesWords: traits.seesWords,
    find(text, from = 0) {
      if (!usesFast(text)) return findLinear(linearEngine(), text, from, groupCount);
      fast.lastIndex = from;
      const found = fast.exec(text);
      return found === null ? undefined : { start: found.index, end: found.index + found[0].length, groups: found };
    },
    test(text) {
      if (!usesFast(text)) return linearEngine().test(text);
      fast.lastIndex = 0;
      return fast.test(text);
    },
  };
}

function endsWithLoop(node: RegexNode): boolean {
  if (node.kind === 'repeat') return node.item.kind === 'byte' && node.max === Infinity && node.min === 0;
  if (node.kind === 'group') return endsWithLoop(node.item);
  const last = node.kind === 'sequence' ? node.items.at(-1) : undefined;
  return last !== undefined && endsWithLoop(last);
}

function compileLinear(source: string): RE2JS {
  const regex = goRegex(source, { dotMatchesAll: true, prefersLongest: true });
  if (typeof regex === 'string') throw new RegexSyntaxError('Regular expression too big');
  return regex;
}

function findLinear(engine: RE2JS, text: Bytes, from: number, groupCount: number): RegexMatch | undefined {
  const matcher = engine.matcher(text);
  if (from > text.length || !matcher.find(from)) return undefined;
  const groups = Array.from({ length: groupCount + 1 }, (_, group) => matcher.group(group) ?? undefined);
  return { start: matcher.start(), end: matcher.end(), groups };
}

interface Traits {
  /** The worst-case time grows with the text's length to this power, and one more for the start of the match. */
  readonly loops: number;
  /** Taking the first way that matches also gives the longest match. */
  readonly isGreedyLongest: boolean;
  readonly hasReference: boolean;
  readonly seesWords: boolean;
  readonly isSingleByte: boolean;
}

const plain: Traits = { loops: 0, isGreedyLongest: true, hasReference: false, seesWords: false, isSingleByte: false };

function traitsOf(node: RegexNode): Traits {
  switch (node.kind) {
    case 'byte':
      return { ...plain, isSingleByte: true };
    case 'reference':
      return { ...plain, hasReference: true };
    case 'position':
      return { ...plain, seesWords: node.at !== 'start' && node.at !== 'end' };
    case 'group':
      return { ...traitsOf(node.item), isSingleByte: false };
    case 'sequence':
      return combine(node.items.map(traitsOf));
    case 'choice':
      return { ...combine(node.options.map(traitsOf)), isGreedyLongest: false };
    case 'repeat': {
      const item = traitsOf(node.item);
      const isSimple = item.isSingleByte || node.max <= 1;
      const isAmbiguous = !isSimple && (item.loops > 0 || !item.isGreedyLongest);
      const loops = isAmbiguous ? Infinity : item.loops + (node.max > 1 ? 1 : 0);
      return { ...item, loops, isGreedyLongest: item.isSingleByte, isSingleByte: false };
    }
  }
}

function combine(parts: readonly Traits[]): Traits {
  return {
    loops: parts.reduce((sum, { loops }) => sum + loops, 0),
    isGreedyLongest: parts.every(({ isGreedyLongest }) => isGreedyLongest),
    hasReference: parts.some(({ hasReference }) => hasReference),
    seesWords: parts.some(({ seesWords }) => seesWords),
    isSingleByte: false,
  };
}

const javaScriptPositions: Readonly<Record<Position, string>> = {
  start: '^',
  end: '$',
  wordEdge: '\\b',
  noWordEdge: '\\B',
  wordStart: '\\b(?=\\w)',
  wordEnd: '\\b(?<=\\w)',
};

// Simplified: RE2 does not look ahead, so `\<` and `\>` are both any edge of a word there.
const re2Positions: Readonly<Record<Position, string>> = {
  ...javaScriptPositions,
  end: '\\z',
  wordStart: '\\b',
  wordEnd: '\\b',
};

function print(node: RegexNode, positions: Readonly<Record<Position, string>>): string {
  const inner = (item: RegexNode): string => print(item, positions);
  switch (node.kind) {
    case 'byte':
      return sourceOf(node.set);
    case 'reference':
      return `(?:\\${node.group})`;
    case 'position':
      return positions[node.at];
    case 'group':
      return `(${inner(node.item)})`;
    case 'sequence':
      return node.items.map(inner).join('');
    case 'choice':
      return `(?:${node.options.map(inner).join('|')})`;
    case 'repeat':
      return `(?:${inner(node.item)})${quantifier(node.min, node.max)}`;
  }
}

function quantifier(min: number, max: number): string {
  if (max === Infinity) return min === 0 ? '*' : min === 1 ? '+' : `{${min},}`;
  return min === 0 && max === 1 ? '?' : `{${min},${max}}`;
}
