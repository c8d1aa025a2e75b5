// Runs the statements of Python.
import type { Task } from '../../base/sim/sim.ts';
import { assign } from './assign.ts';
import { deleteAttribute, getAttribute, setAttribute } from './attributes.ts';
import {
  createException,
  keepTraceback,
  NotSimulated,
  objectClass,
  PyError,
  raise,
  tracebackOf,
  typeName,
} from './errors.ts';
import { evaluate, evaluateArguments, makeFunction } from './evaluate.ts';
import { importModule } from './imports.ts';
import { callCarefully, type Frame, type Interpreter, placeOf } from './interpreter.ts';
import { deleteItem, getItem, setItem } from './items.ts';
import { advance, iterate } from './iteration.ts';
import { declare, lookUp, setName } from './names.ts';
import { binary, truthOf } from './operators.ts';
import { evaluateNow, isQuick } from './quick.ts';
import type { Expression, Handler, Statement } from './syntax.ts';
import { isException } from './text.ts';
import { Dict, END, Instance, LIBRARY_FOLDER, Module, plain, PyClass, Scope, Tuple, type Value } from './values.ts';

type Of<K extends Statement['kind']> = Extract<Statement, { readonly kind: K }>;
type Jump = 'break' | 'continue' | { readonly returned: Value } | undefined;

/** Runs a function, and returns what it returns. */
export function* runBody(run: Interpreter, body: readonly Statement[], frame: Frame): Task<Value> {
  const jump = yield* runAll(run, body, frame);
  return typeof jump === 'object' ? jump.returned : null;
}

function* runAll(run: Interpreter, statements: readonly Statement[], frame: Frame): Task<Jump> {
  for (const statement of statements) {
    if (run.isDue()) yield* run.work();
    frame.at = statement.at;
    frame.mark = undefined;
    if (assignNow(run, statement, frame)) continue;
    const jump = yield* runOne(run, statement, frame);
    if (jump !== undefined) return jump;
  }
  return undefined;
}

/** Runs `name = a + 1` and `name += 1`, the most frequent statements of loops. False: the statement is another one. */
function assignNow(run: Interpreter, node: Statement, frame: Frame): boolean {
  const isChange = node.kind === 'change';
  if (!(isChange || node.kind === 'assign') || !isQuick(node.value)) return false;
  const target = isChange ? node.target : node.targets.length === 1 ? node.targets[0] : undefined;
  if (target?.kind !== 'name') return false;
  const before = isChange ? lookUp(run, frame, target.name, target.at) : null;
  // A list changes itself.
  if (typeof before === 'object' && isChange) return false;
  const value = evaluateNow(run, node.value, frame);
  frame.at = node.at;
  frame.mark = undefined;
  setName(frame, target.name, isChange ? binary(run, node.operator, before, value) : value);
  return true;
}

function* runOne(run: Interpreter, node: Statement, frame: Frame): Task<Jump> {
  switch (node.kind) {
    case 'expression':
      yield* evaluate(run, node.value, frame);
      return undefined;
    case 'assign': {
      const value = yield* evaluate(run, node.value, frame);
      for (const target of node.targets) yield* assign(run, target, value, frame, evaluate);
      return undefined;
    }
    case 'change':
      yield* change(run, node, frame);
      return undefined;
    case 'if':
      return yield* runAll(run, truthOf(run, yield* evaluate(run, node.test, frame)) ? node.yes : node.no, frame);
    case 'while':
      return yield* runWhile(run, node, frame);
    case 'for':
      return yield* runFor(run, node, frame);
    case 'return':
      return { returned: node.value === undefined ? null : yield* evaluate(run, node.value, frame) };
    case 'break':
    case 'continue':
      return node.kind;
    case 'pass':
      return undefined;
    case 'annotate':
      if (node.value !== undefined)
        yield* assign(run, node.target, yield* evaluate(run, node.value, frame), frame, evaluate);
      noteField(node.target, frame);
      return undefined;
    case 'try':
      return yield* runTry(run, node, frame);
    case 'with':
      return yield* runWith(run, node, node.items, frame);
    default:
      yield* define(run, node, frame);
      return undefined;
  }
}

/** A class remembers the names with types, for `dataclass`. */
function noteField(target: Expression, { scope }: Frame): void {
  if (target.kind !== 'name' || !scope.isClass) return;
  const known = scope.names.get('__annotations__');
  const fields = known instanceof Dict ? known : new Dict();
  fields.set(target.name, null);
  scope.names.set('__annotations__', fields);
}

type Definition = Of<'function' | 'class' | 'import' | 'from' | 'raise' | 'assert' | 'delete' | 'global' | 'nonlocal'>;

function* define(run: Interpreter, node: Definition, frame: Frame): Task<void> {
  switch (node.kind) {
    case 'function':
      return setName(
        frame,
        node.function.name,
        yield* decorate(run, yield* makeFunction(run, node.function, frame), node.decorators, frame),
      );
    case 'class':
      return setName(
        frame,
        node.name,
        yield* decorate(run, yield* makeClass(run, node, frame), node.decorators, frame),
      );
    case 'import':
      for (const { name, as } of node.names) {
        const module = yield* importModule(run, name);
        const top = yield* importModule(run, name.replace(/\..*/, ''));
        setName(frame, as ?? name.replace(/\..*/, ''), as === undefined ? top : module);
      }
      return undefined;
    case 'from':
      return yield* importNames(run, node, frame);
    case 'raise':
      return yield* raiseException(run, node, frame);
    case 'assert': {
      if (truthOf(run, yield* evaluate(run, node.test, frame))) return undefined;
      const message = node.message && (yield* evaluate(run, node.message, frame));
      throw new PyError(
        message === undefined ? createException('AssertionError') : createException('AssertionError', message),
      );
    }
    case 'delete':
      for (const target of node.targets) yield* remove(run, target, frame);
      return undefined;
    case 'global':
    case 'nonlocal':
      for (const name of node.names) declare(frame, name, node.kind === 'global');
      return undefined;
  }
}

function* decorate(run: Interpreter, value: Value, decorators: readonly Expression[], frame: Frame): Task<Value> {
  let made = value;
  for (const node of [...decorators].reverse()) made = yield* run.call(yield* evaluate(run, node, frame), [made]);
  return made;
}

function* makeClass(run: Interpreter, node: Of<'class'>, frame: Frame): Task<PyClass> {
  const { given } = yield* evaluateArguments(run, node.bases, frame);
  const bases = given.map((base) =>
    base instanceof PyClass ? base : raise('TypeError', `${typeName(base)} is no class`),
  );
  const scope = new Scope({ parent: frame.scope, isClass: true });
  yield* run.runFrame(node.body, run.frame(scope, frame.file, node.name));
  const type = new PyClass(
    node.name,
    bases.length === 0 ? [objectClass] : bases,
    new Map(scope.names),
    plain(frame.scope.globals.names.get('__name__')),
  );
  // Programs choose the attributes of the first two classes, and ask a URLError whether it has those of an HTTPError.
  type.isPartial = frame.file.startsWith(LIBRARY_FOLDER) && !['Namespace', 'Record', 'URLError'].includes(node.name);
  scope.names.set('__class__', type);
  return type;
}

function* importNames(run: Interpreter, { module: path, names }: Of<'from'>, frame: Frame): Task<void> {
  const module = yield* importModule(run, path);
  for (const { name, as } of names) {
    if (name === '*')
      for (const [key, value] of module.attributes) if (!key.startsWith('_')) setName(frame, key, value);
    if (name === '*') continue;
    const found = module.attributes.get(name);
    if (found === undefined && !module.isPartial) raise('ImportError', `cannot import name '${name}' from '${path}'`);
    if (found === undefined) throw new NotSimulated(`${name} of the module ${path}`);
    setName(frame, as ?? name, found);
  }
}

function* change(run: Interpreter, { target, operator, value: node, at }: Of<'change'>, frame: Frame): Task<void> {
  // The object and index of the target are evaluated once.
  let read: () => Value;
  let write: (value: Value) => void;
  if (target.kind === 'name') {
    read = () => lookUp(run, frame, target.name, target.at);
    write = (value) => setName(frame, target.name, value);
  } else if (target.kind === 'attribute') {
    const object = yield* evaluate(run, target.object, frame);
    read = () => getAttribute(run, object, target.name);
    write = (value) => setAttribute(object, target.name, value);
  } else if (target.kind === 'subscript') {
    const object = yield* evaluate(run, target.object, frame);
    const index = yield* evaluate(run, target.index, frame);
    read = () => getItem(run, object, index);
    write = (value) => setItem(run, object, index, value);
  } else return raise('SyntaxError', 'illegal expression for augmented assignment');
  const before = callCarefully(read);
  const value = isQuick(node) ? evaluateNow(run, node, frame) : yield* evaluate(run, node, frame);
  frame.at = at;
  frame.mark = undefined;
  if (operator === '+' && Array.isArray(before) && (Array.isArray(value) || value instanceof Tuple)) {
    const items = Array.isArray(value) ? value : value.items;
    run.checkItems(before.length + items.length);
    for (const item of [...items]) before.push(item);
    run.hold(items.length * 8);
    return;
  }
  write(binary(run, operator, before, value));
}

function* runWhile(run: Interpreter, { test, body, otherwise }: Of<'while'>, frame: Frame): Task<Jump> {
  const now = isQuick(test) ? () => evaluateNow(run, test, frame) : undefined;
  while (truthOf(run, now === undefined ? yield* evaluate(run, test, frame) : now())) {
    if (run.isDue()) yield* run.work();
    const jump = yield* runAll(run, body, frame);
    if (jump === 'break') return undefined;
    if (typeof jump === 'object') return jump;
  }
  return yield* runAll(run, otherwise, frame);
}

function* runFor(run: Interpreter, { target, items: node, body, otherwise }: Of<'for'>, frame: Frame): Task<Jump> {
  const items = yield* evaluate(run, node, frame);
  frame.at = node.at;
  frame.mark = undefined;
  const iterator = iterate(run, items);
  for (let step = yield* advance(iterator); step !== END; step = yield* advance(iterator)) {
    if (run.isDue()) yield* run.work();
    if (target.kind === 'name') setName(frame, target.name, step);
    else yield* assign(run, target, step, frame, evaluate);
    const jump = yield* runAll(run, body, frame);
    if (jump === 'break') return undefined;
    if (typeof jump === 'object') return jump;
  }
  return yield* runAll(run, otherwise, frame);
}

function* runTry(run: Interpreter, node: Of<'try'>, frame: Frame): Task<Jump> {
  let jump: Jump;
  try {
    jump = yield* runHandled(run, node, frame);
  } catch (error) {
    if (!(error instanceof PyError)) throw error;
    const early = yield* runAll(run, node.final, frame);
    if (early !== undefined) return early;
    throw error;
  }
  return (yield* runAll(run, node.final, frame)) ?? jump;
}

function* runHandled(run: Interpreter, { body, handlers, otherwise }: Of<'try'>, frame: Frame): Task<Jump> {
  let jump: Jump;
  try {
    jump = yield* runAll(run, body, frame);
  } catch (error) {
    const place = placeOf(frame);
    const handler = error instanceof PyError ? yield* findHandler(run, handlers, error, frame) : undefined;
    if (!(error instanceof PyError) || handler === undefined) throw error;
    keepTraceback(error, place);
    return yield* runHandler(run, handler, error, frame);
  }
  return jump ?? (yield* runAll(run, otherwise, frame));
}

function* findHandler(
  run: Interpreter,
  handlers: readonly Handler[],
  { value }: PyError,
  frame: Frame,
): Task<Handler | undefined> {
  for (const handler of handlers) {
    if (handler.type === undefined) return handler;
    const type = yield* evaluate(run, handler.type, frame);
    const types = type instanceof Tuple ? type.items : [type];
    if (types.some((each) => each instanceof PyClass && value.type.isA(each))) return handler;
  }
  return undefined;
}

function* runHandler(run: Interpreter, { name, body }: Handler, { value }: PyError, frame: Frame): Task<Jump> {
  if (name !== undefined) setName(frame, name, value);
  frame.handled.push(value);
  try {
    return yield* runAll(run, body, frame);
  } catch (error) {
    if (error instanceof PyError && error.value !== value && !error.value.attributes.has('__context__'))
      error.value.attributes.set('__context__', value);
    throw error;
  } finally {
    frame.handled.pop();
  }
}

function* runWith(run: Interpreter, node: Of<'with'>, items: Of<'with'>['items'], frame: Frame): Task<Jump> {
  const [item, ...rest] = items;
  if (item === undefined) return yield* runAll(run, node.body, frame);
  const manager = yield* evaluate(run, item.value, frame);
  const isManager = manager instanceof Instance && manager.type.find('__enter__') !== undefined;
  if (!isManager)
    return raise('TypeError', `'${typeName(manager)}' object does not support the context manager protocol`);
  const entered = yield* run.call(getAttribute(run, manager, '__enter__'), []);
  if (item.target !== undefined) yield* assign(run, item.target, entered, frame, evaluate);
  const leave = (...why: readonly Value[]): Task<Value> => run.call(getAttribute(run, manager, '__exit__'), why);
  let jump: Jump;
  try {
    jump = yield* runWith(run, node, rest, frame);
  } catch (error) {
    if (!(error instanceof PyError)) throw error;
    if (truthOf(run, yield* leave(error.value.type, error.value, null))) return undefined;
    throw error;
  }
  yield* leave(null, null, null);
  return jump;
}

function* raiseException(run: Interpreter, { value: node, cause: reason, at }: Of<'raise'>, frame: Frame): Task<never> {
  const latest = frame.handled.at(-1);
  if (node === undefined) {
    if (latest === undefined) return raise('RuntimeError', 'No active exception to reraise');
    const [first, ...rest] = tracebackOf(latest);
    frame.at = first?.at ?? at;
    frame.mark = first?.mark;
    const again = new PyError(latest);
    again.places.push(...rest);
    throw again;
  }
  const given = yield* evaluate(run, node, frame);
  const value = given instanceof PyClass ? yield* run.call(given, []) : given;
  if (!isException(value)) return raise('TypeError', 'exceptions must derive from BaseException');
  if (reason !== undefined) value.attributes.set('__cause__', yield* evaluate(run, reason, frame));
  frame.at = at;
  frame.mark = undefined;
  throw new PyError(value).continueTraceback();
}

function* remove(run: Interpreter, target: Expression, frame: Frame): Task<void> {
  if (target.kind === 'name') {
    lookUp(run, frame, target.name, target.at);
    (frame.scope.declared?.get(target.name) ?? frame.scope).names.delete(target.name);
  } else if (target.kind === 'subscript') {
    const object = yield* evaluate(run, target.object, frame);
    const index = yield* evaluate(run, target.index, frame);
    callCarefully(() => deleteItem(run, object, index));
  } else if (target.kind === 'attribute') deleteAttribute(yield* evaluate(run, target.object, frame), target.name);
}

/** Runs a module's statements, and returns the module. */
export function* runModule(run: Interpreter, name: string, file: string, body: readonly Statement[]): Task<Module> {
  const module = new Module(name, new Map<string, Value>([['__name__', name]]), false);
  if (!file.startsWith('<')) module.attributes.set('__file__', file);
  run.modules.set(name, module);
  yield* run.runFrame(body, run.frame(new Scope({ names: module.attributes }), file, '<module>'));
  return module;
}
