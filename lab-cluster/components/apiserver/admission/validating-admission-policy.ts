// ValidatingAdmissionPolicy: applies the rules that users of the cluster wrote in CEL.
// Models apiserver/pkg/admission/plugin/policy/validating/dispatcher.go.
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { ValidatingAdmissionPolicy } from '../../../api/admissionregistration/validating-admission-policy/types.ts';
import { validatingAdmissionPolicies } from '../../../api/admissionregistration/validating-admission-policy/kind.ts';
import {
  type ValidatingAdmissionPolicyBinding,
  validatingAdmissionPolicyBindings,
} from '../../../api/admissionregistration/validating-admission-policy-binding/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { boundPolicies, mayHavePolicies } from './policy/bound-policies.ts';
import { evaluatePolicy, type Violation } from './policy/evaluate.ts';
import { matchedKind } from './policy/match.ts';
import { paramKindProblem, paramsOf } from './policy/params.ts';
import { type RequestValues, requestValues } from './policy/request-values.ts';
import type { AdmissionEnv, AdmissionPlugin, AdmissionRequest } from './plugin.ts';

const FAILURE_ANNOTATION = 'validation.policy.admission.k8s.io/validation_failure';
const CODES: Readonly<Record<string, number>> = { Unauthorized: 401, Forbidden: 403, RequestEntityTooLarge: 413 };
const MAX_FAILURES = 50;
const MAX_NOTE = 10 * 1024;

export const validatingAdmissionPolicy: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  simplified:
    'CEL knows only the present rules of time zones, and reports only the first syntax error; it sees custom objects of another version without their conversion webhook',
  handles: ({ kind }, env) => mayHavePolicies(validatingAdmissionPolicyBindings, kind, env),
  validate: (request, env) => {
    const broken: Broken[] = [];
    const values = new Map<Kind, RequestValues>();
    for (const { policy, bindings } of boundPolicies(
      validatingAdmissionPolicies,
      validatingAdmissionPolicyBindings,
      request.kind,
      env,
    )) {
      const { matchConstraints } = policy.spec;
      if (matchConstraints === undefined) continue;
      const kind = matchedKind(matchConstraints, request, env);
      if (kind === undefined) continue;
      const problem = paramKindProblem(policy.spec, env);
      if (problem !== undefined) {
        broken.push(...unusable(policy, undefined, `failed to configure policy: ${problem}`));
        continue;
      }
      const notes: Notes = new Map();
      for (const binding of bindings) {
        if (
          binding.spec.matchResources !== undefined &&
          matchedKind(binding.spec.matchResources, request, env) === undefined
        )
          continue;
        const seen = values.get(kind) ?? requestValues(request, kind, env);
        values.set(kind, seen);
        broken.push(...applyBinding(policy, binding, request, env, seen, notes));
      }
      for (const [key, texts] of notes) request.annotate(`${policy.metadata.name}/${key}`, texts.join(', '));
    }
    const denying = broken.find(({ actions }) => actions.includes('Deny'));
    if (denying) request.detail.objection = { type: 'policy', policy: denying.policy, phase: 'validate' };
    return report(request, broken);
  },
};

interface Broken {
  readonly policy: string;
  /** Undefined if the policy itself is invalid. */
  readonly binding: string | undefined;
  readonly violation: Violation;
  readonly actions: readonly string[];
}

/** Annotations for the audit log, by key, from all bindings of one policy. */
type Notes = Map<string, string[]>;

/** An invalid policy or binding rejects the request, whatever the binding's `validationActions` are. */
function unusable(policy: ValidatingAdmissionPolicy, binding: string | undefined, message: string): readonly Broken[] {
  if (policy.spec.failurePolicy === 'Ignore') return [];
  return [
    { policy: policy.metadata.name, binding, violation: { index: 0, message, reason: 'Invalid' }, actions: ['Deny'] },
  ];
}

function applyBinding(
  policy: ValidatingAdmissionPolicy,
  binding: ValidatingAdmissionPolicyBinding,
  request: AdmissionRequest,
  env: AdmissionEnv,
  values: RequestValues,
  notes: Notes,
): readonly Broken[] {
  const names = { policy: policy.metadata.name, binding: binding.metadata.name };
  const params = paramsOf(policy.spec, binding.spec.paramRef, request, env);
  if ('problem' in params) return unusable(policy, names.binding, `failed to configure binding: ${params.problem}`);
  return params.found.flatMap((param) => {
    const { violations, annotations, failedNotes } = evaluatePolicy(policy.spec, values, param);
    for (const { key, value } of annotations) note(notes, key, value.slice(0, MAX_NOTE));
    return [
      ...violations.map((violation) => ({ ...names, violation, actions: binding.spec.validationActions ?? [] })),
      ...failedNotes.map((message) => ({
        ...names,
        violation: { index: 0, message, reason: 'Invalid' },
        actions: ['Deny'],
      })),
    ];
  });
}

function note(notes: Notes, key: string, text: string): void {
  const known = notes.get(key);
  if (known === undefined) notes.set(key, [text]);
  else if (!known.includes(text)) known.push(text);
}

/** Adds warnings and audit annotations for all violations. Returns an error for the first one whose action is Deny. */
function report(request: AdmissionRequest, broken: readonly Broken[]): Status | undefined {
  const noted: object[] = [];
  for (const { policy, binding, violation, actions } of broken) {
    const { message, index } = violation;
    if (actions.includes('Warn')) {
      request.warn(`Validation failed for ValidatingAdmissionPolicy '${policy}' with binding '${binding}': ${message}`);
    }
    if (actions.includes('Audit'))
      noted.push({ message, policy, binding, expressionIndex: index, validationActions: actions });
  }
  if (noted.length > 0) request.annotate(FAILURE_ANNOTATION, JSON.stringify(noted.slice(0, MAX_FAILURES)));
  const denied = broken.find(({ actions }) => actions.includes('Deny'));
  if (denied === undefined) return undefined;
  const { policy, binding, violation } = denied;
  const where = binding === undefined ? '' : ` with binding '${binding}'`;
  const message = `ValidatingAdmissionPolicy '${policy}'${where} denied request: ${violation.message}`;
  const status = forbiddenStatus(request.kind, request.name, message);
  const { reason } = violation;
  return { ...status, reason, code: CODES[reason] ?? 422, details: { ...status.details, causes: [{ message }] } };
}
