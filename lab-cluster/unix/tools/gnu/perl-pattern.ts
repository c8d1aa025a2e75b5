// The patterns of `grep -P`. RE2 runs them, in linear time, so what looks ahead or behind is allowed only where it can
// be rewritten.
import { RE2JS } from 're2js';
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { Bytes } from '../../program.ts';
import type { LinePattern } from '../../text/line-pattern.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { limitError } from '../../unsimulated.ts';

interface PerlTraits {
  readonly ignoreCase: boolean;
  readonly wholeWords: boolean;
  readonly wholeLines: boolean;
}

/** What must or must not stand before and after the match. */
interface Surroundings {
  readonly body: string;
  readonly before: string | undefined;
  readonly notBefore: string | undefined;
  readonly after: string | undefined;
  readonly notAfter: string | undefined;
}

/** `^(?!…)`: what the start of the line must or must not match. */
interface LineCondition {
  readonly text: string;
  readonly isWanted: boolean;
}

interface Range {
  readonly start: number;
  readonly end: number;
}

export function perlPattern(pattern: Bytes, { ignoreCase, wholeWords, wholeLines }: PerlTraits): LinePattern {
  const { rest, conditions } = lineConditions(pattern);
  const { body, before, notBefore, after, notAfter } = surroundingsOf(rest);
  const compile = (text: string): RE2JS => compilePerl(text, ignoreCase);
  const whole = wholeLines ? `^(?:${body})$` : wholeWords ? `\\b(?:${body})\\b` : body;
  // The number of groups in `before` does not matter, because the name finds the match.
  const regex = compile(
    `${before === undefined ? '' : `(?:${before})`}(?P<match__>${whole})${after === undefined ? '' : `(?:${after})`}`,
  );
  const [forbiddenBefore, forbiddenAfter] = [
    notBefore && compile(`(?:${notBefore})$`),
    notAfter && compile(`^(?:${notAfter})`),
  ];
  const lineRules = conditions.map(({ text, isWanted }) => ({ regex: compile(`^(?:${text})`), isWanted }));
  const find = (line: Bytes, from: number): Range | undefined => {
    if (lineRules.some((rule) => rule.regex.matcher(line).find() !== rule.isWanted)) return undefined;
    const matcher = regex.matcher(line);
    for (let at = from; at <= line.length && matcher.find(at);) {
      const [start, end] = [matcher.start('match__'), matcher.end('match__')];
      const isForbidden =
        start < from ||
        (forbiddenBefore instanceof RE2JS && forbiddenBefore.matcher(line.slice(0, start)).find()) ||
        (forbiddenAfter instanceof RE2JS && forbiddenAfter.matcher(line.slice(end)).find());
      if (!isForbidden) return { start, end };
      at = matcher.start() + 1;
    }
    return undefined;
  };
  return {
    test: (line) => find(line, 0) !== undefined,
    ranges: (line) => allRanges(line, find),
    parts: (line) => allRanges(line, find).map(({ start, end }) => line.slice(start, end)),
  };
}

function allRanges(line: Bytes, find: (line: Bytes, from: number) => Range | undefined): readonly Range[] {
  const ranges: Range[] = [];
  for (let at = 0; at <= line.length;) {
    const found = find(line, at);
    if (found === undefined) break;
    if (found.end > found.start) ranges.push(found);
    at = Math.max(found.end, found.start + 1);
  }
  return ranges;
}

function compilePerl(text: string, ignoreCase: boolean): RE2JS {
  const regex = goRegex(text, { ignoresCase: ignoreCase });
  if (typeof regex !== 'string') return regex;
  if (/\(\?(?:[=!>]|<[=!])|\\[1-9]/.test(text))
    throw limitError('this part of the Perl pattern', (message) => new ToolFailure(message));
  throw new ToolFailure(/missing closing \)/.test(regex) ? 'missing closing parenthesis' : regex);
}

function lineConditions(pattern: string): { readonly rest: string; readonly conditions: readonly LineCondition[] } {
  const conditions: LineCondition[] = [];
  let rest = pattern;
  for (;;) {
    const sign = /^\^\(\?([=!])/.exec(rest)?.[1];
    const end = sign === undefined ? -1 : closingParenthesis(rest, 1);
    if (end < 0) return { rest, conditions };
    conditions.push({ text: rest.slice(4, end), isWanted: sign === '=' });
    rest = `^${rest.slice(end + 1)}`;
  }
}

/** Takes `(?<=…)`, `(?<!…)` and `…\K` from the start of the pattern, and `(?=…)` and `(?!…)` from its end. */
function surroundingsOf(pattern: string): Surroundings {
  let body = pattern;
  let before: string | undefined;
  let notBefore: string | undefined;
  const start = /^\(\?<([=!])/.exec(body);
  const end = start === null ? -1 : closingParenthesis(body, 0);
  if (start !== null && end > 0) {
    if (start[1] === '=') before = body.slice(4, end);
    else notBefore = body.slice(4, end);
    body = body.slice(end + 1);
  }
  const cut = /(?:^|[^\\])(?:\\\\)*\\K/.exec(body);
  if (cut !== null) {
    const at = cut.index + cut[0].length;
    before = (before ?? '') + body.slice(0, at - 2);
    body = body.slice(at);
  }
  const ahead = [...body.matchAll(/\(\?([=!])/g)].find(
    ({ index }) => closingParenthesis(body, index) === body.length - 1,
  );
  const inside = ahead && body.slice(ahead.index + 3, -1);
  return {
    body: ahead === undefined ? body : body.slice(0, ahead.index),
    before,
    notBefore,
    after: ahead?.[1] === '=' ? inside : undefined,
    notAfter: ahead?.[1] === '!' ? inside : undefined,
  };
}

/** Where the group ends that begins at `from`. -1: nowhere. */
function closingParenthesis(text: string, from: number): number {
  let depth = 0;
  let isInSet = false;
  for (let at = from; at < text.length; at++) {
    const character = text.charAt(at);
    if (character === '\\') at++;
    else if (isInSet) isInSet = character !== ']';
    else if (character === '[') isInSet = true;
    else if (character === '(') depth++;
    else if (character === ')' && --depth === 0) return at;
  }
  return -1;
}
