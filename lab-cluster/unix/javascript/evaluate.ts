// Evaluates the expressions of JavaScript.
import type { Task } from '../../base/sim/sim.ts';
import { assignTo, declareTargets } from './assign.ts';
import { createPattern } from './builtins/pattern.ts';
import { itemsOf } from './iteration.ts';
import { checkMissingGlobal } from './missing-parts.ts';
import { binary, isTrue, toNumber, toText, typeOf } from './operators.ts';
import { awaitValue, runAsync } from './promises.ts';
import { getNamedProperty, getProperty, keyOf, keysOf } from './properties.ts';
import type { Realm } from './realm.ts';
import type { Expression, FunctionSyntax, Property } from './syntax.ts';
import { JsFunction, JsObject, NotSimulated, Scope, type Value } from './values.ts';

type Of<K extends Expression['kind']> = Extract<Expression, { readonly kind: K }>;

/** What a chain with `?.` has as its value if an object is missing. */
const NOTHING = new JsObject();

export function* evaluate(realm: Realm, node: Expression, scope: Scope): Task<Value> {
  if (isQuick(node)) return evaluateNow(realm, node, scope);
  switch (node.kind) {
    case 'call':
    case 'new':
      return yield* evaluateCall(realm, node, scope);
    case 'member': {
      const object = yield* evaluate(realm, node.object, scope);
      if (isMissing(object, node.isOptional)) return NOTHING;
      const key = keyOf(yield* evaluate(realm, node.key, scope));
      realm.at = node.at;
      return getNamedProperty(realm, object, key);
    }
    case 'chain': {
      const value = yield* evaluate(realm, node.value, scope);
      return value === NOTHING ? undefined : value;
    }
    case 'assign':
      return yield* evaluateAssignment(realm, node, scope);
    case 'binary': {
      const left = yield* evaluate(realm, node.left, scope);
      const right = yield* evaluate(realm, node.right, scope);
      realm.at = node.at;
      return binary(realm, node.operator, left, right);
    }
    case 'logical': {
      const left = yield* evaluate(realm, node.left, scope);
      return isDecided(node.operator, left) ? left : yield* evaluate(realm, node.right, scope);
    }
    case 'conditional':
      return yield* evaluate(realm, isTrue(yield* evaluate(realm, node.test, scope)) ? node.yes : node.no, scope);
    case 'update': {
      const before = toNumber(realm, yield* evaluate(realm, node.target, scope));
      const value = node.operator === '++' ? before + 1 : before - 1;
      yield* assignTo(realm, node.target, value, scope, { evaluate });
      return node.isPrefix ? value : before;
    }
    case 'await':
      return yield* awaitValue(realm, yield* evaluate(realm, node.value, scope));
    default:
      return yield* evaluateMaker(realm, node, scope);
  }
}

function isMissing(object: Value, isOptional: boolean): boolean {
  return object === NOTHING || (isOptional && (object === undefined || object === null));
}

function isDecided(operator: string, left: Value): boolean {
  return operator === '??' ? left !== undefined && left !== null : isTrue(left) === (operator === '||');
}

function* evaluateMaker(realm: Realm, node: Expression, scope: Scope): Task<Value> {
  switch (node.kind) {
    case 'template': {
      let text = node.texts[0] ?? '';
      for (const [index, part] of node.values.entries())
        text += toText(realm, yield* evaluate(realm, part, scope)) + (node.texts[index + 1] ?? '');
      return text;
    }
    case 'array':
      return realm.array(yield* evaluateItems(realm, node.items, scope));
    case 'object':
      return yield* addMembers(realm, realm.object(), node.properties, scope);
    case 'function':
      return makeFunction(realm, node.function, scope);
    case 'class':
      return yield* makeClass(realm, node, scope);
    case 'unary':
      return yield* evaluateUnary(realm, node, scope);
    case 'sequence': {
      let value: Value;
      for (const item of node.items) value = yield* evaluate(realm, item, scope);
      return value;
    }
    case 'pattern':
      return createPattern(realm, node.source, node.flags);
    default:
      throw new NotSimulated(`this use of ${node.kind}`);
  }
}

function* evaluateItems(realm: Realm, nodes: readonly Expression[], scope: Scope): Task<Value[]> {
  const items: Value[] = [];
  for (const node of nodes) {
    if (node.kind === 'spread') items.push(...(yield* itemsOf(realm, yield* evaluate(realm, node.value, scope))));
    else items.push(node.kind === 'hole' ? undefined : yield* evaluate(realm, node, scope));
  }
  return items;
}

function* evaluateUnary(realm: Realm, { operator, operand }: Of<'unary'>, scope: Scope): Task<Value> {
  if (
    operator === 'typeof' &&
    operand.kind === 'name' &&
    scope.find(operand.name) === undefined &&
    !realm.globals.properties.has(operand.name)
  )
    return 'undefined';
  if (operator === 'delete' && operand.kind === 'member') {
    const object = yield* evaluate(realm, operand.object, scope);
    const key = keyOf(yield* evaluate(realm, operand.key, scope));
    if (object instanceof JsObject) object.properties.delete(key);
    return true;
  }
  return unary(realm, operator, yield* evaluate(realm, operand, scope));
}

function unary(realm: Realm, operator: string, value: Value): Value {
  if (operator === '!') return !isTrue(value);
  if (operator === 'typeof') return typeOf(value);
  if (operator === 'void') return undefined;
  if (typeof value === 'bigint') return operator === '-' ? -value : ~value;
  const number = toNumber(realm, value);
  return operator === '-' ? -number : operator === '~' ? ~number : number;
}

function* evaluateAssignment(realm: Realm, node: Of<'assign'>, scope: Scope): Task<Value> {
  const { operator, target, value: right } = node;
  if (operator === '') {
    const value = yield* evaluate(realm, right, scope);
    if (value instanceof JsFunction && value.name === '' && target.kind === 'name')
      Object.assign(value, { name: target.name });
    yield* assignTo(realm, target, value, scope, { evaluate });
    return value;
  }
  const before = yield* evaluate(realm, target, scope);
  const isLogical = operator === '&&' || operator === '||' || operator === '??';
  if (isLogical && isDecided(operator, before)) return before;
  const other = yield* evaluate(realm, right, scope);
  const value = isLogical ? other : binary(realm, operator, before, other);
  yield* assignTo(realm, target, value, scope, { evaluate });
  return value;
}

function* evaluateCall(realm: Realm, node: Of<'call' | 'new'>, scope: Scope): Task<Value> {
  const { callee } = node;
  let self: Value;
  let called: Value;
  if (callee.kind === 'super') return yield* callSuper(realm, yield* evaluateItems(realm, node.given, scope), scope);
  if (callee.kind === 'member' && node.kind === 'call') {
    const isSuper = callee.object.kind === 'super';
    self = isSuper ? thisOf(scope) : yield* evaluate(realm, callee.object, scope);
    if (isMissing(self, callee.isOptional)) return NOTHING;
    const key = keyOf(yield* evaluate(realm, callee.key, scope));
    realm.at = callee.at;
    // With `?.()`, the program says that it works without the method.
    called = (node.isOptional ? getProperty : getNamedProperty)(realm, isSuper ? homeOf(scope)?.prototype : self, key);
  } else called = yield* evaluate(realm, callee, scope);
  if (isMissing(called, node.isOptional)) return NOTHING;
  const given = yield* evaluateItems(realm, node.given, scope);
  realm.at = node.at;
  if (node.kind === 'new') return yield* realm.construct(called, given);
  if (!(called instanceof JsFunction)) throw realm.error('TypeError', `${describe(callee)} is not a function`);
  return yield* realm.call(called, self, given);
}

/** The source of a callee, for an error message. */
function describe(node: Expression): string {
  if (node.kind === 'name') return node.name;
  if (node.kind === 'this') return 'this';
  if (node.kind !== 'member') return '(intermediate value)';
  return node.key.kind === 'literal'
    ? `${describe(node.object)}.${String(node.key.value)}`
    : `${describe(node.object)}[...]`;
}

function thisOf(scope: Scope): Value {
  for (let from: Scope | undefined = scope; from !== undefined; from = from.parent)
    if (from.self !== undefined) return from.self.value;
  return undefined;
}

function homeOf(scope: Scope): JsObject | undefined {
  for (let from: Scope | undefined = scope; from !== undefined; from = from.parent)
    if (from.home !== undefined) return from.home;
  return undefined;
}

function* callSuper(realm: Realm, given: readonly Value[], scope: Scope): Task<Value> {
  const base = homeOf(scope)?.prototype?.properties.get('constructor');
  const made = yield* realm.construct(base, given, constructorOf(thisOf(scope)));
  for (let from: Scope | undefined = scope; from !== undefined; from = from.parent) {
    if (from.self === undefined) continue;
    const own = from.self.value;
    if (made instanceof JsObject && own instanceof JsObject) {
      // The object exists already. It takes over what the constructor of its base has made.
      for (const [key, value] of made.properties) own.properties.set(key, value);
    }
    break;
  }
  return undefined;
}

function constructorOf(value: Value): JsFunction | undefined {
  const found = value instanceof JsObject ? value.prototype?.properties.get('constructor') : undefined;
  return found instanceof JsFunction ? found : undefined;
}

export function makeFunction(realm: Realm, syntax: FunctionSyntax, scope: Scope, home?: JsObject): JsFunction {
  const run = function* (self: Value, given: readonly Value[]): Task<Value> {
    const inner = new Scope(scope, syntax.kind === 'arrow' ? {} : { self: { value: self }, home });
    if (syntax.kind !== 'arrow')
      inner.variables.set('arguments', { value: realm.array([...given]), isConstant: false, isReady: true });
    yield* declareTargets(realm, syntax.parameters, given, inner, { evaluate, declares: 'let' });
    return yield* realm.runBody(realm, syntax.body, inner);
  };
  const made = realm.function(syntax.name, syntax.isAsync ? (self, given) => runAsync(realm, run(self, given)) : run);
  if (syntax.kind !== 'function' || syntax.isAsync) return made;
  const prototype = realm.object();
  prototype.properties.set('constructor', made);
  made.properties.set('prototype', prototype);
  made.construct = function* (given, target) {
    const self = new JsObject(prototypeOf(target) ?? prototype);
    const result = yield* run(self, given);
    return result instanceof JsObject ? result : self;
  };
  return made;
}

function prototypeOf(type: JsFunction): JsObject | undefined {
  const found = type.properties.get('prototype');
  return found instanceof JsObject ? found : undefined;
}

function* makeClass(realm: Realm, node: Of<'class'>, scope: Scope): Task<Value> {
  const base = node.base && (yield* evaluate(realm, node.base, scope));
  const prototype = new JsObject(base instanceof JsFunction ? prototypeOf(base) : realm.prototypes.Object);
  const own = node.members.find(
    ({ key, isStatic }) => key.kind === 'literal' && key.value === 'constructor' && isStatic !== true,
  );
  const start = own?.value?.kind === 'function' ? makeFunction(realm, own.value.function, scope, prototype) : undefined;
  const type = realm.function(node.name, () => {
    throw realm.error('TypeError', `Class constructor ${node.name} cannot be invoked without 'new'`);
  });
  type.isClass = true;
  if (base instanceof JsFunction) type.prototype = base;
  const fields = node.members.filter(({ kind, isStatic }) => kind === 'field' && isStatic !== true);
  type.construct = function* (given, target) {
    let self: Value = new JsObject(prototypeOf(target) ?? prototype);
    if (start === undefined && base instanceof JsFunction) self = yield* realm.construct(base, given, target);
    const inner = new Scope(scope, { self: { value: self }, home: prototype });
    if (self instanceof JsObject) {
      for (const { key, value } of fields)
        self.properties.set(keyOf(yield* evaluate(realm, key, inner)), value && (yield* evaluate(realm, value, inner)));
    }
    const result = start === undefined ? undefined : yield* realm.call(start, self, given);
    return result instanceof JsObject ? result : self;
  };
  type.properties.set('prototype', prototype);
  prototype.properties.set('constructor', type);
  const instance = node.members.filter(
    (member) => member !== own && member.isStatic !== true && member.kind !== 'field',
  );
  yield* addMembers(realm, prototype, instance, scope);
  yield* addMembers(
    realm,
    type,
    node.members.filter(({ isStatic }) => isStatic === true),
    scope,
  );
  return type;
}

function* addMembers(realm: Realm, object: JsObject, members: readonly Property[], scope: Scope): Task<JsObject> {
  for (const { kind, key: node, value: part } of members) {
    if (kind === 'spread' && part !== undefined) {
      const source = yield* evaluate(realm, part, scope);
      for (const key of keysOf(realm, source)) object.properties.set(key, getProperty(realm, source, key));
      continue;
    }
    const key = keyOf(yield* evaluate(realm, node, scope));
    const value =
      part?.kind === 'function' && part.function.kind !== 'arrow'
        ? makeFunction(realm, part.function, scope, object)
        : part && (yield* evaluate(realm, part, scope));
    if (value instanceof JsFunction && value.name === '') Object.assign(value, { name: key });
    if (kind !== 'getter' && kind !== 'setter') {
      if (key === '__proto__' && value instanceof JsObject) object.prototype = value;
      else object.properties.set(key, value);
      continue;
    }
    object.accessors ??= new Map();
    const before = object.accessors.get(key);
    const own = value instanceof JsFunction ? value : undefined;
    object.accessors.set(key, kind === 'getter' ? { get: own, set: before?.set } : { get: before?.get, set: own });
  }
  return object;
}

/** Whether an expression calls nothing and so cannot wait. */
function isQuick(node: Expression): boolean {
  node.isQuick ??= hasOnlyQuickParts(node);
  return node.isQuick;
}

function hasOnlyQuickParts(node: Expression): boolean {
  if (node.kind === 'literal' || node.kind === 'name' || node.kind === 'this') return true;
  if (node.kind === 'binary' || node.kind === 'logical') return isQuick(node.left) && isQuick(node.right);
  if (node.kind === 'member') return !node.isOptional && isQuick(node.object) && isQuick(node.key);
  return node.kind === 'unary' && node.operator !== 'typeof' && node.operator !== 'delete' && isQuick(node.operand);
}

function evaluateNow(realm: Realm, node: Expression, scope: Scope): Value {
  if (node.kind === 'literal') return node.value;
  if (node.kind === 'name') return read(realm, node, scope);
  if (node.kind === 'this') return thisOf(scope);
  if (node.kind === 'unary') return unary(realm, node.operator, evaluateNow(realm, node.operand, scope));
  if (node.kind === 'member') {
    const object = evaluateNow(realm, node.object, scope);
    const key = keyOf(evaluateNow(realm, node.key, scope));
    realm.at = node.at;
    return getNamedProperty(realm, object, key);
  }
  if (node.kind !== 'binary' && node.kind !== 'logical') throw new NotSimulated(`this use of ${node.kind}`);
  const left = evaluateNow(realm, node.left, scope);
  if (node.kind === 'logical' && isDecided(node.operator, left)) return left;
  const right = evaluateNow(realm, node.right, scope);
  realm.at = node.at;
  return node.kind === 'logical' ? right : binary(realm, node.operator, left, right);
}

function read(realm: Realm, { name, at }: Of<'name'>, scope: Scope): Value {
  const found = scope.find(name);
  realm.at = at;
  if (found === undefined) {
    if (realm.globals.properties.has(name)) return realm.globals.properties.get(name);
    if (name === 'undefined') return undefined;
    checkMissingGlobal(name);
    throw realm.error('ReferenceError', `${name} is not defined`);
  }
  if (!found.isReady) throw realm.error('ReferenceError', `Cannot access '${name}' before initialization`);
  if (found.missingPart !== undefined) throw new NotSimulated(found.missingPart);
  return found.value;
}
