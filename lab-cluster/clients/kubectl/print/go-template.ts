// Runs the Go templates of `-o go-template` on JSON values.
// Models text/template. Simplified: errors at run time do not name their position in the template.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { isBase64, latinOfBase64 } from '../../../base/text/base64.ts';
import { utf8Length, utf8Text } from '../../../base/text/utf8.ts';
import { fail } from '../cli/errors.ts';
import { isMap, valueAt } from '../values.ts';
import { type Operand, parseTemplate, type Pipeline, type Template, type TemplateNode } from './go-template-parse.ts';
import { plainText, sortedEntries, syntaxText, typeName } from '../../../api/shared/go/go-values.ts';
import { compareValues, type Missing } from '../../../api/shared/jsonpath/jsonpath.ts';

interface Scope {
  readonly dot: unknown;
  /** An inner scope shares the cells of the outer one. */
  readonly variables: Map<string, { value: unknown }>;
  readonly missing: Missing;
  readonly output: string[];
}

const equals = (left: unknown, right: unknown): boolean =>
  (left ?? null) === null || (right ?? null) === null ? (left ?? null) === (right ?? null) : compareValues(left, '==', right);

const FUNCTIONS: Readonly<Record<string, (...args: unknown[]) => unknown>> = {
  and: (...args) => args[args.findIndex((arg, at) => !isTrue(arg) || at === args.length - 1)],
  or: (...args) => args[args.findIndex((arg, at) => isTrue(arg) || at === args.length - 1)],
  not: (value) => !isTrue(value),
  eq: (left, ...others) => others.some((right) => equals(left, right)),
  ne: (left, right) => !equals(left, right),
  lt: (left, right) => compareValues(left, '<', right),
  le: (left, right) => compareValues(left, '<=', right),
  gt: (left, right) => compareValues(left, '>', right),
  ge: (left, right) => compareValues(left, '>=', right),
  len: (value) =>
    typeof value === 'string' ? utf8Length(value) : (entriesOf(value)?.length ?? fail(`error calling len: len of type ${typeName(value)}`)),
  index: (value, ...keys) => keys.reduce(indexed, value),
  slice: (value, from, to) =>
    typeof value === 'string' || Array.isArray(value)
      ? value.slice(from as number, to as number)
      : fail(`can't slice item of type ${typeName(value)}`),
  exists: (value, ...keys) => valueAt(value, keys as string[]) !== undefined,
  print: (...args) =>
    args.map((arg, at) => (at > 0 && typeof arg !== 'string' && typeof args[at - 1] !== 'string' ? ' ' : '') + plainText(arg)).join(''),
  println: (...args) => `${args.map(plainText).join(' ')}\n`,
  printf: (format, ...args) => formatted(plainText(format), args),
  urlquery: (value) => encodeURIComponent(plainText(value)).replaceAll('%20', '+'),
  base64decode: (value) =>
    typeof value === 'string' && isBase64(value) ? utf8Text(latinOfBase64(value)) : fail('invalid value; expected string in base64'),
};

/** Fails if the template has a syntax error. The returned function fails if the template does not fit the value. */
export function compileTemplate(text: string, missing: Missing): (value: unknown) => string {
  const template = parseTemplate(text, Object.keys(FUNCTIONS));
  return (value) => {
    const output: string[] = [];
    run(template, { dot: value, variables: new Map([['$', { value }]]), missing, output });
    return output.join('');
  };
}

function run(template: Template, scope: Scope): 'break' | 'continue' | undefined {
  for (const node of template) {
    const jump = runNode(node, scope);
    if (jump !== undefined) return jump;
  }
  return undefined;
}

function runNode(node: TemplateNode, outer: Scope): 'break' | 'continue' | undefined {
  if (node.is === 'text') return void outer.output.push(node.text);
  if (!('pipeline' in node)) return node.is;
  const value = evaluate(node.pipeline, outer);
  const scope = node.is === 'print' ? outer : { ...outer, variables: new Map(outer.variables) };
  bind(node.pipeline, [value], scope);
  if (node.is === 'print') {
    if (node.pipeline.variables.length === 0) scope.output.push((value ?? null) === null ? '<no value>' : plainText(value));
    return undefined;
  }
  if (!isTrue(value)) return run(node.otherwise, scope);
  if (node.is !== 'range') return run(node.body, node.is === 'with' ? { ...scope, dot: value } : scope);
  for (const entry of entriesOf(value) ?? fail(`range can't iterate over ${plainText(value)}`)) {
    bind(node.pipeline, entry, scope);
    if (run(node.body, { ...scope, dot: entry[1] }) === 'break') break;
  }
  return undefined;
}

/** The last variable gets the last value. */
function bind({ variables, isAssignment }: Pipeline, values: readonly unknown[], scope: Scope): void {
  for (const [at, name] of variables.entries()) {
    const value = values.at(at - variables.length);
    if (isAssignment) cellOf(name, scope).value = value;
    else scope.variables.set(name, { value });
  }
}

function cellOf(name: string, scope: Scope): { value: unknown } {
  return scope.variables.get(name) ?? fail(`undefined variable "${name}"`);
}

function evaluate({ commands }: Pipeline, scope: Scope): unknown {
  let piped: unknown[] = [];
  for (const [first, ...operands] of commands) {
    if (first === undefined) continue;
    if (first.is !== 'function' && operands.length + piped.length > 0) fail("can't give argument to non-function");
    const args = [...operands.map((operand) => valueOf(operand, scope)), ...piped];
    piped = [first.is === 'function' ? FUNCTIONS[first.name]?.(...args) : valueOf(first, scope)];
  }
  return piped[0];
}

function valueOf(operand: Operand, scope: Scope): unknown {
  if (operand.is === 'constant') return operand.value;
  if (operand.is === 'function') return FUNCTIONS[operand.name]?.();
  const { from, names } = operand;
  const start = from === '.' ? scope.dot : typeof from === 'string' ? cellOf(from, scope).value : evaluate(from, scope);
  return names.reduce((value: unknown, name) => {
    if (value === undefined) return undefined;
    if (!isMap(value)) return fail(`can't evaluate field ${name} in type interface {}`);
    if (Object.hasOwn(value, name)) return value[name];
    return scope.missing === 'fail' ? fail(`map has no entry for key "${name}"`) : undefined;
  }, start);
}

function indexed(value: unknown, key: unknown): unknown {
  if (isMap(value)) return Object.hasOwn(value, plainText(key)) ? value[plainText(key)] : undefined;
  if (!Array.isArray(value)) return fail('error calling index: index of untyped nil');
  return typeof key === 'number' && key in value ? value[key] : fail(`error calling index: index out of range: ${plainText(key)}`);
}

function entriesOf(value: unknown): readonly (readonly [unknown, unknown])[] | undefined {
  if (Array.isArray(value)) return [...value.entries()];
  return isMap(value) ? sortedEntries(value) : undefined;
}

function isTrue(value: unknown): boolean {
  return (entriesOf(value)?.length ?? value) ? true : false;
}

function formatted(format: string, args: unknown[]): string {
  return format.replace(
    /%([-+#0 ]*)(\d{0,4})(?:\.(\d{1,2}))?([a-zA-Z%])/g,
    (_, signs: string, width: string, digits: string | undefined, verb: string) => {
      if (verb === '%') return '%';
      if (args.length === 0) return `%!${verb}(MISSING)`;
      const value = args.shift();
      const text = verbText(signs.includes('#') ? `#${verb}` : verb, value, digits === undefined ? undefined : Number(digits));
      if (text === undefined) return (value ?? null) === null ? `%!${verb}(<nil>)` : `%!${verb}(${typeName(value)}=${plainText(value)})`;
      return signs.includes('-') ? text.padEnd(Number(width)) : text.padStart(Number(width), signs.includes('0') ? '0' : ' ');
    },
  );
}

function verbText(verb: string, value: unknown, digits: number | undefined): string | undefined {
  if (verb === '#v') return syntaxText(value);
  if (verb === 'T') return typeName(value);
  if (verb === 'v' || (verb === 't' && typeof value === 'boolean')) return plainText(value);
  if (typeof value === 'number') return { d: String(value), f: value.toFixed(digits ?? 6), x: value.toString(16) }[verb];
  if (verb === 'q' && typeof value === 'string') return goQuote(value);
  return verb === 's' && (typeof value === 'string' || entriesOf(value) !== undefined) ? plainText(value).slice(0, digits) : undefined;
}
