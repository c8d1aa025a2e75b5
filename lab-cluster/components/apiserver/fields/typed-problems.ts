// Errors for wrong types in an applied configuration, with upstream's messages. Models structured-merge-diff/typed
// Validate.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Scalar, ValueSchema } from '../../../api/shared/schema/schema-types.ts';
import { elementOf } from './list-items.ts';
import { cannotKey } from './list-problems.ts';
import { FREE, type MergeType, typeOfField } from './merge-type.ts';
import { fieldElement, printElement } from './path-element.ts';

const DUPLICATE = 'duplicate entries for key';

/** Returns one problem in a line, and several below a heading. Stored objects may have items with the same key. */
export function typedProblem(
  type: MergeType,
  value: unknown,
  source: 'applied' | 'stored' = 'applied',
): string | undefined {
  const all: string[] = [];
  check(type, value, '', all);
  const problems = source === 'applied' ? all : all.filter((problem) => !problem.includes(`: ${DUPLICATE} `));
  if (problems.length === 0) return undefined;
  return problems.length === 1 ? problems[0] : ['errors:', ...problems.map((problem) => `  ${problem}`)].join('\n');
}

/**
 * A fast test for a decoded object, whose parts with a Go type always fit. It skips the parts shared with `fitting`.
 */
export function fitsType(type: MergeType, value: unknown, fitting?: unknown): boolean {
  if (value === null || value === undefined || value === fitting) return true;
  switch (type.form) {
    case 'struct':
    case 'map':
      return true;
    case 'whole':
      return type.schema.form !== 'scalar' || scalarProblem(type.schema.scalar, value) === undefined;
    case 'list':
      return (
        Array.isArray(value) && value.every((item) => cannotKey(type, item) === undefined && fitsType(type.item, item))
      );
    case 'atomic':
      return type.isList
        ? Array.isArray(value) && value.every((item) => fitsType(type.inner, item))
        : fitsType(type.inner, value);
    case 'object':
      if (type === FREE || !isPlainObject(value)) return type.isUntyped;
      for (const name in value) {
        const field = typeOfField(type, name);
        if (value[name] === undefined) continue;
        if (field === undefined || !fitsType(field, value[name], isPlainObject(fitting) ? fitting[name] : undefined))
          return false;
      }
      return true;
  }
}

function check(type: MergeType, value: unknown, path: string, problems: string[]): void {
  if (value === null || value === undefined) return;
  switch (type.form) {
    case 'object':
      if (type.isUntyped && !isPlainObject(value)) return;
      return checkFields(value, path, problems, (name) => typeOfField(type, name));
    case 'atomic':
      if (!type.isList) return check(type.inner, value, path, problems);
      if (!Array.isArray(value)) return report(problems, path, `expected list, got ${shown(value)}`);
      for (const [index, item] of (value as unknown[]).entries())
        check(type.inner, item, `${path}[${index}]`, problems);
      return;
    case 'whole':
      return checkSchema(type.schema, value, path, problems);
    case 'struct':
      return checkFields(value, path, problems, (name) => type.fields[name]?.type);
    case 'map':
      return checkFields(value, path, problems, () => type.item);
    case 'list':
      return checkItems(type, value, path, problems);
  }
}

function checkFields(
  value: unknown,
  path: string,
  problems: string[],
  typeOf: (name: string) => MergeType | undefined,
): void {
  if (!isPlainObject(value)) return report(problems, path, `expected map, got ${shown(value)}`);
  for (const name of Object.keys(value)) {
    const at = path + printElement(fieldElement(name));
    const type = typeOf(name);
    // The check of a struct ends at its first unknown field.
    if (type === undefined) return report(problems, at, 'field not declared in schema');
    check(type, value[name], at, problems);
  }
}

function checkItems(
  type: MergeType & { readonly form: 'list' },
  value: unknown,
  path: string,
  problems: string[],
): void {
  if (!Array.isArray(value)) return report(problems, path, `expected list, got ${shown(value)}`);
  const seen = new Set<string>();
  for (const [index, item] of (value as unknown[]).entries()) {
    const element = elementOf(type, item);
    if (typeof element !== 'string') return report(problems, path, `element ${index}: ${element.problem}`);
    const printed = printElement(element);
    if (seen.has(element)) report(problems, path, `${DUPLICATE} ${printed}`);
    seen.add(element);
    check(type.item, item, path + printed, problems);
  }
}

/** Inside a value that is owned as a whole, messages name items by their index. */
function checkSchema(schema: ValueSchema, value: unknown, path: string, problems: string[]): void {
  if (value === null || value === undefined) return;
  switch (schema.form) {
    case 'scalar': {
      const problem = scalarProblem(schema.scalar, value);
      return problem === undefined ? undefined : report(problems, path, problem);
    }
    case 'struct': {
      if (!isPlainObject(value)) return report(problems, path, `expected map, got ${shown(value)}`);
      for (const name of Object.keys(value)) {
        const field = schema.struct.fields[name];
        if (field === undefined) return report(problems, `${path}.${name}`, 'field not declared in schema');
        checkSchema(field.value, value[name], `${path}.${name}`, problems);
      }
      return;
    }
    case 'map':
      if (!isPlainObject(value)) return report(problems, path, `expected map, got ${shown(value)}`);
      for (const name of Object.keys(value)) checkSchema(schema.item, value[name], `${path}.${name}`, problems);
      return;
    case 'list':
      if (!Array.isArray(value)) return report(problems, path, `expected list, got ${shown(value)}`);
      for (let index = 0; index < value.length; index++)
        checkSchema(schema.item, value[index], `${path}[${index}]`, problems);
  }
}

function scalarProblem(scalar: Scalar, value: unknown): string | undefined {
  switch (scalar) {
    case 'string':
    case 'bytes':
    case 'Time':
    case 'MicroTime':
      return typeof value === 'string'
        ? undefined
        : `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}`;
    case 'bool':
      return typeof value === 'boolean' ? undefined : `expected boolean, got ${shown(value)}`;
    case 'int32':
    case 'int64':
    case 'double':
      return typeof value === 'number' ? undefined : `expected numeric (int or float), got ${goType(value)}`;
    case 'Quantity':
    case 'IntOrString':
      return typeof value === 'object' ? `expected any scalar, got ${shown(value)}` : undefined;
    case 'any':
      return undefined;
  }
}

function report(problems: string[], path: string, what: string): void {
  problems.push(path === '' ? what : `${path}: ${what}`);
}

/** Go's %v of a pointer to a struct that contains this value. */
function shown(value: unknown): string {
  return `&{${printed(value)}}`;
}

/** Go's %v. */
export function printed(value: unknown): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(printed).join(' ')}]`;
  if (!isPlainObject(value)) return plain(value);
  return `map[${Object.keys(value)
    .sort()
    .map((key) => `${key}:${printed(value[key])}`)
    .join(' ')}]`;
}

/** Go's %#v. */
function goSyntax(value: unknown): string {
  if (value === null || value === undefined) return 'interface {}(nil)';
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (!isPlainObject(value)) return typeof value === 'string' ? JSON.stringify(value) : plain(value);
  return `map[string]interface {}{${Object.keys(value)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${goSyntax(value[key])}`)
    .join(', ')}}`;
}

function goType(value: unknown): string {
  if (typeof value === 'boolean') return 'bool';
  if (typeof value !== 'object') return typeof value;
  return Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
}

function plain(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
