// Answers an AdmissionReview or a ConversionReview by the rules of an image file.
// Simplified: without rules, a server allows every request, and converts an object by changing only its apiVersion.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { encodeBase64 } from '../../base/text/base64.ts';
import { CelError, fromJson } from '../../api/cel/values.ts';
import type { Task } from '../../base/sim/sim.ts';
import { compiled, COST_LIMIT, filled, guarded } from './expressions.ts';
import { type JsonMap, merged, toJson } from './json-values.ts';
import type { Template } from './operator-definition.ts';
import { ADMISSION_NAMES, CONVERSION_NAMES, type WebhookRules } from './webhook-rules.ts';

export interface ReviewAnswer {
  /** 200 with a review as JSON, or 500 with a text. */
  readonly status: number;
  readonly text: string;
  readonly delayMs: number;
}

/** An expression of a rule has failed. */
class RuleProblem extends Error {}

/** A check that needs more than the request, so a component makes it. It returns the reason for a denial. */
export type ReviewCheck = (path: string, object: JsonMap) => string | undefined;

const FORBIDDEN = 403;
const NO_RULES: WebhookRules = { webhooks: [], conversions: [] };

/** Undefined if the body is no review. */
export function* answerReview(
  path: string,
  body: string,
  rules = NO_RULES,
  check?: ReviewCheck,
): Task<ReviewAnswer | undefined> {
  const review = guarded((): unknown => (body.includes('Review"') ? JSON.parse(body) : undefined));
  const { kind, apiVersion, request } = isPlainObject(review) ? review : ({} as JsonMap);
  if (!isPlainObject(request) || (kind !== 'AdmissionReview' && kind !== 'ConversionReview')) return undefined;
  try {
    const { delayMs = 0, ...response } = yield* kind === 'AdmissionReview'
      ? admit(rules, path, request, check)
      : convert(rules, request);
    return {
      status: 200,
      text: JSON.stringify({ kind, apiVersion, response: { uid: request['uid'], ...response } }),
      delayMs,
    };
  } catch (error) {
    if (!(error instanceof RuleProblem)) throw error;
    return { status: 500, text: `${error.message}\n`, delayMs: 0 };
  }
}

type Response = JsonMap & { readonly delayMs?: number };

/** Each rule sees the patches of the earlier ones. */
function* admit(
  { webhooks }: WebhookRules,
  path: string,
  request: JsonMap,
  check: ReviewCheck | undefined,
): Task<Response> {
  const { object: sent = null, oldObject = null } = request;
  const warnings: string[] = [];
  let object = sent;
  let delayMs = 0;
  for (const [index, rule] of webhooks.entries()) {
    if (rule.path !== undefined && rule.path !== path) continue;
    const scope = { at: `webhooks[${index}]`, names: ADMISSION_NAMES, values: { object, oldObject, request } };
    const applies = rule.if === undefined || (yield* evaluate(scope, rule.if));
    if (typeof applies !== 'boolean') throw new RuleProblem(`${scope.at}.if: must be true or false`);
    if (!applies) continue;
    delayMs += rule.delayMs;
    if (rule.warn !== undefined) warnings.push(yield* fillText(scope, rule.warn));
    if (rule.deny !== undefined)
      return {
        allowed: false,
        status: { code: rule.code, message: yield* fillText(scope, rule.deny) },
        warnings,
        delayMs,
      };
    if (rule.patch !== undefined && object !== null) object = merged(object, yield* fill(scope, rule.patch));
  }
  const message = isPlainObject(object) ? check?.(path, object) : undefined;
  if (message !== undefined) return { allowed: false, status: { code: FORBIDDEN, message }, warnings, delayMs };
  const operations = differences(sent, object, '');
  const patch = operations.length > 0 && { patchType: 'JSONPatch', patch: encodeBase64(JSON.stringify(operations)) };
  return { allowed: true, ...patch, warnings, delayMs };
}

function* convert({ conversions }: WebhookRules, { desiredAPIVersion: apiVersion, objects }: JsonMap): Task<Response> {
  const versionOf = (text: unknown): string => (typeof text === 'string' ? text.slice(text.indexOf('/') + 1) : '');
  const convertedObjects: unknown[] = [];
  for (const object of Array.isArray(objects) ? objects.filter(isPlainObject) : []) {
    const index = conversions.findIndex(
      ({ from, to }) => from === versionOf(object['apiVersion']) && to === versionOf(apiVersion),
    );
    const scope = { at: `conversions[${index}]`, names: CONVERSION_NAMES, values: { object } };
    convertedObjects.push(merged(merged(object, yield* fill(scope, conversions[index]?.patch ?? {})), { apiVersion }));
  }
  return { convertedObjects, result: { status: 'Success' } };
}

interface Scope {
  /** The place of the rule in the image file. */
  readonly at: string;
  readonly names: readonly string[];
  readonly values: JsonMap;
}

function* evaluate({ at, names, values }: Scope, expression: string): Task<unknown> {
  const program = compiled(expression, names);
  if (typeof program === 'string') throw new RuleProblem(`${at}: ${program}`);
  const value = guarded(
    () => program((name) => (names.includes(name) ? fromJson(values[name]) : undefined), COST_LIMIT).value,
  );
  const json = value instanceof CelError ? value : guarded(() => toJson(value));
  if (json instanceof CelError)
    throw new RuleProblem(`${at}: ${json.message}, in ${expression.trim().replace(/\s+/g, ' ')}`);
  return json;
}

function fill(scope: Scope, template: Template): Task<unknown> {
  return filled(template, (expression) => evaluate(scope, expression));
}

function* fillText(scope: Scope, template: string): Task<string> {
  const value = yield* fill(scope, template);
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}

/** The JSON patch from one value to another. */
function differences(before: unknown, after: unknown, path: string): readonly object[] {
  if (deepEqual(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after) && deepEqual(before, after.slice(0, before.length)))
    return after.slice(before.length).map((value: unknown) => ({ op: 'add', path: `${path}/-`, value }));
  if (!isPlainObject(before) || !isPlainObject(after)) return [{ op: 'replace', path, value: after }];
  return Object.keys({ ...before, ...after }).flatMap((key) => {
    const inner = `${path}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`;
    if (!Object.hasOwn(after, key)) return [{ op: 'remove', path: inner }];
    return Object.hasOwn(before, key)
      ? differences(before[key], after[key], inner)
      : [{ op: 'add', path: inner, value: after[key] }];
  });
}
