// Finds the variables of a Python program: those of the function, of the functions around it, of the module, and the
// built-in ones.
import { NotSimulated, raise } from './errors.ts';
import type { Frame, Interpreter } from './interpreter.ts';
import type { Span } from './syntax.ts';
import type { Scope, Value } from './values.ts';

export function lookUp(run: Interpreter, frame: Frame, name: string, at: Span): Value {
  const own = frame.scope;
  const declared = own.declared?.get(name);
  const found = declared === undefined ? find(own, name) : declared.names.get(name);
  // A variable with the value None also hides a built-in name.
  const value = found === undefined ? run.builtins.get(name) : found;
  if (value !== undefined) return value;
  frame.at = at;
  frame.mark = undefined;
  if (own.locals?.has(name) === true) {
    return raise('UnboundLocalError', `cannot access local variable '${name}' where it is not associated with a value`);
  }
  if (MISSING_BUILTINS.includes(name)) throw new NotSimulated(name);
  const similar = [...run.builtins.keys()].find((each) => each.toLowerCase() === name.toLowerCase());
  const forgotten = run.modules.has(name) || MODULES.has(name) ? `. Did you forget to import '${name}'?` : '';
  return raise(
    'NameError',
    `name '${name}' is not defined${similar === undefined ? forgotten : `. Did you mean: '${similar}'?`}`,
  );
}

/** Built-in names of Python that the interpreter does not have. */
const MISSING_BUILTINS = `BaseExceptionGroup BytesWarning EncodingWarning EnvironmentError ExceptionGroup
  FutureWarning ImportWarning PendingDeprecationWarning ResourceWarning StopAsyncIteration SyntaxWarning
  SystemError TabError UnicodeTranslateError UnicodeWarning aiter anext ascii breakpoint compile complex delattr
  globals help locals memoryview super __import__`.split(/\s+/);

const MODULES = new Set([
  'os',
  'sys',
  'time',
  'json',
  'random',
  'socket',
  'datetime',
  'math',
  're',
  'signal',
  'subprocess',
  'threading',
]);

/** The variables of a class are visible in its body, but not in its methods. */
function find(own: Scope, name: string): Value | undefined {
  for (let scope: Scope | undefined = own; scope !== undefined; scope = scope.parent) {
    if (scope.isClass && scope !== own) continue;
    const value = scope.names.get(name);
    if (value !== undefined) return value;
    if (scope.locals?.has(name) === true) return undefined;
  }
  return undefined;
}

export function setName({ scope }: Frame, name: string, value: Value): void {
  (scope.declared?.get(name) ?? scope).names.set(name, value);
}

/** For `global` and `nonlocal`. */
export function declare({ scope }: Frame, name: string, isGlobal: boolean): void {
  let owner: Scope | undefined = isGlobal ? scope.globals : scope.parent;
  while (!isGlobal && owner !== undefined && !owner.names.has(name)) owner = owner.parent;
  scope.declared ??= new Map();
  scope.declared.set(name, owner ?? scope.globals);
}
