// The global objects of JavaScript: Object, Array, Math, JSON, Promise …
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { toBytes, toText as decode } from '../../bytes.ts';
import { formatTime } from '../../tools/shared/time-text.ts';
import { className } from '../inspect.ts';
import { itemsOf } from '../iteration.ts';
import { isTrue, toNumber, toText } from '../operators.ts';
import { chain, createPromise, react, reject, resolve } from '../promises.ts';
import { getProperty, keysOf, setProperty } from '../properties.ts';
import type { PrototypeName, Realm } from '../realm.ts';
import {
  type Call,
  JsArray,
  JsBuffer,
  JsCollection,
  JsDate,
  JsFunction,
  JsObject,
  JsPattern,
  JsPromise,
  Thrown,
  NotSimulated,
  type Value,
} from '../values.ts';
import { arrayFrom, arrayMethods } from './array.ts';
import { parseJson, stringify } from './json.ts';
import { createPattern } from './pattern.ts';
import { runPattern, textMethods } from './text.ts';
import { MAX_BASE64_BYTES } from '../../size-limits.ts';

type Calls = Readonly<Record<string, Call>>;

/** As plain keys, they would have the types of the lab's own objects. */
const TO_STRING: string = 'toString';
const VALUE_OF: string = 'valueOf';
const TO_LOCALE: string = 'toLocaleString';
const HAS_OWN: string = 'hasOwnProperty';

interface TypeOptions {
  readonly methods?: Calls;
  readonly statics?: Calls;
  readonly construct?: (given: readonly Value[]) => Value | Task<Value>;
  /** `Number('5')`. Without it, the same as `new`. */
  readonly call?: Call;
}

function defineType(
  realm: Realm,
  name: PrototypeName,
  { methods = {}, statics = {}, construct, call }: TypeOptions,
): JsFunction {
  const type = realm.function(name, call ?? ((_, given) => construct?.(given)));
  const prototype = realm.prototypes[name];
  type.properties.set('prototype', prototype);
  hide(realm, prototype, { ...methods });
  prototype.properties.set('constructor', type);
  if (construct !== undefined) type.construct = construct;
  realm.functions(statics, type);
  realm.globals.properties.set(name, type);
  return type;
}

function hide(realm: Realm, prototype: JsObject, methods: Calls): void {
  realm.functions(methods, prototype);
}

export function addGlobals(realm: Realm): void {
  addObject(realm);
  defineType(realm, 'Function', {
    methods: {
      apply: (self, [target, given]) => realm.call(self, target, given instanceof JsArray ? given.items : []),
      bind: (self, [target, ...first]) =>
        realm.function(self instanceof JsFunction ? `bound ${self.name}` : '', (_, given) =>
          realm.call(self, target, [...first, ...given]),
        ),
      call: (self, [target, ...given]) => realm.call(self, target, given),
    },
  });
  defineType(realm, 'Array', {
    methods: arrayMethods(realm),
    statics: {
      from: (_, given) => arrayFrom(realm, given),
      isArray: (_, [value]) => value instanceof JsArray,
      of: (_, given) => realm.array([...given]),
    },
    construct(given) {
      const [length] = given;
      if (given.length !== 1 || typeof length !== 'number') return realm.array([...given]);
      realm.hold(length * 8);
      realm.checkItems(length);
      return realm.array(new Array<Value>(Math.min(length, 5e7)).fill(undefined));
    },
  });
  defineType(realm, 'String', {
    methods: Object.fromEntries(
      Object.entries(textMethods).map(([name, method]): [string, Call] => [
        name,
        (self, given) => method(realm, toText(realm, self), given),
      ]),
    ),
    call: (_, [value = '']) => toText(realm, value),
    statics: { fromCharCode: (_, given) => String.fromCharCode(...given.map(Number)) },
  });
  defineType(realm, 'Boolean', {
    call: (_, [value]) => isTrue(value),
    methods: { [TO_STRING]: (self) => toText(realm, self) },
  });
  defineType(realm, 'BigInt', {
    call: (_, [value]) => BigInt(toNumber(realm, value)),
    methods: { [TO_STRING]: (self) => toText(realm, self) },
  });
  addNumber(realm);
  addCollections(realm);
  addPromise(realm);
  addErrors(realm);
  addDates(realm);
  addPatterns(realm);
  addBuffer(realm);
  const json = realm.functions({
    parse: (_, [text]) => parseJson(realm, toText(realm, text)),
    stringify: (_, [value, replacer, indent]) => stringify(realm, value, replacer, indent),
  });
  for (const [name, value] of [
    ['JSON', json],
    ['Math', math(realm)],
    ['globalThis', realm.globals],
    ['NaN', Number.NaN],
    ['Infinity', Infinity],
  ] as const)
    realm.globals.properties.set(name, value);
}

function addPatterns(realm: Realm): void {
  defineType(realm, 'RegExp', {
    construct: ([source, flags]) =>
      createPattern(
        realm,
        source instanceof JsPattern ? source.pattern.source : toText(realm, source),
        flags === undefined ? '' : toText(realm, flags),
      ),
    methods: {
      exec: (self, [text]) => (self instanceof JsPattern ? runPattern(realm, self.pattern, toText(realm, text)) : null),
      test: (self, [text]) => self instanceof JsPattern && self.pattern.test(toText(realm, text)),
    },
  });
}

function addObject(realm: Realm): void {
  const entries = (value: Value): JsArray[] =>
    keysOf(realm, value).map((key) => realm.array([key, getProperty(realm, value, key)]));
  defineType(realm, 'Object', {
    construct: ([value]) => (value instanceof JsObject ? value : realm.object()),
    methods: {
      [HAS_OWN]: (self, [key]) => keysOf(realm, self).includes(toText(realm, key)),
      [TO_STRING]: (self) =>
        self instanceof JsObject && self.prototype !== undefined && className(self) !== 'Object'
          ? undefined
          : '[object Object]',
    },
    statics: {
      assign(_, [target, ...sources]) {
        for (const source of sources)
          for (const key of keysOf(realm, source)) setProperty(realm, target, key, getProperty(realm, source, key));
        return target;
      },
      create: (_, [prototype]) => new JsObject(prototype instanceof JsObject ? prototype : undefined),
      entries: (_, [value]) => realm.array(entries(value)),
      freeze(_, [value]) {
        if (value instanceof JsObject) value.isFrozen = true;
        return value;
      },
      *fromEntries(_, [pairs]) {
        const made = realm.object();
        for (const pair of yield* itemsOf(realm, pairs))
          if (pair instanceof JsArray) made.properties.set(toText(realm, pair.items[0]), pair.items[1]);
        return made;
      },
      getPrototypeOf: (_, [value]) => (value instanceof JsObject ? (value.prototype ?? null) : null),
      keys: (_, [value]) => realm.array(keysOf(realm, value)),
      values: (_, [value]) => realm.array(keysOf(realm, value).map((key) => getProperty(realm, value, key))),
    },
  });
}

function addNumber(realm: Realm): void {
  const parseWhole: Call = (_, [text, base]) =>
    Number.parseInt(toText(realm, text), base === undefined ? undefined : Number(base));
  const parseReal: Call = (_, [text]) => Number.parseFloat(toText(realm, text));
  const type = defineType(realm, 'Number', {
    call: (_, given) => (given.length === 0 ? 0 : toNumber(realm, given[0])),
    methods: {
      toFixed: (self, [digits]) => Number(self).toFixed(Number(digits ?? 0)),
      [TO_LOCALE]: (self) =>
        String(Math.round(Number(self) * 1000) / 1000).replace(/\B(?=(?:\d{3})+(?:\.|$))(?<!\..*)/g, ','),
      toPrecision: (self, [digits]) => Number(self).toPrecision(digits === undefined ? undefined : Number(digits)),
      [TO_STRING]: (self, [base]) => Number(self).toString(base === undefined ? 10 : Number(base)),
    },
    statics: {
      isFinite: (_, [value]) => Number.isFinite(value),
      isInteger: (_, [value]) => Number.isInteger(value),
      isNaN: (_, [value]) => Number.isNaN(value),
      isSafeInteger: (_, [value]) => Number.isSafeInteger(value),
      parseFloat: parseReal,
      parseInt: parseWhole,
    },
  });
  for (const name of ['MAX_SAFE_INTEGER', 'MIN_SAFE_INTEGER', 'MAX_VALUE', 'EPSILON'] as const)
    type.properties.set(name, Number[name]);
  realm.functions(
    { isNaN: (_, [value]) => Number.isNaN(toNumber(realm, value)), parseFloat: parseReal, parseInt: parseWhole },
    realm.globals,
  );
  realm.functions(
    {
      decodeURIComponent: (_, [text]) => decodeURIComponent(toText(realm, text)),
      encodeURIComponent: (_, [text]) => encodeURIComponent(toText(realm, text)),
    },
    realm.globals,
  );
}

const REAL = [
  'abs',
  'acos',
  'asin',
  'atan',
  'atan2',
  'cbrt',
  'ceil',
  'cos',
  'exp',
  'floor',
  'hypot',
  'log',
  'log10',
  'log2',
  'max',
  'min',
  'pow',
  'round',
  'sign',
  'sin',
  'sqrt',
  'tan',
  'trunc',
] as const;

function math(realm: Realm): JsObject {
  const calls = REAL.map((name): [string, Call] => [
    name,
    (_, given) => (Math[name] as (...values: number[]) => number)(...given.map((value) => toNumber(realm, value))),
  ]);
  const made = realm.functions({
    ...Object.fromEntries(calls),
    random: () => realm.process.system.rng.below(2 ** 30) / 2 ** 30,
  });
  made.properties.set('PI', Math.PI);
  made.properties.set('E', Math.E);
  return made;
}

function addCollections(realm: Realm): void {
  const of = (self: Value): Map<Value, Value> => {
    if (self instanceof JsCollection) return self.entries;
    throw realm.error('TypeError', 'this is not a Map or Set');
  };
  const make = (kind: 'Map' | 'Set') =>
    function* ([source]: readonly Value[]): Task<Value> {
      const made = new JsCollection(realm.prototypes[kind], kind);
      for (const item of source === undefined || source === null ? [] : yield* itemsOf(realm, source)) {
        if (kind === 'Map' && item instanceof JsArray) made.entries.set(item.items[0], item.items[1]);
        else made.entries.set(item, item);
      }
      return made;
    };
  const common: Calls = {
    clear(self) {
      of(self).clear();
      return undefined;
    },
    delete: (self, [key]) => of(self).delete(key),
    *forEach(self, [callback]) {
      for (const [key, value] of [...of(self)]) yield* realm.call(callback, undefined, [value, key, self]);
      return undefined;
    },
    has: (self, [key]) => of(self).has(key),
    keys: (self) => realm.array([...of(self).keys()]),
    values: (self) => realm.array([...of(self).values()]),
    entries: (self) => realm.array([...of(self)].map(([key, value]) => realm.array([key, value]))),
  };
  const set = (self: Value, key: Value, value: Value): Value => {
    of(self).set(key, value);
    return self;
  };
  defineType(realm, 'Map', {
    construct: make('Map'),
    methods: { ...common, get: (self, [key]) => of(self).get(key), set: (self, [key, value]) => set(self, key, value) },
  });
  defineType(realm, 'Set', {
    construct: make('Set'),
    methods: { ...common, add: (self, [value]) => set(self, value, value) },
  });
}

function promiseOf(realm: Realm, value: Value): JsPromise {
  const promise = createPromise(realm);
  resolve(realm, promise, value);
  return promise;
}

/** `Promise.all`, `allSettled` and `race`. */
function combine(realm: Realm, isAll: boolean, describe?: (promise: JsPromise) => Value): Call {
  return function* (_, [source]) {
    const promises = (yield* itemsOf(realm, source)).map((value) => promiseOf(realm, value));
    const result = createPromise(realm);
    const finish = (): void => {
      if (promises.every(({ state }) => (describe === undefined ? state === 'fulfilled' : state !== 'pending')))
        resolve(
          realm,
          result,
          realm.array(promises.map((each) => (describe === undefined ? each.value : describe(each)))),
        );
    };
    if (promises.length === 0) finish();
    for (const promise of promises) {
      react(realm, promise, {
        done: (value) => (isAll ? finish() : resolve(realm, result, value)),
        failed: (reason) => (describe === undefined ? reject(realm, result, reason) : finish()),
      });
    }
    return result;
  };
}

function addPromise(realm: Realm): void {
  const self = (value: Value): JsPromise => (value instanceof JsPromise ? value : promiseOf(realm, value));
  defineType(realm, 'Promise', {
    *construct([start]) {
      const promise = createPromise(realm);
      const done = realm.function('resolve', (_, [value]) => resolve(realm, promise, value));
      const failed = realm.function('reject', (_, [reason]) => reject(realm, promise, reason));
      try {
        yield* realm.call(start, undefined, [done, failed]);
      } catch (error) {
        if (!(error instanceof Thrown)) throw error;
        reject(realm, promise, error.value);
      }
      return promise;
    },
    methods: {
      catch: (value, [failed]) => chain(realm, self(value), undefined, failed),
      finally: (value, [callback]) => {
        const after = (act: (result: Value) => Value): JsFunction =>
          realm.function('', function* (_, [result]) {
            yield* realm.call(callback, undefined, []);
            return act(result);
          });
        return chain(
          realm,
          self(value),
          after((result) => result),
          after((reason) => {
            throw new Thrown(reason);
          }),
        );
      },
    },
    statics: {
      all: combine(realm, true),
      allSettled: combine(realm, true, ({ state, value }) =>
        realm.object(state === 'fulfilled' ? { status: state, value } : { status: state, reason: value }),
      ),
      race: combine(realm, false),
      reject(_, [reason]) {
        const promise = createPromise(realm);
        reject(realm, promise, reason);
        return promise;
      },
      resolve: (_, [value]) => promiseOf(realm, value),
    },
  });
  const then: Call = (value, [done, failed]) => chain(realm, self(value), done, failed);
  realm.prototypes.Promise.properties.set('then', realm.function('then', then));
}

function addErrors(realm: Realm): void {
  const define = (name: string, prototype: JsObject): void => {
    const type = realm.function(name, (_, given) => type.construct?.(given, type));
    type.properties.set('prototype', prototype);
    prototype.properties.set('constructor', type);
    prototype.properties.set('name', name);
    type.construct = ([message, options], target) => {
      const own = target.properties.get('prototype');
      const error = new JsObject(own instanceof JsObject ? own : prototype);
      const text = message === undefined ? '' : toText(realm, message);
      error.properties.set('stack', `${target.name || name}${text === '' ? '' : `: ${text}`}\n    at ${realm.place()}`);
      if (message !== undefined) error.properties.set('message', text);
      if (options instanceof JsObject && options.properties.has('cause'))
        error.properties.set('cause', options.properties.get('cause'));
      return error;
    };
    realm.globals.properties.set(name, type);
  };
  define('Error', realm.prototypes.Error);
  hide(realm, realm.prototypes.Error, {
    [TO_STRING]: (self) =>
      `${toText(realm, getProperty(realm, self, 'name'))}: ${toText(realm, getProperty(realm, self, 'message') ?? '')}`,
  });
  for (const name of ['TypeError', 'RangeError', 'SyntaxError', 'ReferenceError', 'EvalError', 'URIError'])
    define(name, new JsObject(realm.prototypes.Error));
}

const DATE_PARTS = ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'] as const;

function addDates(realm: Realm): void {
  const now = (): number => {
    const { clock } = realm.process.system;
    return Math.floor(clock.calendar.dateUs(clock.nowUs) / 1000);
  };
  const date = (self: Value): Date => new Date(self instanceof JsDate ? self.ms : Number.NaN);
  const local =
    (format: string): Call =>
    (self) =>
      formatTime(format, date(self).getTime() / 1000);
  // Simplified: the time zone is always UTC, and the language English.
  const parts = DATE_PARTS.flatMap((part): [string, Call][] =>
    [`get${part}`, `getUTC${part}`].map((name) => [name, (self) => date(self)[`getUTC${part}`]()]),
  );
  defineType(realm, 'Date', {
    call: () => toText(realm, new JsDate(realm.prototypes.Date, now())),
    construct(given) {
      const [first] = given;
      const ms =
        given.length === 0
          ? now()
          : given.length > 1
            ? Date.UTC(...(given.map(Number) as [number, number]))
            : first instanceof JsDate
              ? first.ms
              : typeof first === 'string'
                ? parseDateMs(first)
                : Number(first);
      return new JsDate(realm.prototypes.Date, ms);
    },
    methods: {
      ...Object.fromEntries(parts),
      getTime: (self) => date(self).getTime(),
      getTimezoneOffset: () => 0,
      toISOString: (self) => date(self).toISOString(),
      toJSON: (self) => date(self).toISOString(),
      ...Object.fromEntries([
        ['toLocaleDateString', local('%-m/%-d/%Y')],
        ['toLocaleString', local('%-m/%-d/%Y, %-I:%M:%S %p')],
        ['toLocaleTimeString', local('%-I:%M:%S %p')],
      ]),
      [TO_STRING]: (self) => toText(realm, self),
      toUTCString: (self) => date(self).toUTCString(),
      [VALUE_OF]: (self) => date(self).getTime(),
    },
    statics: { now, parse: (_, [text]) => parseDateMs(toText(realm, text)) },
  });
}

function addBuffer(realm: Realm): void {
  const make = (bytes: string): JsBuffer => new JsBuffer(realm.prototypes.Buffer, bytes);
  defineType(realm, 'Buffer', {
    methods: {
      [TO_STRING]: (self, [encoding]) => {
        const bytes = self instanceof JsBuffer ? self.bytes : '';
        if (encoding === 'hex') realm.checkItems(bytes.length);
        if (encoding === 'hex')
          return Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');
        return encoding === 'base64' ? base64OfLatin(checkBase64(realm, bytes)) : decode(bytes);
      },
    },
    statics: {
      alloc(_, [size]) {
        const count = Number(size);
        realm.hold(count);
        return make('\0'.repeat(count));
      },
      byteLength: (_, [text]) => toBytes(toText(realm, text)).length,
      concat: (_, [list]) =>
        make(
          list instanceof JsArray
            ? list.items.map((item) => (item instanceof JsBuffer ? item.bytes : '')).join('')
            : '',
        ),
      from(_, [source, encoding]) {
        if (source instanceof JsArray) return make(String.fromCharCode(...source.items.map(Number)));
        const text = toText(realm, source);
        return make(encoding === 'base64' ? latinOfBase64(checkBase64(realm, text)) : toBytes(text));
      },
      isBuffer: (_, [value]) => value instanceof JsBuffer,
    },
  });
}

function checkBase64(realm: Realm, input: string): string {
  if (input.length > MAX_BASE64_BYTES) throw new NotSimulated('Base64 for more than 32 MiB at once');
  return input;
}
