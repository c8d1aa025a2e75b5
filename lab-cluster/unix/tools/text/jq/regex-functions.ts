// jq's functions with regular expressions: test, match, capture, scan, split, sub, gsub. RE2 runs them, in linear time.
import type { RE2JS } from 're2js';
import { goRegex } from '../../../../base/text/user-pattern.ts';
import type { Builtin, BuiltinCall, Item } from './items.ts';
import { isArray, JqError, type Json, typeOf } from './json.ts';
import { printJson } from './print-json.ts';

interface Capture {
  readonly offset: number;
  readonly text: string | null;
  readonly name: string | null;
}

interface Match {
  readonly start: number;
  readonly offset: number;
  readonly end: number;
  readonly text: string;
  readonly captures: readonly Capture[];
}

export const regexFunctions: Readonly<Record<string, Builtin>> = {
  'test/1': forEachMatch((matches) => [matches.length > 0]),
  'test/2': forEachMatch((matches) => [matches.length > 0]),
  'match/1': forEachMatch((matches) => matches.map(describeMatch)),
  'match/2': forEachMatch((matches) => matches.map(describeMatch)),
  'capture/1': forEachMatch((matches) => matches.map(namedCaptures)),
  'capture/2': forEachMatch((matches) => matches.map(namedCaptures)),
  'scan/1': forEachMatch(scanned, 'g'),
  'scan/2': forEachMatch(scanned, 'g'),
  'splits/1': forEachMatch(splitAt, 'g'),
  'splits/2': forEachMatch(splitAt, 'g'),
  'split/2': forEachMatch((matches, text) => [splitAt(matches, text)], 'g'),
  'sub/2': (call) => substitute(call, ''),
  'sub/3': (call) => substitute(call, ''),
  'gsub/2': (call) => substitute(call, 'g'),
  'gsub/3': (call) => substitute(call, 'g'),
};

function forEachMatch(describe: (matches: readonly Match[], text: string) => readonly Json[], moreFlags = ''): Builtin {
  return function* run(call) {
    const text = textOf(call.input.value);
    for (const flags of argumentsOf(call, 1)) {
      for (const pattern of argumentsOf(call, 0)) {
        for (const value of describe(findMatches(text, pattern, flags, moreFlags), text)) yield { value };
      }
    }
  };
}

/** The values of an argument. An argument that is absent has the value null. */
function* argumentsOf(call: BuiltinCall, index: number): Generator<Json, void> {
  const filter = call.values[index];
  if (filter === undefined) yield null;
  else for (const { value } of call.evaluate(filter, { value: call.input.value })) yield value;
}

function* substitute(call: BuiltinCall, moreFlags: string): Generator<Item, void> {
  const text = textOf(call.input.value);
  const replacement = call.values[1];
  if (replacement === undefined) return;
  for (const flags of argumentsOf(call, 2)) {
    for (const pattern of argumentsOf(call, 0)) {
      let result = '';
      let copied = 0;
      for (const match of findMatches(text, pattern, flags, moreFlags)) {
        const [made] = call.evaluate(replacement, { value: namedCaptures(match) });
        result += text.slice(copied, match.start) + textOf(made?.value ?? '');
        copied = match.end;
      }
      yield { value: result + text.slice(copied) };
    }
  }
}

function findMatches(text: string, pattern: Json, given: Json, moreFlags: string): readonly Match[] {
  // The pattern may be an array with the flags.
  const [source = null, listed = null] = isArray(pattern) ? pattern : [pattern, given];
  const flags = (listed === null ? '' : textOf(listed)) + moreFlags;
  const regex = compile(textOf(source), flags);
  const names = new Map(Object.entries(regex.namedGroups()).map(([name, index]) => [index, name]));
  const matcher = regex.matcher(text);
  const matches: Match[] = [];
  while (matcher.find()) {
    const captures = Array.from({ length: matcher.groupCount() }, (_, index): Capture => {
      const group = matcher.group(index + 1);
      return {
        offset: group === null ? -1 : codePoints(text, matcher.start(index + 1)),
        text: group,
        name: names.get(index + 1) ?? null,
      };
    });
    matches.push({
      start: matcher.start(),
      offset: codePoints(text, matcher.start()),
      end: matcher.end(),
      text: matcher.group() ?? '',
      captures,
    });
    if (!flags.includes('g')) break;
  }
  return matches;
}

function compile(source: string, flags: string): RE2JS {
  const unknown = /[^gimnslpx]/.exec(flags);
  if (unknown !== null) throw new JqError(`${flags} is not a valid modifier string`);
  const pattern = flags.includes('x')
    ? source.replace(/\\.|\s+|#.*/g, (part) => (part.startsWith('\\') ? part : ''))
    : source;
  const regex = goRegex(pattern, { ignoresCase: flags.includes('i'), dotMatchesAll: /[sp]/.test(flags) });
  if (typeof regex === 'string') throw new JqError(`${source} (at offset 0) is not a valid regex: ${regex}`);
  return regex;
}

function describeMatch(match: Match): Json {
  const part = (offset: number, text: string | null, name?: string | null): [string, Json][] => [
    ['offset', offset],
    ...(text === null
      ? ([
          ['string', null],
          ['length', 0],
        ] as [string, Json][])
      : ([
          ['length', Array.from(text).length],
          ['string', text],
        ] as [string, Json][])),
    ...(name === undefined ? [] : [['name', name] as [string, Json]]),
  ];
  const captures = match.captures.map(({ offset, text, name }) => new Map(part(offset, text, name)));
  return new Map<string, Json>([...part(match.offset, match.text), ['captures', captures]]);
}

function namedCaptures({ captures }: Match): Json {
  return new Map(captures.flatMap(({ name, text }) => (name === null ? [] : [[name, text] as const])));
}

function scanned(matches: readonly Match[]): readonly Json[] {
  return matches.map(({ text, captures }) => (captures.length === 0 ? text : captures.map((capture) => capture.text)));
}

function splitAt(matches: readonly Match[], text: string): readonly string[] {
  const starts = [0, ...matches.map(({ end }) => end)];
  return starts.map((start, index) => text.slice(start, matches[index]?.start));
}

/** jq counts characters, and JavaScript units of UTF-16. */
function codePoints(text: string, units: number): number {
  return Array.from(text.slice(0, units)).length;
}

function textOf(value: Json): string {
  if (typeof value === 'string') return value;
  throw new JqError(`${typeOf(value)} (${printJson(value)}) cannot be matched, as it is not a string`);
}
