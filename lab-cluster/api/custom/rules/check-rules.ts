// Validates the `x-kubernetes-validations` of a CustomResourceDefinition: their fields, their expressions and their
// estimated cost.
// Models apiextensions-apiserver/pkg/apis/apiextensions/validation/{validation,cel_validation}.go.
import { times } from '../../cel/estimate-call.ts';
import type { JSONSchemaProps, ValidationRule } from '../../apiextensions/custom-resource-definition/types.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { type CompiledRule, compileRules } from './compile-rules.ts';
import { validFieldPath } from './field-path.ts';
import { asResource, asSeen, maxCount, propertySchema } from './schema-types.ts';
import type { Release } from '../../shared/releases/release.ts';

const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];
const RULE_COST_LIMIT = 10_000_000;
const SCHEMA_COST_LIMIT = 100_000_000;
/** If the total is too high, so many of the most expensive rules are named. */
const NAMED_RULES = 4;
const LINE_BREAK = /[\n\r]/;

/** The errors of one node's rules that need no compiler. */
export function ruleFieldErrors(schema: JSONSchemaProps, path: string): FieldError[] {
  const errors: FieldError[] = [];
  for (const [index, source] of (schema['x-kubernetes-validations'] ?? []).entries()) {
    const { message = '', messageExpression = '', reason, fieldPath = '' } = source;
    const rule = ((source as Partial<ValidationRule>).rule ?? '').trim();
    const at = `${path}.x-kubernetes-validations[${index}]`;
    if (rule === '') errors.push(required(`${at}.rule`, 'rule is not specified'));
    else if (isBlank(message)) errors.push(invalid(`${at}.message`, message, 'must be non-empty if specified'));
    else if (LINE_BREAK.test(message.trim()))
      errors.push(invalid(`${at}.message`, message, 'must not contain line breaks'));
    else if (LINE_BREAK.test(rule) && message === '') {
      errors.push(required(`${at}.message`, 'message must be specified if rule contains line breaks'));
    }
    if (isBlank(messageExpression))
      errors.push(required(`${at}.messageExpression`, 'messageExpression must be non-empty if specified'));
    if (reason !== undefined && !REASONS.includes(reason)) errors.push(notSupported(`${at}.reason`, reason, REASONS));
    if (isBlank(fieldPath)) errors.push(invalid(`${at}.fieldPath`, fieldPath, 'must be non-empty if specified'));
    if (LINE_BREAK.test(fieldPath)) errors.push(invalid(`${at}.fieldPath`, fieldPath, 'must not contain line breaks'));
    if (typeof validFieldPath(fieldPath, schema) === 'string')
      errors.push(invalid(`${at}.fieldPath`, fieldPath, 'must be a valid path'));
  }
  return errors;
}

function isBlank(text: string): boolean {
  return text !== '' && text.trim() === '';
}

interface Options {
  readonly release?: Release;
  /** An update that leaves the schema as it is may keep rules that are too expensive. */
  readonly isUnchanged?: boolean;
  /** The rules at and above these errors are not compiled. */
  readonly schemaErrors?: readonly FieldError[];
}

interface Check extends Options {
  readonly errors: FieldError[];
  readonly costs: { readonly path: string; readonly cost: number }[];
}

interface Place {
  readonly path: string;
  /** The node's schema as rules see it. */
  readonly seen: JSONSchemaProps;
  readonly hasRulesAbove: boolean;
  /** How many values the node can have in one object. Undefined without a limit. */
  readonly count: number | undefined;
  /** The outermost list around the node whose old and new items cannot be paired. */
  readonly unpairedList: string | undefined;
}

/** Compiles all rules of a structural schema, and checks their cost. */
export function compileErrors(root: JSONSchemaProps, path: string, options: Options = {}): FieldError[] {
  const check: Check = { ...options, errors: [], costs: [] };
  visit(check, root, { path, seen: asResource(root), hasRulesAbove: false, count: 1, unpairedList: undefined });
  const total = check.costs.reduce((sum, { cost }) => sum + cost, 0);
  if (total <= SCHEMA_COST_LIMIT) return check.errors;
  const expensive = check.costs
    .filter(({ cost }) => cost >= SCHEMA_COST_LIMIT / 100)
    .sort((left, right) => right.cost - left.cost);
  const contributed = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';
  return [
    ...check.errors,
    ...expensive.slice(0, NAMED_RULES).map((rule) => forbidden(rule.path, contributed)),
    overBudget(
      path,
      'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema',
      total / SCHEMA_COST_LIMIT,
    ),
  ];
}

function visit(check: Check, schema: JSONSchemaProps, place: Place): void {
  const { path } = place;
  const rules = schema['x-kubernetes-validations'] ?? [];
  const hasRulesAbove = place.hasRulesAbove || rules.length > 0;
  const isCollection =
    schema.type === 'array' || (schema.type === 'object' && schema.additionalProperties !== undefined);
  const limit = !isCollection ? 1 : schema.type === 'array' ? schema.maxItems : schema.maxProperties;
  const count = place.count === undefined || limit === undefined ? undefined : times(place.count, Math.max(0, limit));
  const inside = (child: JSONSchemaProps, step: string, seen = child, unpairedList = place.unpairedList): void => {
    visit(check, child, { path: `${path}.${step}`, seen: asSeen(seen), hasRulesAbove, count, unpairedList });
  };
  if (typeof schema.additionalProperties === 'object') inside(schema.additionalProperties, 'additionalProperties');
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    inside(property, `properties[${name}]`, hasRulesAbove ? propertySchema(place.seen, name) : property);
  }
  if (schema.items !== undefined) {
    inside(
      schema.items,
      'items',
      schema.items,
      place.unpairedList ?? (schema['x-kubernetes-list-type'] === 'map' ? undefined : path),
    );
  }
  if (rules.length === 0 || check.schemaErrors?.some(({ field }) => `${field}.`.startsWith(`${path}.`)) === true)
    return;
  const compiled = compileRules(rules, place.seen, check.release);
  if (compiled === undefined) {
    const detail =
      'internal error: failed to construct type information for x-kubernetes-validations rules: unable to convert structural schema to CEL declarations';
    check.errors.push({ type: 'InternalError', field: `${path}.x-kubernetes-validations`, detail });
  }
  for (const [index, rule] of (compiled ?? []).entries())
    checkRule(check, rule, `${path}.x-kubernetes-validations[${index}]`, place);
}

function checkRule(
  { errors, costs, isUnchanged }: Check,
  { source, rule, message }: CompiledRule,
  at: string,
  place: Place,
): void {
  const charge = (field: string, cost: number): void => {
    const path = `${at}.${field}`;
    if (cost > RULE_COST_LIMIT && isUnchanged !== true)
      errors.push(overBudget(path, `estimated ${field} cost`, cost / RULE_COST_LIMIT));
    costs.push({ path, cost });
  };
  if (typeof rule === 'string') errors.push(invalid(`${at}.rule`, asGoValue(source), rule));
  else charge('rule', times(rule.estimate(), place.count ?? maxCount(place.seen)));
  if (typeof message === 'string') errors.push(invalid(`${at}.messageExpression`, asGoValue(source), message));
  else if (message !== undefined) charge('messageExpression', times(message.estimate(), 1));
  if (typeof rule === 'string' || !rule.usesOldSelf) {
    if (source.optionalOldSelf === undefined) return;
    errors.push(
      invalid(`${at}.optionalOldSelf`, source.optionalOldSelf, 'may not be set if oldSelf is not used in rule'),
    );
  } else if (place.unpairedList !== undefined) {
    const detail = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${place.unpairedList}`;
    errors.push(invalid(`${at}.rule`, source.rule, detail));
  }
}

/** Upstream prints its internal type, which has no JSON names. */
function asGoValue({
  rule,
  message = '',
  messageExpression = '',
  reason,
  fieldPath = '',
  optionalOldSelf,
}: ValidationRule): unknown {
  return {
    Rule: rule,
    Message: message,
    MessageExpression: messageExpression,
    Reason: reason ?? null,
    FieldPath: fieldPath,
    OptionalOldSelf: optionalOldSelf ?? null,
  };
}

function overBudget(path: string, subject: string, factor: number): FieldError {
  const shown = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  const advice =
    'try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared';
  return forbidden(path, `${subject} exceeds budget by factor of ${shown}x (${advice})`);
}
