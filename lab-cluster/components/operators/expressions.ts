// Compiles and evaluates the CEL expressions of operators, and fills in templates: JSON values whose texts contain
// `${…}`.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { checkCel } from '../../api/cel/checker.ts';
import { COLLECTIONS } from '../../api/cel/functions/lists.ts';
import { OPERATORS } from '../../api/cel/functions/operators.ts';
import { NUMBERS } from '../../api/cel/functions/quantities.ts';
import { STANDARD } from '../../api/cel/functions/standard.ts';
import { STRINGS } from '../../api/cel/functions/strings.ts';
import { TIME } from '../../api/cel/functions/time.ts';
import { functionTable, type FunctionTable } from '../../api/cel/overload.ts';
import { parseCel } from '../../api/cel/parser.ts';
import { type Program, programOf } from '../../api/cel/program.ts';
import { issuesText } from '../../api/cel/syntax.ts';
import { DYN, TYPE_NAMES, typeType } from '../../api/cel/types.ts';
import { CelError } from '../../api/cel/values.ts';
import type { Task } from '../../base/sim/sim.ts';
import { operatorFunctions } from './functions.ts';
import type { Template } from './operator-definition.ts';

/** The variables that exist without `let`. */
export const GIVEN_NAMES: readonly string[] = ['self', 'now', 'data', 'cluster', 'pod'];

/** Ten times the limit of a policy's expression. */
export const COST_LIMIT = 10_000_000;
const MAX_PROGRAMS = 2_000;
const MAX_DEPTH = 50;
let functions: FunctionTable | undefined;
/** All variables have the type dyn, so a program does not depend on which others exist. */
const programs = new Map<string, Program>();

/** Returns the program, or the problem. */
export function compile(expression: string, variables: readonly string[]): Program | string {
  const parsed = parseCel(expression);
  if ('issues' in parsed) return issuesText(expression, parsed.issues);
  functions ??= functionTable([
    ...OPERATORS,
    ...STANDARD,
    ...TIME,
    ...STRINGS,
    ...COLLECTIONS,
    ...NUMBERS,
    ...operatorFunctions(),
  ]);
  const types = Object.entries(TYPE_NAMES).map(([name, type]) => [name, typeType(type)] as const);
  const checked = checkCel(parsed.expr, {
    names: new Map([...types, ...variables.map((name) => [name, DYN] as const)]),
    functions,
  });
  return checked.issues.length > 0 ? issuesText(expression, checked.issues) : programOf(parsed.expr, checked).program;
}

/** Like `compile`, but only once for each expression. */
export function compiled(expression: string, variables: readonly string[]): Program | string {
  const program = programs.get(expression) ?? compile(expression, variables);
  if (programs.size >= MAX_PROGRAMS) programs.clear();
  if (typeof program !== 'string') programs.set(expression, program);
  return program;
}

/** Functions get values of any shape from users' rules and objects. */
export function guarded<T>(compute: () => T): T | CelError {
  try {
    return compute();
  } catch (error) {
    return new CelError(error instanceof Error ? error.message : String(error));
  }
}

/** Each problem with the path of its field. */
export function templateProblems(
  template: Template,
  variables: readonly string[],
  path: string,
  depth = 0,
): (readonly [string, string])[] {
  if (depth > MAX_DEPTH) return [[path, `must not be nested more than ${MAX_DEPTH} times`]];
  if (Array.isArray(template))
    return template.flatMap((item, index) => templateProblems(item, variables, `${path}[${index}]`, depth + 1));
  if (isPlainObject(template))
    return Object.entries(template).flatMap(([key, value]) =>
      templateProblems(value, variables, `${path}.${key}`, depth + 1),
    );
  if (typeof template !== 'string') return [];
  const parts = partsOf(template);
  if (parts === undefined) return [[path, 'has a ${ without its }; write $${ for the text ${']];
  return parts.flatMap((part) => {
    const program = typeof part === 'string' ? undefined : compile(part.expression, variables);
    return typeof program === 'string' ? [[path, program] as const] : [];
  });
}

/**
 * A text that is one expression becomes its value, of any type. An optional without a value leaves out its field or
 * item. `evaluate` returns JSON, or undefined for such an optional.
 */
export function* filled(template: Template, evaluate: (expression: string) => Task<unknown>): Task<unknown> {
  if (Array.isArray(template) || isPlainObject(template)) {
    const entries: [string, unknown][] = [];
    for (const [key, inner] of Object.entries(template)) {
      const value = yield* filled(inner, evaluate);
      if (value !== undefined) entries.push([key, value]);
    }
    return Array.isArray(template) ? entries.map(([, value]) => value) : Object.fromEntries(entries);
  }
  if (typeof template !== 'string' || !template.includes('${')) return template;
  const parts = partsOf(template) ?? [];
  const [only, second] = parts.filter((part) => typeof part !== 'string' || part.trim() !== '');
  if (typeof only === 'object' && second === undefined) return yield* evaluate(only.expression);
  let text = '';
  for (const part of parts) {
    const value = typeof part === 'string' ? part : yield* evaluate(part.expression);
    text += typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
  }
  return text;
}

type Part = string | { readonly expression: string };

/** Undefined if an expression has no end. */
function partsOf(text: string): readonly Part[] | undefined {
  const parts: Part[] = [];
  let from = 0;
  for (let at = text.indexOf('${'); at >= 0; at = text.indexOf('${', from)) {
    const isEscaped = at > from && text[at - 1] === '$';
    const end = isEscaped ? at + 1 : endOf(text, at + 2);
    if (end < 0) return undefined;
    parts.push(text.slice(from, at), isEscaped ? '{' : { expression: text.slice(at + 2, end) });
    from = end + 1;
  }
  return [...parts, text.slice(from)];
}

/** The index of the brace that ends an expression, or -1. Braces of maps and in strings do not count. */
function endOf(text: string, start: number): number {
  let depth = 0;
  let quote = '';
  for (let at = start; at < text.length; at++) {
    const sign = text[at];
    if (quote !== '') {
      if (sign === '\\') at++;
      else if (sign === quote) quote = '';
    } else if (sign === '"' || sign === "'") quote = sign;
    else if (sign === '{') depth++;
    else if (sign === '}' && depth-- === 0) return at;
  }
  return -1;
}
