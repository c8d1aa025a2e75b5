// Runs the `x-kubernetes-validations` of a schema on a custom resource, or on a default value.
// Models apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go.
import { CelError, CelOptional, NONE, type Value } from '../../cel/values.ts';
import type { JSONSchemaProps, ValidationRule } from '../../apiextensions/custom-resource-definition/types.ts';
import {
  duplicate,
  type FieldError,
  forbidden,
  goQuote,
  invalid,
  printFieldErrors,
  required,
} from '../../shared/errors/field-errors.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import { sortedValue } from '../../shared/object/sorted-value.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import type { Release } from '../../shared/releases/release.ts';
import { correlate, type Correlation } from '../schema/correlation.ts';
import type { CompiledRule } from './compile-rules.ts';
import { validFieldPath } from './field-path.ts';
import { type RuleNode, ruleTreeOf } from './rule-tree.ts';
import { celValueOf } from './schema-values.ts';

const CALL_COST_LIMIT = 1_000_000;
const OBJECT_COST_LIMIT = 10_000_000;
const MAX_MESSAGE_BYTES = 5 * 1024;
/** How Go prints the path of the whole object. */
const ROOT = '<nil>';
const NO_FURTHER = 'no further validation rules will be run';
/** After these errors, values may have other types or sizes than the rules were compiled for. */
const BLOCKING = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);

interface Findings {
  readonly errors: FieldError[];
  /** The failures of values that an update did not change. */
  readonly warnings: string[];
}

interface Run extends Findings {
  /** Negative after a limit has ended the run. */
  budget: number;
  readonly release: Release;
}

interface Place {
  readonly path: string;
  readonly value: unknown;
  readonly old: unknown;
  /** Pairs the value with the old one. If that is impossible, `around` pairs the nearest value around it. */
  readonly pair?: Correlation | undefined;
  readonly around?: Correlation | undefined;
}

/** `errorsSoFar` are those of the schema's other checks. The result does not repeat them. */
export function runRules(
  schema: JSONSchemaProps,
  object: unknown,
  old: unknown,
  { errorsSoFar, release }: { readonly errorsSoFar: readonly FieldError[]; readonly release: Release },
): Findings {
  const run: Run = { errors: [], warnings: [], budget: OBJECT_COST_LIMIT, release };
  const tree = ruleTreeOf(schema, 'resource');
  if (tree === undefined) return run;
  if (errorsSoFar.some(({ type }) => BLOCKING.has(type))) {
    const detail =
      'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';
    run.errors.push(invalid(ROOT, null, detail));
  } else
    visit(run, tree, {
      path: ROOT,
      value: object,
      old,
      pair: old === undefined ? undefined : correlate(schema, object, old),
    });
  return run;
}

/** A default must pass the rules at and below its node, both as an unchanged value and as a new one. */
// Simplified: each default has the cost budget of an object; upstream has one budget for all.
export function defaultRuleErrors(
  schema: JSONSchemaProps,
  path: string,
  isResourceRoot: boolean,
  release: Release,
): FieldError[] {
  const tree = ruleTreeOf(schema, isResourceRoot ? 'resource' : 'part');
  if (tree === undefined) return [];
  for (const old of [schema.default, undefined]) {
    const run: Run = { errors: [], warnings: [], budget: OBJECT_COST_LIMIT, release };
    visit(run, tree, { path, value: schema.default, old });
    if (run.errors.length > 0) return run.errors;
  }
  return [];
}

function visit(run: Run, node: RuleNode, place: Place): void {
  const { path, value, old, pair } = place;
  if (value === null || value === undefined || run.budget < 0) return;
  if (node.rules.length > 0) runNode(run, node, place);
  const around = pair ?? place.around;
  if (Array.isArray(value) && node.elements !== undefined) {
    const oldItemOf = oldItems(node.schema, old);
    for (const [index, item] of value.entries()) {
      visit(run, node.elements, {
        path: `${path}[${index}]`,
        value: item,
        old: oldItemOf(item),
        pair: pair?.index(index),
        around,
      });
    }
  }
  if (!isPlainObject(value) || (node.elements === undefined && node.properties.size === 0)) return;
  for (const name of Object.keys(value)) {
    const child = node.elements ?? node.properties.get(name);
    if (child === undefined) continue;
    // The old object was converted to the request's version, so these two always look unchanged.
    const isTypeField = path === ROOT && (name === 'apiVersion' || name === 'kind');
    visit(run, child, {
      path: node.elements === undefined ? childPath(path, name) : `${path === ROOT ? '' : path}[${name}]`,
      value: value[name],
      old: isPlainObject(old) && Object.hasOwn(old, name) ? old[name] : undefined,
      ...(isTypeField ? {} : { pair: pair?.key(name), around }),
    });
  }
}

function childPath(path: string, name: string): string {
  return path === ROOT ? name : `${path}.${name}`;
}

/** Finds the old item with the keys of a new one. Only map lists have keys. */
function oldItems(schema: JSONSchemaProps, old: unknown): (item: unknown) => unknown {
  if (schema['x-kubernetes-list-type'] !== 'map' || !Array.isArray(old)) return () => undefined;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const keyOf = (item: unknown): string => JSON.stringify(isPlainObject(item) && keys.map((key) => item[key]));
  const known = new Map(old.toReversed().map((item: unknown) => [keyOf(item), item]));
  return (item) => known.get(keyOf(item));
}

type Variables = (name: string) => Value | undefined;

function runNode(run: Run, node: RuleNode, place: Place): void {
  const { schema, rules } = node;
  const self = celValueOf(place.value, schema, run.release);
  const hasOld = node.usesOldSelf && place.old !== undefined && place.old !== null;
  const oldSelf = hasOld ? celValueOf(place.old, schema, run.release) : undefined;
  const plain: Variables = (name) => (name === 'self' ? self : name === 'oldSelf' ? oldSelf : undefined);
  const optional: Variables = (name) => (name === 'oldSelf' ? (hasOld ? new CelOptional(oldSelf) : NONE) : plain(name));
  const fail = (detail: string): number => run.errors.push(invalid(place.path, schema.type ?? '', detail));
  for (const compiled of rules) {
    const { source, rule } = compiled;
    // Only the check of a default meets a blank rule, which another check reports.
    if (!source.rule?.trim()) continue;
    if (typeof rule === 'string') {
      fail(`rule compile error: ${rule}`);
      continue;
    }
    if (rule.usesOldSelf && !hasOld && source.optionalOldSelf !== true) continue;
    const { value, cost } = rule.program(source.optionalOldSelf === true ? optional : plain, CALL_COST_LIMIT);
    run.budget -= cost;
    if (run.budget < 0) fail(`validation failed due to running out of cost budget, ${NO_FURTHER}`);
    else if (value instanceof CelError) {
      fail(errorText(value, source));
      if (value.isFatal) run.budget = -1;
    } else if (value !== true) {
      // Upstream gives the message expression the plain `oldSelf`, even if the rule has the optional one.
      const error = failure(run, compiled, schema, place, plain);
      if (!rule.usesOldSelf && (place.pair ?? place.around)?.isUnchanged() === true)
        run.warnings.push(printFieldErrors([error]));
      else run.errors.push(error);
    }
    if (run.budget < 0) return;
  }
}

function ruleName({ rule, message = '' }: ValidationRule): string {
  return (message === '' ? rule : message).trim();
}

function errorText({ message, isFatal }: CelError, source: ValidationRule): string {
  if (isFatal) return `'${message}': ${NO_FURTHER} due to call cost exceeds limit for rule: ${ruleName(source)}`;
  if (!message.startsWith('no such overload')) return `${message} evaluating rule: ${ruleName(source)}`;
  return `'${message}': call arguments did not match a supported operator, function or macro signature for rule: ${ruleName(source)}`;
}

/** The error of a rule that is false. A message expression that fails or returns an unusable text is ignored. */
function failure(
  run: Run,
  { source, message }: CompiledRule,
  schema: JSONSchemaProps,
  place: Place,
  variables: Variables,
): FieldError {
  const field = validFieldPath(source.fieldPath ?? '', schema);
  const path = typeof field === 'string' || field.path === '' ? place.path : childPath(place.path, field.path);
  const type = schema.type ?? '';
  let detail = (source.message ?? '') === '' ? `failed rule: ${ruleName(source)}` : ruleName(source);
  if (typeof message === 'object') {
    const { value, cost } = message.program(variables, CALL_COST_LIMIT);
    run.budget -= cost;
    if (run.budget < 0)
      return invalid(
        path,
        type,
        `messageExpression evaluation failed due to running out of cost budget, ${NO_FURTHER}`,
      );
    if (value instanceof CelError && value.isFatal) {
      run.budget = -1;
      return invalid(
        path,
        type,
        `${NO_FURTHER} due to call cost exceeds limit for messageExpression: ${goQuote(source.messageExpression ?? '')}`,
      );
    }
    const text = typeof value === 'string' ? value.trim() : '';
    if (text !== '' && !text.includes('\n') && utf8Length(text) <= MAX_MESSAGE_BYTES) detail = text;
  }
  if (source.reason === 'FieldValueForbidden') return forbidden(path, detail);
  if (source.reason === 'FieldValueRequired') return required(path, detail);
  const error = source.reason === 'FieldValueDuplicate' ? duplicate(path, type) : invalid(path, type, detail);
  if (!run.release.has('FailedRulesShowValue')) return error;
  const { value: _type, ...withoutValue } = error;
  return type === 'object' || type === 'array' ? withoutValue : { ...error, value: sortedValue(place.value) };
}
