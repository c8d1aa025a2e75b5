// Reads and changes the attributes of Python values, such as the methods of a text.
import type { Task } from '../../base/sim/sim.ts';
import { createException, NotSimulated, PyError, raise, typeName } from './errors.ts';
import type { Interpreter } from './interpreter.ts';
import { advance } from './iteration.ts';
import { bytesMethods } from './methods/bytes.ts';
import { counterMethods, dictMethods } from './methods/dict.ts';
import { listMethods } from './methods/list.ts';
import type { Methods } from './methods/methods.ts';
import { numberMethods } from './methods/number.ts';
import { setMethods } from './methods/set.ts';
import { textMethods } from './methods/text.ts';
import { checkAttributeIsUnreal } from './missing-parts.ts';
import {
  Builtin,
  Dict,
  END,
  Instance,
  Method,
  Module,
  PyClass,
  PyFunction,
  PyIterator,
  Tuple,
  type Value,
} from './values.ts';

const METHODS: Readonly<Record<string, Methods>> = {
  str: textMethods,
  list: listMethods,
  tuple: listMethods,
  dict: dictMethods,
  set: setMethods,
  frozenset: setMethods,
  bytes: bytesMethods,
  bytearray: bytesMethods,
  int: numberMethods,
  float: numberMethods,
  bool: numberMethods,
};

/** `super()`: an object that has only the methods of its class's bases. */
export class Super extends Instance {
  readonly from: PyClass;
  readonly self: Instance;

  constructor(from: PyClass, self: Instance) {
    super(self.type);
    this.from = from;
    this.self = self;
  }
}

export function getAttribute(run: Interpreter, object: Value, name: string): Value {
  const found = findAttribute(run, object, name);
  if (found !== undefined) return found;
  if (object instanceof Module) {
    if (object.isPartial) throw new NotSimulated(`${object.name}.${name}`);
    return raise('AttributeError', `module '${object.name}' has no attribute '${name}'`);
  }
  checkAttributeIsUnreal(object, name);
  const owner = object instanceof PyClass ? `type object '${object.name}'` : `'${typeName(object)}' object`;
  return raise('AttributeError', `${owner} has no attribute '${name}'`);
}

/** Undefined: there is none. */
export function findAttribute(run: Interpreter, object: Value, name: string): Value | undefined {
  if (object instanceof Super) return findInBases(object, name);
  if (object instanceof Instance) return findOfInstance(run, object, name);
  if (object instanceof Module) return name === '__name__' ? object.name : object.attributes.get(name);
  if (object instanceof PyClass) return findOfClass(run, object, name);
  if (name === '__class__') return run.builtins.get(typeName(object));
  if (object instanceof PyFunction)
    return name === '__name__'
      ? object.syntax.name
      : (object.attributes.get(name) ?? (name === '__doc__' ? null : undefined));
  if (object instanceof PyIterator) {
    const next = run.builtins.get('next');
    if (name === 'send') return new Builtin(name, ([sent = null]) => send(object, sent));
    return name === '__next__' && next !== undefined ? new Method(object, next) : undefined;
  }
  const table = object instanceof Dict && object.isCounter ? counterMethods : METHODS[typeName(object)];
  const method = table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
  return method === undefined ? undefined : new Builtin(name, (given, named) => method({ run, given, named }, object));
}

function* send(generator: PyIterator, value: Value): Task<Value> {
  const step = yield* advance(generator, value);
  if (step === END) throw new PyError(createException('StopIteration'));
  return step;
}

function findInBases({ from, self }: Super, name: string): Value | undefined {
  for (const base of from.bases) {
    const found = base.find(name);
    if (found !== undefined) return new Method(self, found);
  }
  return name === '__init__' ? new Builtin(name, () => null) : undefined;
}

function findOfInstance(run: Interpreter, object: Instance, name: string): Value | undefined {
  const own = object.attributes.get(name);
  if (own !== undefined) return own;
  const found = object.type.find(name);
  if (found instanceof Wrapped) {
    if (found.kind === 'property') return run.callNow(found.function, [object]);
    return found.kind === 'static' ? found.function : new Method(object.type, found.function);
  }
  if (found instanceof PyFunction || found instanceof Builtin) return new Method(object, found);
  if (found !== undefined) return found;
  if (name === '__class__') return object.type;
  if (name === '__dict__') return new Dict(object.attributes);
  const fallback = object.type.find('__getattr__');
  return fallback === undefined ? undefined : run.callNow(fallback, [object, name]);
}

function findOfClass(run: Interpreter, type: PyClass, name: string): Value | undefined {
  const found = type.find(name);
  if (found instanceof Wrapped) return found.kind === 'class' ? new Method(type, found.function) : found.function;
  if (found !== undefined) return found;
  if (name === '__name__' || name === '__qualname__') return type.name;
  if (name === '__module__') return type.module;
  if (name === '__dict__') return new Dict(type.attributes);
  if (name === '__bases__') return new Tuple(type.bases);
  const table = METHODS[type.name];
  const method = table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
  // `str.upper`, or `dict.fromkeys`
  return method && new Builtin(name, ([self = null, ...given], named) => method({ run, given, named }, self));
}

/** What the decorators `property`, `staticmethod` and `classmethod` make. */
export class Wrapped extends Instance {
  readonly kind: 'property' | 'static' | 'class';
  readonly function: Value;

  constructor(kind: Wrapped['kind'], target: Value) {
    super(new PyClass(kind, []));
    this.kind = kind;
    this.function = target;
  }
}

export function setAttribute(object: Value, name: string, value: Value): void {
  if (object instanceof Instance && object.frozenFields !== undefined)
    throw new NotSimulated('the error for a change of a frozen dataclass');
  if (object instanceof Super) object.self.attributes.set(name, value);
  else if (
    object instanceof Instance ||
    object instanceof Module ||
    object instanceof PyClass ||
    object instanceof PyFunction
  )
    object.attributes.set(name, value);
  else raise('AttributeError', `'${typeName(object)}' object has no attribute '${name}'`);
}

export function deleteAttribute(object: Value, name: string): void {
  const isGone =
    (object instanceof Instance || object instanceof Module || object instanceof PyClass) &&
    object.attributes.delete(name);
  if (!isGone) raise('AttributeError', `'${typeName(object)}' object has no attribute '${name}'`);
}
