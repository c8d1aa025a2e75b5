// Assigns values to variables, properties and patterns.
import type { Task } from '../../base/sim/sim.ts';
import { itemsOf } from './iteration.ts';
import { constantFor, getNamedProperty, getProperty, keyOf, keysOf, setProperty } from './properties.ts';
import type { Realm } from './realm.ts';
import type { Expression } from './syntax.ts';
import type { Scope, Value } from './values.ts';

interface Options {
  readonly evaluate: (realm: Realm, node: Expression, scope: Scope) => Task<Value>;
  /** The names are new variables of the scope. */
  readonly declares?: 'var' | 'let' | 'const';
}

export function* assignTo(realm: Realm, target: Expression, value: Value, scope: Scope, options: Options): Task<void> {
  const { evaluate, declares } = options;
  if (target.kind === 'name') return setVariable(realm, target, value, scope, declares);
  if (target.kind === 'member') {
    const object = yield* evaluate(realm, target.object, scope);
    const key = keyOf(yield* evaluate(realm, target.key, scope));
    realm.at = target.at;
    return setProperty(realm, object, key, value);
  }
  if (target.kind === 'assign') {
    const given = value === undefined ? yield* evaluate(realm, target.value, scope) : value;
    return yield* assignTo(realm, target.target, given, scope, options);
  }
  if (target.kind === 'array')
    return yield* declareTargets(realm, target.items, yield* itemsOf(realm, value), scope, options);
  if (target.kind !== 'object') return;
  if (value === undefined || value === null)
    throw realm.error('TypeError', `Cannot destructure '${value}' as it is ${value}.`);
  const taken = new Set<string>();
  for (const { kind, key: node, value: part } of target.properties) {
    if (part === undefined) continue;
    if (kind === 'spread') {
      const rest = keysOf(realm, value).filter((key) => !taken.has(key));
      yield* assignTo(
        realm,
        part,
        realm.object(Object.fromEntries(rest.map((key) => [key, getProperty(realm, value, key)]))),
        scope,
        options,
      );
      continue;
    }
    const key = keyOf(yield* evaluate(realm, node, scope));
    taken.add(key);
    if (declares === 'const' && part.kind === 'name') scope.variables.set(part.name, constantFor(realm, value, key));
    else yield* assignTo(realm, part, getNamedProperty(realm, value, key), scope, options);
  }
}

/** Gives each target its value: the parameters of a function, or the items of a pattern. */
export function* declareTargets(
  realm: Realm,
  targets: readonly Expression[],
  values: readonly Value[],
  scope: Scope,
  options: Options,
): Task<void> {
  for (const [index, target] of targets.entries()) {
    if (target.kind === 'spread')
      yield* assignTo(realm, target.value, realm.array(values.slice(index)), scope, options);
    else if (target.kind !== 'hole') yield* assignTo(realm, target, values[index], scope, options);
  }
}

function setVariable(
  realm: Realm,
  { name, at }: Extract<Expression, { readonly kind: 'name' }>,
  value: Value,
  scope: Scope,
  declares: Options['declares'],
): void {
  if (declares !== undefined) {
    const known = declares === 'var' ? scope.find(name) : undefined;
    if (known === undefined) scope.variables.set(name, { value, isConstant: declares === 'const', isReady: true });
    else known.value = value;
    return;
  }
  const found = scope.find(name);
  realm.at = at;
  if (found === undefined) return void realm.globals.properties.set(name, value);
  if (!found.isReady) throw realm.error('ReferenceError', `Cannot access '${name}' before initialization`);
  if (found.isConstant) throw realm.error('TypeError', 'Assignment to constant variable.');
  found.value = value;
}
