// Runs the statements of JavaScript.
import type { Task } from '../../base/sim/sim.ts';
import { assignTo } from './assign.ts';
import { evaluate, makeFunction } from './evaluate.ts';
import { itemsOf } from './iteration.ts';
import { importNames } from './modules/modules.ts';
import { isTrue } from './operators.ts';
import { keysOf } from './properties.ts';
import type { Realm } from './realm.ts';
import type { Expression, Statement } from './syntax.ts';
import { Scope, Thrown, type Value } from './values.ts';

type Of<K extends Statement['kind']> = Extract<Statement, { readonly kind: K }>;
type Jump =
  | { readonly kind: 'return'; readonly value: Value }
  | { readonly kind: 'break' | 'continue'; readonly target: string | undefined }
  | undefined;

/** Runs a function or module, and returns what it returns. */
export function* runBody(realm: Realm, body: readonly Statement[], scope: Scope): Task<Value> {
  for (const name of variablesOf(body))
    if (!scope.variables.has(name)) scope.variables.set(name, { value: undefined, isConstant: false, isReady: true });
  const jump = yield* runAll(realm, body, scope);
  return jump?.kind === 'return' ? jump.value : undefined;
}

const known = new WeakMap<readonly Statement[], readonly string[]>();

/** The names that `var` declares anywhere in a function. */
function variablesOf(body: readonly Statement[]): readonly string[] {
  const names = known.get(body) ?? body.flatMap(namesIn);
  known.set(body, names);
  return names;
}

function namesIn(node: Statement | undefined): readonly string[] {
  switch (node?.kind) {
    case 'declare':
      return node.how === 'var'
        ? node.declarations.flatMap(({ target }) => (target.kind === 'name' ? [target.name] : []))
        : [];
    case 'block':
      return node.body.flatMap(namesIn);
    case 'if':
      return [...namesIn(node.yes), ...namesIn(node.no)];
    case 'for':
      return [...namesIn(node.start), ...namesIn(node.body)];
    case 'each':
      return [...(node.how === 'var' && node.target.kind === 'name' ? [node.target.name] : []), ...namesIn(node.body)];
    case 'while':
    case 'do':
    case 'labelled':
      return namesIn(node.body);
    case 'try':
      return [...node.body, ...(node.handler ?? []), ...node.final].flatMap(namesIn);
    case 'switch':
      return node.cases.flatMap((each) => each.body.flatMap(namesIn));
    default:
      return [];
  }
}

function* runAll(realm: Realm, statements: readonly Statement[], scope: Scope): Task<Jump> {
  hoist(realm, statements, scope);
  for (const statement of statements) {
    const jump = yield* runOne(realm, statement, scope);
    if (jump !== undefined) return jump;
  }
  return undefined;
}

/** Functions exist from the beginning of their block. `let`, `const` and classes exist, but cannot be used yet. */
function hoist(realm: Realm, statements: readonly Statement[], scope: Scope): void {
  for (const statement of statements) {
    if (statement.kind === 'function') {
      const { name } = statement.function;
      scope.variables.set(name, {
        value: makeFunction(realm, statement.function, scope),
        isConstant: false,
        isReady: true,
      });
    } else if (statement.kind === 'declare' && statement.how !== 'var') {
      for (const { target } of statement.declarations)
        if (target.kind === 'name')
          scope.variables.set(target.name, { value: undefined, isConstant: false, isReady: false });
    }
  }
}

function* runOne(realm: Realm, node: Statement, scope: Scope): Task<Jump> {
  if (realm.isDue()) yield* realm.work();
  switch (node.kind) {
    case 'expression':
      yield* evaluate(realm, node.value, scope);
      return undefined;
    case 'declare':
      yield* declare(realm, node, scope);
      return undefined;
    case 'function':
    case 'empty':
      return undefined;
    case 'class':
      scope.variables.set(node.name, {
        value: yield* evaluate(realm, node.value, scope),
        isConstant: false,
        isReady: true,
      });
      return undefined;
    case 'block':
      return yield* runAll(realm, node.body, new Scope(scope));
    case 'if': {
      const chosen = isTrue(yield* evaluate(realm, node.test, scope)) ? node.yes : node.no;
      return chosen === undefined ? undefined : yield* runOne(realm, chosen, scope);
    }
    case 'return':
      return { kind: 'return', value: node.value && (yield* evaluate(realm, node.value, scope)) };
    case 'throw': {
      const value = node.value && (yield* evaluate(realm, node.value, scope));
      realm.at = node.at;
      throw new Thrown(value);
    }
    case 'break':
    case 'continue':
      return node;
    case 'import':
      yield* importNames(realm, node, scope);
      return undefined;
    default:
      return yield* runCompound(realm, node, scope);
  }
}

function* runCompound(
  realm: Realm,
  node: Of<'for' | 'each' | 'while' | 'do' | 'try' | 'switch' | 'labelled'>,
  scope: Scope,
): Task<Jump> {
  switch (node.kind) {
    case 'for':
      return yield* runFor(realm, node, scope);
    case 'each':
      return yield* runEach(realm, node, scope);
    case 'while':
    case 'do': {
      let isFirst = node.kind === 'do';
      while (isFirst || isTrue(yield* evaluate(realm, node.test, scope))) {
        isFirst = false;
        const jump = yield* runOne(realm, node.body, scope);
        if (endsLoop(jump, node.label)) return after(jump);
      }
      return undefined;
    }
    case 'try':
      return yield* runTry(realm, node, scope);
    case 'switch':
      return yield* runSwitch(realm, node, scope);
    case 'labelled': {
      const jump = yield* runOne(realm, node.body, scope);
      return jump !== undefined && jump.kind !== 'return' && jump.target === node.label ? undefined : jump;
    }
  }
}

function* declare(realm: Realm, { how, declarations }: Of<'declare'>, scope: Scope): Task<void> {
  for (const { target, value: node } of declarations) {
    if (node === undefined && how === 'var') continue;
    const value = node && (yield* evaluate(realm, node, scope));
    if (target.kind === 'name') nameFunction(value, target.name);
    yield* assignTo(realm, target, value, scope, { evaluate, declares: how });
  }
}

function nameFunction(value: Value, name: string): void {
  if (typeof value === 'object' && value !== null && 'name' in value && value.name === '')
    Object.assign(value, { name });
}

function endsLoop(jump: Jump, label: string | undefined): jump is NonNullable<Jump> {
  return jump !== undefined && !(jump.kind === 'continue' && (jump.target === undefined || jump.target === label));
}

/** What is left of a jump when it has ended a loop. */
function after(jump: NonNullable<Jump>): Jump {
  return jump.kind === 'break' && jump.target === undefined ? undefined : jump;
}

function* runFor(realm: Realm, node: Of<'for'>, outer: Scope): Task<Jump> {
  const { start, test, next, body } = node;
  let scope = new Scope(outer);
  if (start !== undefined) yield* runOne(realm, start, scope);
  while (test === undefined || isTrue(yield* evaluate(realm, test, scope))) {
    const jump = yield* runOne(realm, body, scope);
    if (endsLoop(jump, node.label)) return after(jump);
    // Each round has its own variables, which functions can keep.
    const fresh = new Scope(outer);
    for (const [name, variable] of scope.variables) fresh.variables.set(name, { ...variable });
    scope = fresh;
    if (next !== undefined) yield* evaluate(realm, next, scope);
  }
  return undefined;
}

function* runEach(realm: Realm, node: Of<'each'>, outer: Scope): Task<Jump> {
  const { how, target, over, body } = node;
  const value = yield* evaluate(realm, node.items, outer);
  const items: readonly Value[] = over === 'in' ? keysOf(realm, value) : yield* itemsOf(realm, value);
  for (const item of items) {
    const scope = new Scope(outer);
    yield* assignTo(realm, target, item, scope, how === undefined ? { evaluate } : { evaluate, declares: how });
    const jump = yield* runOne(realm, body, scope);
    if (endsLoop(jump, node.label)) return after(jump);
  }
  return undefined;
}

function* runTry(realm: Realm, { body, parameter, handler, final }: Of<'try'>, scope: Scope): Task<Jump> {
  let jump: Jump;
  try {
    jump = yield* runHandled(realm, { body, parameter, handler }, scope);
  } catch (error) {
    if (!(error instanceof Thrown)) throw error;
    const early = yield* runAll(realm, final, new Scope(scope));
    if (early !== undefined) return early;
    throw error;
  }
  return (yield* runAll(realm, final, new Scope(scope))) ?? jump;
}

interface Attempt {
  readonly body: readonly Statement[];
  readonly parameter: Expression | undefined;
  readonly handler: readonly Statement[] | undefined;
}

function* runHandled(realm: Realm, { body, parameter, handler }: Attempt, scope: Scope): Task<Jump> {
  try {
    return yield* runAll(realm, body, new Scope(scope));
  } catch (error) {
    if (!(error instanceof Thrown) || handler === undefined) throw error;
    const inner = new Scope(scope);
    if (parameter !== undefined) yield* assignTo(realm, parameter, error.value, inner, { evaluate, declares: 'let' });
    return yield* runAll(realm, handler, inner);
  }
}

function* runSwitch(realm: Realm, { value: node, cases }: Of<'switch'>, outer: Scope): Task<Jump> {
  const scope = new Scope(outer);
  const value = yield* evaluate(realm, node, scope);
  let start = -1;
  for (const [index, { test }] of cases.entries()) {
    if (test === undefined || (yield* evaluate(realm, test, scope)) !== value) continue;
    start = index;
    break;
  }
  if (start < 0) start = cases.findIndex(({ test }) => test === undefined);
  for (const { body } of start < 0 ? [] : cases.slice(start)) {
    const jump = yield* runAll(realm, body, scope);
    if (jump !== undefined) return jump.kind === 'break' && jump.target === undefined ? undefined : jump;
  }
  return undefined;
}
