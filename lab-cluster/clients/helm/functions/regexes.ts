// Sprig's regular expressions, with the syntax, the matches and the `$1` of Go's package regexp.
import type { Matcher, RE2JS } from 're2js';
import { goRegex } from '../../../base/text/user-pattern.ts';
import { checkTextLength } from '../../go-template/limits.ts';
import { quoted } from '../../go-template/strings.ts';
import { defineFunction, failCall, type TemplateFunctions } from '../../go-template/template-function.ts';
import { nilIfEmpty } from '../../go-template/values.ts';
import { stringList } from './convert.ts';

type Compile = (pattern: string) => RE2JS;

const orError: Compile = (pattern) => {
  const regex = goRegex(pattern);
  return typeof regex === 'string' ? failCall(regex) : regex;
};

const orPanic: Compile = (pattern) => {
  const regex = goRegex(pattern);
  return typeof regex === 'string'
    ? failCall(`regexp: Compile(${/[`\0-\b\n-\x1f]/.test(pattern) ? quoted(pattern) : `\`${pattern}\``}): ${regex}`)
    : regex;
};

export const regexFunctions: TemplateFunctions = {
  regexMatch: defineFunction(
    ['string', 'string'],
    (pattern, text) => typeof goRegex(pattern) !== 'string' && orError(pattern).test(text),
  ),
  mustRegexMatch: defineFunction(['string', 'string'], (pattern, text) => orError(pattern).test(text)),
  regexQuoteMeta: defineFunction(['string'], (text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
  ...searches('regex', orPanic),
  ...searches('mustRegex', orError),
};

function searches(prefix: string, compile: Compile): TemplateFunctions {
  return {
    [`${prefix}Find`]: defineFunction(
      ['string', 'string'],
      (pattern, text) => mapMatches(compile(pattern), text, 1, wholeMatch)[0] ?? '',
    ),
    [`${prefix}FindAll`]: defineFunction(['string', 'string', 'int'], (pattern, text, count) =>
      nilIfEmpty(stringList(mapMatches(compile(pattern), text, count, wholeMatch))),
    ),
    [`${prefix}ReplaceAll`]: defineFunction(['string', 'string', 'string'], (pattern, text, template) =>
      replaced(compile(pattern), text, (match) => expanded(template, match)),
    ),
    [`${prefix}ReplaceAllLiteral`]: defineFunction(['string', 'string', 'string'], (pattern, text, literal) =>
      replaced(compile(pattern), text, () => literal),
    ),
    [`${prefix}Split`]: defineFunction(['string', 'string', 'int'], (pattern, text, count) => {
      const regex = compile(pattern);
      if (count === 0) return nilIfEmpty(stringList([]));
      return stringList(pattern !== '' && text === '' ? [''] : split(regex, text, count));
    }),
  };
}

function wholeMatch(match: Matcher): string {
  return match.group() ?? '';
}

/** A negative count means all. Go ignores an empty match directly after another match. */
function mapMatches<T>(regex: RE2JS, text: string, count: number, read: (match: Matcher) => T): T[] {
  const matcher = regex.matcher(text);
  const results: T[] = [];
  let lastEnd = -1;
  while (results.length !== count && matcher.find()) {
    if (matcher.end() !== lastEnd) results.push(read(matcher));
    lastEnd = matcher.end();
  }
  return results;
}

function replaced(regex: RE2JS, text: string, replacementOf: (match: Matcher) => string): string {
  let [at, length] = [0, 0];
  const parts = mapMatches(regex, text, -1, (match) => {
    const part = text.slice(at, match.start()) + replacementOf(match);
    at = match.end();
    checkTextLength((length += part.length));
    return part;
  });
  return parts.join('') + text.slice(at);
}

/** A name is as long as possible, so `$1x` is the group `1x`. A group that does not exist is empty. */
function expanded(template: string, match: Matcher): string {
  return template.replace(/\$(?:\$|\{([\p{L}\p{Nd}_]+)\}|([\p{L}\p{Nd}_]+))/gu, (_, braced?: string, bare?: string) => {
    const name = braced ?? bare;
    if (name === undefined) return '$';
    if (/^(?:0|[1-9]\d*)$/.test(name))
      return Number(name) <= match.groupCount() ? (match.group(Number(name)) ?? '') : '';
    return Object.hasOwn(match.namedGroups, name) ? (match.group(name) ?? '') : '';
  });
}

function split(regex: RE2JS, text: string, count: number): readonly string[] {
  const parts: string[] = [];
  let [at, lastStart] = [0, 0];
  for (const [start, end] of mapMatches(regex, text, count, (match) => [match.start(), match.end()] as const)) {
    if (parts.length === count - 1) break;
    if (end !== 0) parts.push(text.slice(at, start));
    [at, lastStart] = [end, start];
  }
  return lastStart === text.length ? parts : [...parts, text.slice(at)];
}
