// Reads the sections `webhooks` and `conversions` of an image file, which say how its server answers the API server's
// reviews.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { compile, templateProblems } from './expressions.ts';
import type { Template } from './operator-definition.ts';

export interface WebhookRules {
  readonly webhooks: readonly AdmissionRule[];
  readonly conversions: readonly ConversionRule[];
}

export interface AdmissionRule {
  /** Undefined: every path. */
  readonly path: string | undefined;
  readonly if: string | undefined;
  /** The message of the denial. */
  readonly deny: string | undefined;
  readonly code: number;
  readonly warn: string | undefined;
  /** A merge patch for the object, or undefined. */
  readonly patch: Template;
  readonly delayMs: number;
}

export interface ConversionRule {
  /** Versions without their group. */
  readonly from: string;
  readonly to: string;
  readonly patch: Template;
}

export const ADMISSION_NAMES = ['object', 'oldObject', 'request'];
export const CONVERSION_NAMES = ['object'];
const FORBIDDEN = 403;

/** Undefined if the file has neither section. */
export function webhookRulesOf(file: FieldReader): WebhookRules | undefined {
  const rules = {
    webhooks: file.items('webhooks', admissionRuleOf),
    conversions: file.items('conversions', conversionRuleOf),
  };
  const section = (['webhooks', 'conversions'] as const).find((name) => rules[name].length > 0);
  if (section === undefined) return undefined;
  if (file.has('server') || file.is('protocol', 'tcp'))
    file.addProblem(section, 'needs an image without server, and with the protocol http');
  return rules;
}

function admissionRuleOf(rule: FieldReader): AdmissionRule {
  const [path, condition, deny, warn] = ['path', 'if', 'deny', 'warn'].map((field) => rule.text(field));
  if (path?.startsWith('/') === false) rule.addProblem('path', 'must begin with /');
  const program = condition === undefined ? undefined : compile(condition, ADMISSION_NAMES);
  if (typeof program === 'string') rule.addProblem('if', program);
  for (const [field, text] of Object.entries({ deny, warn })) checkTemplate(rule, field, text ?? '', ADMISSION_NAMES);
  const code = rule.number('code', 400, 599) ?? FORBIDDEN;
  if (!Number.isInteger(code)) rule.addProblem('code', 'must be a whole number');
  if (!['deny', 'warn', 'patch', 'delay'].some((field) => rule.has(field)))
    rule.addProblem('deny', 'is required unless the rule has warn, patch or delay');
  return {
    path,
    if: condition,
    deny,
    code,
    warn,
    patch: patchOf(rule, ADMISSION_NAMES),
    delayMs: rule.duration('delay') ?? 0,
  };
}

function conversionRuleOf(rule: FieldReader): ConversionRule {
  const [from = '', to = ''] = ['from', 'to'].map((field) => {
    const version = rule.requiredText(field);
    if (version?.includes('/') === true) rule.addProblem(field, 'must be a version without its group, such as v1');
    return version;
  });
  if (!rule.has('patch')) rule.addProblem('patch', 'is required');
  return { from, to, patch: patchOf(rule, CONVERSION_NAMES) ?? {} };
}

function patchOf(rule: FieldReader, names: readonly string[]): Template {
  const patch = rule.value('patch');
  if (patch === undefined) return undefined;
  if (isPlainObject(patch)) checkTemplate(rule, 'patch', patch, names);
  else rule.addProblem('patch', 'must be a map with the fields to change');
  return patch;
}

function checkTemplate(rule: FieldReader, field: string, template: Template, names: readonly string[]): void {
  for (const [path, problem] of templateProblems(template, names, field)) rule.addProblem(path, problem);
}
