// The methods of strings.
import type { Task } from '../../../base/sim/sim.ts';
import { toText } from '../operators.ts';
import type { Realm } from '../realm.ts';
import { JsFunction, JsPattern, type Value } from '../values.ts';
import { createPattern } from './pattern.ts';
import { MAX_ITEMS } from '../../size-limits.ts';

type Method = (realm: Realm, self: string, given: readonly Value[]) => Value | Task<Value>;

/** Those that take and give only simple values. */
const PLAIN = [
  'at charAt charCodeAt codePointAt concat endsWith includes indexOf lastIndexOf normalize padEnd padStart slice startsWith',
  'substr substring toLowerCase toLocaleLowerCase toUpperCase toLocaleUpperCase trim trimEnd trimStart',
].flatMap((line) => line.split(' '));

function plainMethod(name: string): Method {
  // Simplified: the locale is always English, so that the computer's own cannot change the result.
  const method = String.prototype[name.replace('Locale', '') as 'concat'] as (
    this: string,
    ...given: unknown[]
  ) => string;
  return (realm, self, given) =>
    method.apply(
      self,
      given.map((value) => (typeof value === 'object' && value !== null ? toText(realm, value) : value)),
    );
}

function patternOf(realm: Realm, value: Value, flags = ''): RegExp {
  return value instanceof JsPattern ? value.pattern : createPattern(realm, toText(realm, value), flags).pattern;
}

/** Counts the matches in a long text before they are collected. Returns the pattern. */
function checkMatches(realm: Realm, text: string, pattern: RegExp): RegExp {
  if (!pattern.global || text.length <= MAX_ITEMS) return pattern;
  const matches = text.matchAll(pattern);
  for (let count = 1; matches.next().done !== true; count++) realm.checkItems(count);
  return pattern;
}

function found(realm: Realm, match: RegExpMatchArray | null): Value {
  if (match === null) return null;
  const made = realm.array([...match]);
  if (match.index !== undefined) made.properties.set('index', match.index);
  if (match.groups !== undefined) made.properties.set('groups', realm.object({ ...match.groups }));
  return made;
}

function replace(realm: Realm, self: string, [search, by]: readonly Value[], isAll: boolean): string {
  const from = search instanceof JsPattern ? search.pattern : toText(realm, search);
  const act =
    by instanceof JsFunction
      ? (...given: unknown[]) =>
          toText(realm, realm.callNow(by, undefined, given.filter((part) => typeof part !== 'object') as Value[]))
      : undefined;
  const text = act === undefined ? toText(realm, by) : '';
  const made = isAll
    ? act === undefined
      ? self.replaceAll(from, text)
      : self.replaceAll(from, act)
    : act === undefined
      ? self.replace(from, text)
      : self.replace(from, act);
  realm.hold(made.length);
  return made;
}

/** Simplified: the order of English words, without accents. */
const compare: Method = (realm, self, [given]) => {
  const other = toText(realm, given);
  const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
  return order(self.toLowerCase(), other.toLowerCase()) || order(other, self);
};

export const textMethods: Readonly<Record<string, Method>> = {
  ...Object.fromEntries(PLAIN.map((name) => [name, plainMethod(name)])),
  ...Object.fromEntries([['localeCompare', compare]]),
  match(realm, self, [search]) {
    const pattern = checkMatches(realm, self, patternOf(realm, search));
    return pattern.global
      ? self.match(pattern) === null
        ? null
        : realm.array([...(self.match(pattern) ?? [])])
      : found(realm, self.match(pattern));
  },
  matchAll: (realm, self, [search]) =>
    realm.array(
      Array.from(self.matchAll(checkMatches(realm, self, patternOf(realm, search, 'g'))), (match) =>
        found(realm, match),
      ),
    ),
  repeat(realm, self, [count]) {
    const times = Number(count);
    if (!(times >= 0)) throw realm.error('RangeError', `Invalid count value: ${times}`);
    realm.hold(self.length * times);
    return self.repeat(times);
  },
  replace: (realm, self, given) => replace(realm, self, given, false),
  replaceAll: (realm, self, given) => replace(realm, self, given, true),
  search: (realm, self, [search]) => self.search(patternOf(realm, search)),
  split: (realm, self, [by, most]) => {
    const separator = by instanceof JsPattern ? by.pattern : toText(realm, by);
    const parts = by === undefined ? [self] : self.split(separator, MAX_ITEMS + 1);
    return realm.array(most === undefined ? parts : parts.slice(0, Number(most)));
  },
  ...Object.fromEntries(['toString', 'valueOf'].map((name): [string, Method] => [name, (_, self) => self])),
};

export function runPattern(realm: Realm, pattern: RegExp, text: string): Value {
  return found(realm, pattern.exec(text));
}
