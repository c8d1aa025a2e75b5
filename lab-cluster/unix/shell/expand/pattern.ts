// Matches shell patterns: `*`, `?`, `[a-z]`, and bash's `@(a|b)`. The time grows with the text and the pattern, never
// exponentially.
import type { Bytes } from '../../program.ts';

export interface Pattern {
  readonly tokens: readonly Token[];
  /** The text, if the pattern matches only that. */
  readonly literal: Bytes | undefined;
}

type Token =
  | { readonly kind: 'character'; readonly character: string }
  | { readonly kind: 'any' }
  | { readonly kind: 'star' }
  | { readonly kind: 'set'; readonly isNegated: boolean; readonly has: (character: string) => boolean }
  | { readonly kind: 'group'; readonly operator: string; readonly choices: readonly (readonly Token[])[] };

const MAX_CACHED = 512;
const cache = new Map<string, Pattern>();

/** In the text of a pattern, a backslash quotes the next character. */
export function compilePattern(text: Bytes, hasGroups = false): Pattern {
  const key = (hasGroups ? '1' : '0') + text;
  const known = cache.get(key);
  if (known !== undefined) return known;
  const { tokens } = readTokens(text, 0, hasGroups, '');
  const isLiteral = tokens.every(({ kind }) => kind === 'character');
  const literal = isLiteral
    ? tokens.map((token) => (token.kind === 'character' ? token.character : '')).join('')
    : undefined;
  const pattern = { tokens, literal };
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(key, pattern);
  return pattern;
}

/** Whether a text can match others than itself. */
export function isPattern(text: Bytes): boolean {
  return /[*?]|\[[^]*\]/.test(text);
}

/** Quotes the characters that have a meaning in patterns. */
export function quotePattern(text: Bytes): Bytes {
  return text.replace(/[*?[\]\\|()!@+-]/g, '\\$&');
}

export function matches(pattern: Pattern, text: Bytes): boolean {
  if (pattern.literal !== undefined) return pattern.literal === text;
  if (pattern.tokens.some(({ kind }) => kind === 'group'))
    return reach(pattern.tokens, text, [0]).includes(text.length);
  return matchesPlain(pattern.tokens, text);
}

/** The ends of all matches that begin at `start`, from the shortest to the longest. */
export function matchEnds(pattern: Pattern, text: Bytes, start: number): readonly number[] {
  const { literal } = pattern;
  if (literal !== undefined) return text.startsWith(literal, start) ? [start + literal.length] : [];
  return reach(pattern.tokens, text, [start]);
}

/** Without groups, only the last star needs to be tried again. */
function matchesPlain(tokens: readonly Token[], text: Bytes): boolean {
  let at = 0;
  let next = 0;
  let star = -1;
  let starAt = 0;
  while (at < text.length) {
    const token = tokens[next];
    if (token?.kind === 'star') {
      star = next++;
      starAt = at;
    } else if (token !== undefined && accepts(token, text[at] ?? '')) {
      at++;
      next++;
    } else if (star >= 0) {
      next = star + 1;
      at = ++starAt;
    } else return false;
  }
  while (tokens[next]?.kind === 'star') next++;
  return next === tokens.length;
}

function accepts(token: Token, character: string): boolean {
  if (token.kind === 'character') return token.character === character;
  if (token.kind === 'set') return token.has(character) !== token.isNegated;
  return token.kind === 'any';
}

/** All positions to which the tokens lead from `starts`, in ascending order. */
function reach(tokens: readonly Token[], text: Bytes, starts: readonly number[]): readonly number[] {
  let positions = starts;
  for (const token of tokens) {
    const [first] = positions;
    if (first === undefined) return [];
    if (token.kind === 'star') positions = Array.from({ length: text.length - first + 1 }, (_, index) => first + index);
    else if (token.kind === 'group') positions = reachGroup(token.operator, token.choices, text, positions);
    else positions = positions.filter((at) => at < text.length && accepts(token, text[at] ?? '')).map((at) => at + 1);
  }
  return positions;
}

function reachGroup(
  operator: string,
  choices: readonly (readonly Token[])[],
  text: Bytes,
  starts: readonly number[],
): readonly number[] {
  const once = (from: readonly number[]): readonly number[] => choices.flatMap((choice) => reach(choice, text, from));
  if (operator === '!') {
    return union(
      starts.flatMap((start) => {
        const excluded = new Set(once([start]));
        return Array.from({ length: text.length - start + 1 }, (_, index) => start + index).filter(
          (end) => !excluded.has(end),
        );
      }),
    );
  }
  if (operator === '@') return union(once(starts));
  if (operator === '?') return union([...starts, ...once(starts)]);
  const found = new Set(operator === '*' ? starts : []);
  for (let from = starts; from.length > 0;) {
    from = union(once(from)).filter((position) => !found.has(position));
    for (const position of from) found.add(position);
  }
  return union([...found]);
}

function union(positions: readonly number[]): readonly number[] {
  return [...new Set(positions)].sort((a, b) => a - b);
}

function readTokens(
  text: Bytes,
  start: number,
  hasGroups: boolean,
  end: string,
): { readonly tokens: readonly Token[]; readonly at: number } {
  const tokens: Token[] = [];
  let at = start;
  while (at < text.length && !(end !== '' && end.includes(text[at] ?? ''))) {
    const character = text[at] ?? '';
    const group = hasGroups && text[at + 1] === '(' && '?*+@!'.includes(character) ? readGroup(text, at) : undefined;
    const set = character === '[' ? readSet(text, at) : undefined;
    if (group !== undefined) {
      tokens.push(group.token);
      at = group.at;
    } else if (set !== undefined) {
      tokens.push(set.token);
      at = set.at;
    } else if (character === '\\' && at + 1 < text.length) {
      tokens.push({ kind: 'character', character: text[at + 1] ?? '' });
      at += 2;
    } else {
      if (character === '*') tokens.push({ kind: 'star' });
      else tokens.push(character === '?' ? { kind: 'any' } : { kind: 'character', character });
      at++;
    }
  }
  return { tokens, at };
}

function readGroup(text: Bytes, start: number): { readonly token: Token; readonly at: number } | undefined {
  const choices: (readonly Token[])[] = [];
  let at = start + 1;
  do {
    const choice = readTokens(text, at + 1, true, '|)');
    choices.push(choice.tokens);
    at = choice.at;
  } while (text[at] === '|');
  return text[at] === ')' ? { token: { kind: 'group', operator: text[start] ?? '', choices }, at: at + 1 } : undefined;
}

/** `[a-z]`, `[!a]` or `[[:digit:]_]`. Without its end, `[` stands for itself. */
function readSet(text: Bytes, start: number): { readonly token: Token; readonly at: number } | undefined {
  const isNegated = text[start + 1] === '!' || text[start + 1] === '^';
  const tests: ((character: string) => boolean)[] = [];
  let at = start + (isNegated ? 2 : 1);
  for (let isFirst = true; isFirst || text[at] !== ']'; isFirst = false) {
    if (at >= text.length) return undefined;
    const name = text[at] === '[' && text[at + 1] === ':' ? /^\[:(\w+):\]/.exec(text.slice(at, at + 12)) : null;
    if (name !== null) {
      const ofClass = classes[name[1] ?? ''];
      if (ofClass !== undefined) tests.push((character) => ofClass.test(character));
      at += name[0].length;
      continue;
    }
    if (text[at] === '\\') at++;
    const from = text[at++] ?? '';
    if (text[at] !== '-' || text[at + 1] === ']' || at + 1 >= text.length) {
      tests.push((character) => character === from);
      continue;
    }
    at += text[at + 1] === '\\' ? 2 : 1;
    const to = text[at++] ?? '';
    tests.push((character) => character >= from && character <= to);
  }
  return { token: { kind: 'set', isNegated, has: (character) => tests.some((test) => test(character)) }, at: at + 1 };
}

const classes: Readonly<Record<string, RegExp>> = {
  alnum: /[A-Za-z0-9]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  cntrl: /[\0-\x1f\x7f]/,
  digit: /[0-9]/,
  graph: /[!-~]/,
  lower: /[a-z]/,
  print: /[ -~]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /[ \t-\r]/,
  upper: /[A-Z]/,
  xdigit: /[0-9A-Fa-f]/,
};
