// Writes type errors in the expressions of admission policies into their status.
// Models pkg/controller/validatingadmissionpolicystatus.
import { validatingAdmissionPolicies } from '../../api/admissionregistration/validating-admission-policy/kind.ts';
import { expressionWarnings } from '../../api/admissionregistration/validating-admission-policy/type-check.ts';
import { done } from '../client/reconcile-loop.ts';
import { defineController, watch } from './define-controller.ts';
import { afterWrite } from '../client/after-write.ts';
import { objectGone, upToDate } from '../client/routine-decisions.ts';
import { policyChecked } from './decisions.ts';

const MANAGER = 'validatingadmissionpolicy-status';

export const admissionPolicyStatusController = defineController({
  name: 'validatingadmissionpolicy-status-controller',
  role: {
    plain: 'It checks the expressions of every ValidatingAdmissionPolicy and lists unknown fields in its status.',
    port: 'Checks new harbour rules for spelling mistakes before they turn a ship away.',
    office: 'Proofreads the house rules and writes notes in the margin.',
  },
  watches: [watch(validatingAdmissionPolicies)],
  *reconcile(tools, ctx, name) {
    const policy = tools.informer(validatingAdmissionPolicies).get(name);
    if (policy === undefined) return done(objectGone({ kind: 'policy', key: name }));
    const { generation = 0 } = policy.metadata;
    if (generation <= (policy.status?.observedGeneration ?? 0)) return done(upToDate({ kind: 'policy', key: name }));
    const { catalog } = tools.custom;
    const warnings = expressionWarnings(policy.spec, {
      release: catalog.release,
      all: () => catalog.kinds,
      of: (apiVersion, kind) => catalog.kindOf(apiVersion, kind),
    });
    const typeChecking = warnings.length === 0 ? {} : { expressionWarnings: warnings };
    const body = {
      apiVersion: policy.apiVersion,
      kind: policy.kind,
      metadata: { name },
      status: { observedGeneration: generation, typeChecking },
    };
    const report = policyChecked({ name, warnings: warnings.length });
    const written = yield* tools.client.apply(ctx, validatingAdmissionPolicies, body, {
      fieldManager: MANAGER,
      subresource: 'status',
    });
    return afterWrite(written, report);
  },
});
