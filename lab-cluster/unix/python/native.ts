// Defines functions, classes and modules that the interpreter itself has.
import type { Task } from '../../base/sim/sim.ts';
import { objectClass } from './errors.ts';
import type { Interpreter } from './interpreter.ts';
import type { Call, Methods } from './methods/methods.ts';
import { Builtin, Module, PyClass, type Value } from './values.ts';

export type Functions = Readonly<Record<string, (call: Call) => Value | Task<Value>>>;

export function defineFunctions(run: Interpreter, functions: Functions): Map<string, Value> {
  return new Map(
    Object.entries(functions).map(([name, call]): [string, Value] => [
      name,
      new Builtin(name, (given, named) => call({ run, given, named })),
    ]),
  );
}

/** `methods`: their first argument is the object. */
export function defineClass(
  run: Interpreter,
  name: string,
  methods: Methods,
  { module = 'builtins', base = objectClass } = {},
): PyClass {
  const attributes = Object.entries(methods).map(([key, method]): [string, Value] => [
    key,
    new Builtin(key, ([self = null, ...given], named) => method({ run, given, named }, self)),
  ]);
  return Object.assign(new PyClass(name, [base], new Map(attributes), module), { isPartial: true });
}

export function defineModule(
  run: Interpreter,
  name: string,
  functions: Functions,
  values: Readonly<Record<string, Value>> = {},
): Module {
  return new Module(name, new Map([...defineFunctions(run, functions), ...Object.entries(values)]));
}
