// Evaluates the expressions of Python.
import type { Task, Wait } from '../../base/sim/sim.ts';
import { getAttribute, Super } from './attributes.ts';
import { raise, typeName } from './errors.ts';
import { FileObject } from './file-object.ts';
import { formatValue } from './format.ts';
import { callCarefully, type Frame, type Interpreter } from './interpreter.ts';
import { advance, iterate, itemsOf } from './iteration.ts';
import { assign } from './assign.ts';
import { binary, compare, truthOf, unary } from './operators.ts';
import { getItem } from './items.ts';
import { setName } from './names.ts';
import { after, at, evaluateNow, isQuick } from './quick.ts';
import type { Argument, Clause, Expression, FunctionSyntax, TextPart } from './syntax.ts';
import { repr, textOf } from './text.ts';
import {
  Dict,
  END,
  Instance,
  Method,
  PyBytes,
  PyClass,
  PyFunction,
  PySet,
  Scope,
  Slice,
  Tuple,
  type Value,
} from './values.ts';

type Of<K extends Expression['kind']> = Extract<Expression, { readonly kind: K }>;

export const ellipsis = new Instance(new PyClass('ellipsis', []));

export function evaluate(run: Interpreter, node: Expression, frame: Frame): Task<Value> {
  switch (node.kind) {
    case 'constant':
    case 'name':
    case 'ellipsis':
    case 'bytes':
    case 'unary':
    case 'attribute':
    case 'walrus':
      return evaluatePart(run, node, frame);
    case 'text':
      return joinParts(run, node.parts, frame);
    case 'binary':
      return evaluateBinary(run, node, frame);
    case 'and':
    case 'or':
      return evaluateLogic(run, node, frame);
    case 'compare':
      return evaluateComparison(run, node, frame);
    case 'conditional':
      return evaluateConditional(run, node, frame);
    case 'subscript':
      return evaluateSubscript(run, node, frame);
    case 'call':
      return evaluateCall(run, node, frame);
    default:
      return evaluateMaker(run, node, frame);
  }
}

function* evaluatePart(
  run: Interpreter,
  node: Of<'constant' | 'name' | 'ellipsis' | 'bytes' | 'unary' | 'attribute' | 'walrus'>,
  frame: Frame,
): Task<Value> {
  if (isQuick(node)) return evaluateNow(run, node, frame);
  switch (node.kind) {
    case 'bytes':
      return new PyBytes(node.value);
    case 'unary': {
      const operand = yield* evaluate(run, node.operand, frame);
      return at(frame, node.at, () => unary(run, node.operator, operand));
    }
    case 'attribute': {
      const object = yield* evaluate(run, node.object, frame);
      return at(frame, node.at, () => getAttribute(run, object, node.name));
    }
    case 'walrus': {
      const value = yield* evaluate(run, node.value, frame);
      setName(frame, node.name, value);
      return value;
    }
    default:
      return ellipsis;
  }
}

function* evaluateLogic(run: Interpreter, node: Of<'and' | 'or'>, frame: Frame): Task<Value> {
  const left = yield* evaluate(run, node.left, frame);
  return truthOf(run, left) === (node.kind === 'or') ? left : yield* evaluate(run, node.right, frame);
}

function* evaluateConditional(run: Interpreter, node: Of<'conditional'>, frame: Frame): Task<Value> {
  const test = isQuick(node.test) ? evaluateNow(run, node.test, frame) : yield* evaluate(run, node.test, frame);
  return yield* evaluate(run, truthOf(run, test) ? node.yes : node.no, frame);
}

function* evaluateSubscript(run: Interpreter, node: Of<'subscript'>, frame: Frame): Task<Value> {
  const object = yield* evaluate(run, node.object, frame);
  const index = yield* evaluate(run, node.index, frame);
  return at(frame, node.at, () => getItem(run, object, index), after(node.object, node.at));
}

/** The expressions that make collections and functions. */
function* evaluateMaker(
  run: Interpreter,
  node: Of<'slice' | 'list' | 'tuple' | 'set' | 'dict' | 'comprehension' | 'lambda' | 'starred' | 'yield'>,
  frame: Frame,
): Task<Value> {
  switch (node.kind) {
    case 'list':
      return yield* evaluateItems(run, node.items, frame);
    case 'tuple':
      return new Tuple(yield* evaluateItems(run, node.items, frame));
    case 'set': {
      const items = yield* evaluateItems(run, node.items, frame);
      return callCarefully(() => new PySet(items));
    }
    case 'dict':
      return yield* evaluateDict(run, node, frame);
    case 'comprehension':
      return yield* evaluateComprehension(run, node, frame);
    case 'lambda':
      return yield* makeFunction(run, node.function, frame);
    case 'slice': {
      const parts: Value[] = [];
      for (const part of node.parts) parts.push(part === undefined ? null : yield* evaluate(run, part, frame));
      return new Slice(parts);
    }
    case 'yield':
      return yield* evaluateYield(run, node, frame);
    case 'starred':
      return raise('SyntaxError', "can't use starred expression here");
  }
}

function* evaluateBinary(run: Interpreter, node: Of<'binary'>, frame: Frame): Task<Value> {
  const left = isQuick(node.left) ? evaluateNow(run, node.left, frame) : yield* evaluate(run, node.left, frame);
  const right = isQuick(node.right) ? evaluateNow(run, node.right, frame) : yield* evaluate(run, node.right, frame);
  return at(frame, node.at, () => binary(run, node.operator, left, right), node.sign);
}

function* evaluateComparison(run: Interpreter, { first, rest, at: place }: Of<'compare'>, frame: Frame): Task<Value> {
  let left = yield* evaluate(run, first, frame);
  for (const { operator, right: node } of rest) {
    const right = yield* evaluate(run, node, frame);
    const [a, b] = [left, right];
    if (!at(frame, place, () => compare(run, operator, a, b))) return false;
    left = right;
  }
  return true;
}

function* evaluateItems(run: Interpreter, nodes: readonly Expression[], frame: Frame): Task<Value[]> {
  const items: Value[] = [];
  for (const node of nodes) {
    if (node.kind === 'starred') items.push(...(yield* itemsOf(run, yield* evaluate(run, node.value, frame))));
    else items.push(yield* evaluate(run, node, frame));
  }
  run.hold(56 + items.length * 8);
  return items;
}

function* evaluateDict(run: Interpreter, { entries }: Of<'dict'>, frame: Frame): Task<Value> {
  const dict = new Dict();
  for (const { key, value: node } of entries) {
    const name = key && (yield* evaluate(run, key, frame));
    const value = yield* evaluate(run, node, frame);
    if (name !== undefined) callCarefully(() => dict.set(name, value));
    else if (value instanceof Dict) for (const entry of value.entries.values()) dict.set(entry.key, entry.value);
    else raise('TypeError', `'${typeName(value)}' object is not a mapping`);
  }
  run.hold(64 + dict.entries.size * 100);
  return dict;
}

function* evaluateCall(run: Interpreter, node: Of<'call'>, frame: Frame): Task<Value> {
  // `super()` needs to know the method in which it stands.
  if (node.callee.kind === 'name' && node.callee.name === 'super') return superOf(frame);
  const callee = yield* evaluate(run, node.callee, frame);
  const { given, named } = yield* evaluateArguments(run, node.given, frame);
  frame.at = node.at;
  frame.mark = after(node.callee, node.at);
  const result = yield* run.call(callee, given, named);
  // Nothing refers to the file of `open(…).write(…)` afterwards.
  const isOnResult = node.callee.kind === 'attribute' && node.callee.object.kind === 'call';
  if (isOnResult && callee instanceof Method && callee.self instanceof FileObject) yield* callee.self.drop();
  return result;
}

/** The bases of the class in which a method stands, for its own object. */
function superOf({ scope }: Frame): Value {
  const type = scope.parent?.names.get('__class__');
  const [self] = scope.names.values();
  if (!(type instanceof PyClass) || !(self instanceof Instance)) return raise('RuntimeError', 'super(): no arguments');
  return new Super(type, self);
}

export function* evaluateArguments(
  run: Interpreter,
  list: readonly Argument[],
  frame: Frame,
): Task<{ readonly given: readonly Value[]; readonly named: ReadonlyMap<string, Value> }> {
  const given: Value[] = [];
  const named = new Map<string, Value>();
  for (const { value: node, name, stars } of list) {
    const value = isQuick(node) ? evaluateNow(run, node, frame) : yield* evaluate(run, node, frame);
    if (name !== undefined) named.set(name, value);
    else if (stars === 1) given.push(...(yield* itemsOf(run, value)));
    else if (stars === 2 && value instanceof Dict)
      for (const entry of value.entries.values()) named.set(textOf(run, entry.key), entry.value);
    else given.push(value);
  }
  return { given, named };
}

function* joinParts(run: Interpreter, parts: readonly TextPart[], frame: Frame): Task<string> {
  let text = '';
  for (const part of parts) {
    if (typeof part === 'string') {
      text += part;
      continue;
    }
    const value = yield* evaluate(run, part.value, frame);
    const format = yield* joinParts(run, part.format, frame);
    const conversion = part.conversion === '' && part.label !== '' && format === '' ? 'r' : part.conversion;
    text +=
      part.label +
      at(frame, part.value.at, () =>
        formatValue(
          run,
          conversion === '' ? value : conversion === 's' ? textOf(run, value) : repr(run, value),
          format,
        ),
      );
  }
  run.hold(text.length);
  return text;
}

export function* makeFunction(run: Interpreter, syntax: FunctionSyntax, frame: Frame): Task<PyFunction> {
  const standards = new Map<string, Value>();
  for (const { name, standard } of syntax.parameters)
    if (standard !== undefined) standards.set(name, yield* evaluate(run, standard, frame));
  const name = syntax.name === 'lambda' ? '<lambda>' : syntax.name;
  const { scope } = frame;
  const around = scope.isClass ? `${frame.function}.` : scope.parent === undefined ? '' : `${frame.function}.<locals>.`;
  return new PyFunction(syntax, scope, standards, frame.file, around + name);
}

/** Hands a value to the caller of the generator, and returns what that sends back. */
function* handOut(frame: Frame, value: Value): Task<Value> {
  const wait: Wait = () => {};
  frame.yielded = { wait, value };
  return (yield wait) as Value;
}

function* evaluateYield(run: Interpreter, { value: node, isFrom }: Of<'yield'>, frame: Frame): Task<Value> {
  const value = node === undefined ? null : yield* evaluate(run, node, frame);
  if (!isFrom) return yield* handOut(frame, value);
  const iterator = iterate(run, value);
  for (let step = yield* advance(iterator); step !== END; step = yield* advance(iterator)) yield* handOut(frame, step);
  return null;
}

function* evaluateComprehension(run: Interpreter, node: Of<'comprehension'>, outer: Frame): Task<Value> {
  const scope = new Scope({ parent: outer.scope });
  const { makes, key, value, clauses } = node;
  if (makes === 'generator') {
    const frame = { ...outer, scope, yielded: undefined };
    const produce = function* (): Task<Value> {
      yield* goThrough(run, clauses, frame, function* () {
        yield* handOut(frame, yield* evaluate(run, value, frame));
      });
      return null;
    };
    return run.generator('generator', frame, produce());
  }
  const items: Value[] = [];
  const dict = new Dict();
  outer.scope = scope;
  try {
    yield* goThrough(run, clauses, outer, function* () {
      const name = key && (yield* evaluate(run, key, outer));
      const item = yield* evaluate(run, value, outer);
      run.hold(makes === 'list' ? 40 : 100);
      run.checkItems(items.length + dict.entries.size + 1);
      if (name === undefined) items.push(item);
      else callCarefully(() => dict.set(name, item));
    });
  } finally {
    outer.scope = scope.parent ?? scope;
  }
  if (makes === 'dict') return dict;
  return makes === 'list' ? items : callCarefully(() => new PySet(items));
}

function* goThrough(run: Interpreter, clauses: readonly Clause[], frame: Frame, act: () => Task<void>): Task<void> {
  const [clause, ...inner] = clauses;
  if (clause === undefined) return yield* act();
  const items = yield* evaluate(run, clause.items, frame);
  const iterator = at(frame, clause.items.at, () => iterate(run, items));
  for (let step = yield* advance(iterator); step !== END; step = yield* advance(iterator)) {
    if (run.isDue()) yield* run.work();
    yield* assign(run, clause.target, step, frame, evaluate);
    let isWanted = true;
    for (const test of clause.tests) isWanted &&= truthOf(run, yield* evaluate(run, test, frame));
    if (isWanted) yield* goThrough(run, inner, frame, act);
  }
}
