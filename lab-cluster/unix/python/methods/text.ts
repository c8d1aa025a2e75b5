// The methods of str.
import { toBytes } from '../../bytes.ts';
import { raise, typeName } from '../errors.ts';
import { formatBraces } from '../format.ts';
import type { Interpreter } from '../interpreter.ts';
import { getItem } from '../items.ts';
import { itemsOf } from '../iteration.ts';
import { checkEncoding } from '../missing-parts.ts';
import { truthOf } from '../operators.ts';
import { Dict, Instance, PyBytes, Tuple, type Value, plain } from '../values.ts';
import { argument, type Call, type Methods, numberArgument, textArgument } from './methods.ts';
import { MAX_ITEMS } from '../../size-limits.ts';

const text = (value: Value): string => plain(value);
const letters = (characters: string): string => characters.replace(/[\\\]^-]/g, '\\$&');

/** The rest of a field in braces: `.name[key]`. */
function follow(run: Interpreter, value: Value, path: string): Value {
  let found = value;
  for (const [, name, key = ''] of path.matchAll(/\.(\w+)|\[([^\]]*)\]/g)) {
    if (name === undefined) found = getItem(run, found, /^\d+$/.test(key) ? BigInt(key) : key);
    else
      found =
        (found instanceof Instance ? found.attributes.get(name) : undefined) ??
        raise('AttributeError', `'${typeName(found)}' object has no attribute '${name}'`);
  }
  return found;
}

function strip(call: Call, self: Value, ends: 'both' | 'start' | 'end'): string {
  const given = argument(call, 0, 'chars');
  const set = typeof given === 'string' ? `[${letters(given)}]` : '\\s';
  if (given === '') return text(self);
  const start = ends === 'end' ? text(self) : text(self).replace(new RegExp(`^${set}+`, 'u'), '');
  // Without the lookbehind, the search would start again at each character of a long run, which takes quadratic time.
  return ends === 'start' ? start : start.replace(new RegExp(`(?<!${set})${set}+$`, 'u'), '');
}

/** For a method that handles each character on its own. */
function boundedText({ run }: Call, self: Value): string {
  run.checkItems(text(self).length);
  return text(self);
}

/** Stops at the limit, because the parts of a long text need many times its memory. */
function partsOf({ run }: Call, whole: string, separator: string | RegExp): string[] {
  const parts = whole.split(separator, MAX_ITEMS + 1);
  run.checkItems(parts.length);
  return parts;
}

function split(call: Call, self: Value, isFromEnd: boolean): Value[] {
  const separator = argument(call, 0, 'sep') ?? null;
  const most = numberArgument(call, 1, 'maxsplit', -1);
  if (separator === '') raise('ValueError', 'empty separator');
  const isBlank = separator === null;
  const whole = isBlank ? text(self).trim() : text(self);
  if (isBlank && whole === '') return [];
  const parts = partsOf(call, whole, isBlank ? /\s+/ : text(separator));
  call.run.hold(whole.length + parts.length * 56);
  if (most < 0 || parts.length <= most + 1) return parts;
  if (isFromEnd)
    return [
      parts.slice(0, parts.length - most).join(isBlank ? ' ' : text(separator)),
      ...parts.slice(parts.length - most),
    ];
  if (!isBlank) return [...parts.slice(0, most), parts.slice(most).join(text(separator))];
  const head = new RegExp(`^(?:\\S+\\s+){${most}}`).exec(whole)?.[0] ?? '';
  return [...parts.slice(0, most), whole.slice(head.length)];
}

function affixes(call: Call): readonly string[] {
  const given = argument(call, 0, 'prefix') ?? null;
  if (given instanceof Tuple) return given.items.map(text);
  return typeof given === 'string'
    ? [given]
    : raise('TypeError', `startswith first arg must be str or a tuple of str, not ${typeName(given)}`);
}

function find(call: Call, self: Value, isLast: boolean): number {
  const from = numberArgument(call, 1, 'start', 0);
  const part = textArgument(call, 0);
  return isLast ? text(self).lastIndexOf(part) : text(self).indexOf(part, from);
}

function partition(call: Call, self: Value, isLast: boolean): Tuple {
  const separator = textArgument(call, 0);
  const at = isLast ? text(self).lastIndexOf(separator) : text(self).indexOf(separator);
  if (at < 0) return new Tuple(isLast ? ['', '', text(self)] : [text(self), '', '']);
  return new Tuple([text(self).slice(0, at), separator, text(self).slice(at + separator.length)]);
}

const isAll =
  (pattern: RegExp): Methods[string] =>
  (_, self) =>
    pattern.test(text(self));

export const textMethods: Methods = {
  capitalize: (_, self) => text(self).slice(0, 1).toUpperCase() + text(self).slice(1).toLowerCase(),
  casefold: (_, self) => text(self).toLowerCase(),
  center(call, self) {
    const missing = Math.max(0, numberArgument(call, 0, 'width') - text(self).length);
    const fill = textOr(call, ' ');
    return fill.repeat(Math.floor(missing / 2)) + text(self) + fill.repeat(Math.ceil(missing / 2));
  },
  count: (call, self) => BigInt(partsOf(call, text(self), textArgument(call, 0)).length - 1),
  encode(call, self) {
    checkEncoding(argument(call, 0, 'encoding'), text(self));
    return new PyBytes(toBytes(text(self)));
  },
  endswith: (call, self) => affixes(call).some((end) => text(self).endsWith(end)),
  find: (call, self) => BigInt(find(call, self, false)),
  format: ({ run, given, named }, self) =>
    formatBraces(run, text(self), given, new Map(named), (value, path) => follow(run, value, path)),
  index(call, self) {
    const at = find(call, self, false);
    return at < 0 ? raise('ValueError', 'substring not found') : BigInt(at);
  },
  isalnum: isAll(/^[\p{L}\p{N}]+$/u),
  isalpha: isAll(/^\p{L}+$/u),
  isdecimal: isAll(/^\p{Nd}+$/u),
  isdigit: isAll(/^\p{Nd}+$/u),
  isidentifier: isAll(/^[\p{L}_][\p{L}\p{N}_]*$/u),
  islower: (_, self) => text(self) === text(self).toLowerCase() && text(self) !== text(self).toUpperCase(),
  isnumeric: isAll(/^\p{N}+$/u),
  isspace: isAll(/^\s+$/u),
  isupper: (_, self) => text(self) === text(self).toUpperCase() && text(self) !== text(self).toLowerCase(),
  *join({ run, given }, self) {
    const items = yield* itemsOf(run, given[0] ?? null);
    const wrong = items.findIndex((item) => typeof item !== 'string');
    if (wrong >= 0)
      raise('TypeError', `sequence item ${wrong}: expected str instance, ${typeName(items[wrong] ?? null)} found`);
    const joined = items.map(text).join(text(self));
    run.hold(joined.length);
    return joined;
  },
  ljust: (call, self) => text(self).padEnd(numberArgument(call, 0, 'width'), textOr(call, ' ')),
  lower: (_, self) => text(self).toLowerCase(),
  lstrip: (call, self) => strip(call, self, 'start'),
  partition: (call, self) => partition(call, self, false),
  removeprefix: (call, self) =>
    text(self).startsWith(textArgument(call, 0)) ? text(self).slice(textArgument(call, 0).length) : self,
  removesuffix(call, self) {
    const end = textArgument(call, 0);
    return end !== '' && text(self).endsWith(end) ? text(self).slice(0, -end.length) : self;
  },
  replace(call, self) {
    const [from, to, most] = [textArgument(call, 0), textArgument(call, 1), numberArgument(call, 2, 'count', -1)];
    const parts = partsOf(call, text(self), from);
    const made =
      most < 0 || parts.length <= most + 1
        ? parts.join(to)
        : [...parts.slice(0, most), parts.slice(most).join(from)].join(to);
    call.run.hold(made.length);
    return made;
  },
  rfind: (call, self) => BigInt(find(call, self, true)),
  rjust: (call, self) => text(self).padStart(numberArgument(call, 0, 'width'), textOr(call, ' ')),
  rpartition: (call, self) => partition(call, self, true),
  rsplit: (call, self) => split(call, self, true),
  rstrip: (call, self) => strip(call, self, 'end'),
  split: (call, self) => split(call, self, false),
  splitlines(call, self) {
    if (text(self).length > MAX_ITEMS) partsOf(call, text(self), '\n');
    const lines = [...(text(self).match(/[^\n]*\n|[^\n]+/g) ?? [])];
    return truthOf(call.run, argument(call, 0, 'keepends') ?? false)
      ? lines
      : lines.map((line) => line.replace(/\r?\n$/, ''));
  },
  startswith: (call, self) => affixes(call).some((start) => text(self).startsWith(start)),
  strip: (call, self) => strip(call, self, 'both'),
  swapcase: (call, self) =>
    boundedText(call, self).replace(/\p{L}/gu, (letter) =>
      letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase(),
    ),
  title: (call, self) =>
    boundedText(call, self).replace(/\p{L}+/gu, (word) => word.slice(0, 1).toUpperCase() + word.slice(1).toLowerCase()),
  translate(call, self) {
    const [table] = call.given;
    if (!(table instanceof Dict)) return self;
    return Array.from(boundedText(call, self), (character) => {
      const other = table.get(BigInt(character.codePointAt(0) ?? 0));
      if (other === undefined) return character;
      return typeof other === 'bigint' ? String.fromCodePoint(Number(other)) : plain(other);
    }).join('');
  },
  upper: (_, self) => text(self).toUpperCase(),
  zfill(call, self) {
    const [, sign = '', digits = ''] = /^([-+]?)(.*)$/s.exec(text(self)) ?? [];
    return sign + digits.padStart(numberArgument(call, 0, 'width') - sign.length, '0');
  },
};

function textOr(call: Call, standard: string): string {
  const value = argument(call, 1, 'fillchar');
  return typeof value === 'string' ? value : standard;
}
