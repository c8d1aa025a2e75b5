// Fields, defaults and validation that both kinds of webhook configurations share.
import { checkExpression, conditionScope } from '../cel/environment.ts';
import { BOOL } from '../cel/types.ts';
import type { KindDefinition } from '../kind.ts';
import { ageColumn, integerColumn, nameColumn } from '../shared/columns.ts';
import { duplicate, type FieldError, invalid, notSupported, required } from '../shared/errors/field-errors.ts';
import { dns1035Label, dns1123Subdomain } from '../shared/names/names.ts';
import { deepEqual } from '../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../shared/object/generation-and-status.ts';
import type { KubeObject } from '../shared/object/object.ts';
import { writable } from '../shared/object/writable.ts';
import type { LabelSelector } from '../shared/selectors/label-selector.ts';
import { type Errors, follow, validateSelector } from '../shared/validation/common-rules.ts';
import { validateWebhookClient } from '../shared/validation/webhook-client.ts';
import { completeRules, type MatchCondition, type Rule } from './match-rules.ts';
import {
  FAILURE_POLICIES,
  MATCH_POLICIES,
  REINVOCATION_POLICIES,
  validateMatchConditions,
  validateRule,
} from './validate-match-rules.ts';
import { withReservedNames } from './static-names.ts';
import type { Release } from '../shared/releases/release.ts';

export interface ClientConfig {
  readonly url?: string;
  readonly service?: {
    readonly namespace?: string;
    readonly name?: string;
    readonly path?: string;
    readonly port?: number;
  };
  readonly caBundle?: string;
}

export interface Webhook {
  readonly name: string;
  readonly clientConfig?: ClientConfig;
  readonly rules?: readonly Rule[];
  readonly failurePolicy?: string;
  readonly matchPolicy?: string;
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly sideEffects?: string;
  readonly timeoutSeconds?: number;
  readonly admissionReviewVersions?: readonly string[];
  readonly matchConditions?: readonly MatchCondition[];
  readonly reinvocationPolicy?: string;
}

export interface Configuration extends KubeObject {
  readonly apiVersion: 'admissionregistration.k8s.io/v1';
  readonly webhooks?: readonly Webhook[];
}

/** The definition of both kinds, without their names. */
export const webhookConfiguration = {
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  unconditionalUpdate: false,
  subresources: [],
  setDefaults: ({ kind, webhooks }: KubeObject & Configuration) => {
    for (const webhook of webhooks ?? []) completeWebhook(webhook, kind === 'MutatingWebhookConfiguration');
  },
  prepareForCreate: beginGeneration,
  prepareForUpdate: (next: Configuration, previous: Configuration) =>
    countGeneration(next, previous, !deepEqual(next.webhooks, previous.webhooks)),
  ...withReservedNames(validateWebhooks),
  columns: [
    nameColumn,
    integerColumn(
      'Webhooks',
      'Webhooks indicates the number of webhooks registered in this configuration',
      ({ webhooks }: KubeObject & Configuration) => webhooks?.length ?? 0,
    ),
    ageColumn,
  ],
} satisfies Partial<KindDefinition<Configuration>>;

/** Models SetDefaults_ValidatingWebhook and SetDefaults_MutatingWebhook. */
function completeWebhook(webhook: Webhook, mutates: boolean): void {
  const draft = writable(webhook);
  draft.failurePolicy ??= 'Fail';
  draft.matchPolicy ??= 'Equivalent';
  draft.namespaceSelector ??= {};
  draft.objectSelector ??= {};
  draft.timeoutSeconds ??= 10;
  if (mutates) draft.reinvocationPolicy ??= 'Never';
  if (draft.clientConfig?.service !== undefined) draft.clientConfig.service.port ??= 443;
  completeRules(webhook.rules);
}

const SIDE_EFFECTS = ['None', 'NoneOnDryRun'];
const REVIEW_VERSIONS = ['v1', 'v1beta1'];
const MAX_TIMEOUT_SECONDS = 30;

function validateWebhooks({ webhooks = [] }: Configuration, release: Release): readonly FieldError[] {
  const errors: FieldError[] = [];
  const names = new Set<string>();
  for (const [index, webhook] of webhooks.entries()) {
    const at = `webhooks[${index}]`;
    validateWebhook(errors, at, webhook, release);
    validateReviewVersions(errors, `${at}.admissionReviewVersions`, webhook.admissionReviewVersions ?? []);
    const { name = '' } = webhook;
    if (name !== '' && names.has(name)) errors.push(duplicate(`${at}.name`, name));
    names.add(name);
  }
  return errors;
}

function validateWebhook(errors: Errors, at: string, webhook: Webhook, release: Release): void {
  const { failurePolicy, matchPolicy, sideEffects, timeoutSeconds, reinvocationPolicy } = webhook;
  validateFullName(errors, `${at}.name`, webhook.name ?? '');
  for (const [index, rule] of (webhook.rules ?? []).entries()) validateRule(errors, `${at}.rules[${index}]`, rule);
  oneOf(errors, `${at}.failurePolicy`, failurePolicy, FAILURE_POLICIES);
  oneOf(errors, `${at}.matchPolicy`, matchPolicy, MATCH_POLICIES);
  if (sideEffects === undefined)
    errors.push(required(`${at}.sideEffects`, `must specify one of ${SIDE_EFFECTS.join(', ')}`));
  oneOf(errors, `${at}.sideEffects`, sideEffects, SIDE_EFFECTS);
  if (timeoutSeconds !== undefined && (timeoutSeconds > MAX_TIMEOUT_SECONDS || timeoutSeconds < 1)) {
    errors.push(invalid(`${at}.timeoutSeconds`, timeoutSeconds, 'the timeout value must be between 1 and 30 seconds'));
  }
  validateSelector(errors, `${at}.namespaceSelector`, webhook.namespaceSelector);
  validateSelector(errors, `${at}.objectSelector`, webhook.objectSelector);
  oneOf(errors, `${at}.reinvocationPolicy`, reinvocationPolicy, REINVOCATION_POLICIES);
  validateWebhookClient(errors, `${at}.clientConfig`, webhook.clientConfig ?? {});
  validateMatchConditions(errors, `${at}.matchConditions`, webhook.matchConditions ?? [], (text) =>
    checkExpression(text, [BOOL], conditionScope(false, release)),
  );
}

function oneOf(errors: Errors, at: string, value: string | undefined, supported: readonly string[]): void {
  if (value !== undefined && !supported.includes(value)) errors.push(notSupported(at, value, supported));
}

function validateFullName(errors: Errors, at: string, name: string): void {
  if (name === '') {
    errors.push(required(at));
    return;
  }
  const problems = dns1123Subdomain(name);
  if (problems.length > 0) errors.push(invalid(at, name, problems.join(',')));
  else if (name.split('.').length < 3)
    errors.push(invalid(at, name, 'should be a domain with at least three segments separated by dots'));
}

function validateReviewVersions(errors: Errors, at: string, versions: readonly string[]): void {
  if (versions.length === 0) {
    errors.push(required(at, `must specify one of ${REVIEW_VERSIONS.join(', ')}`));
    return;
  }
  const seen = new Set<string>();
  for (const [index, version] of versions.entries()) {
    if (seen.has(version)) errors.push(invalid(`${at}[${index}]`, version, 'duplicate version'));
    else follow(errors, `${at}[${index}]`, version, dns1035Label);
    seen.add(version);
  }
  if (!versions.some((version) => REVIEW_VERSIONS.includes(version))) {
    errors.push(invalid(at, versions, `must include at least one of ${REVIEW_VERSIONS.join(', ')}`));
  }
}
