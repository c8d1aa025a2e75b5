// A namespace's label enforces a Pod Security Standard that the pods do not meet.
import { evaluatePod, printFindings } from '../../../../api/core/pod/security-standards/evaluate.ts';
import { DEFAULTS, policyOf } from '../../../../api/core/pod/security-standards/policy.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import type { Labels } from '../../../../api/shared/selectors/selector.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { forWorkloads } from '../reading/pod-rule.ts';
import { rejectionOf } from '../reading/replicas.ts';

const causes = defineWording({
  levelViolated: (evidence: {
    namespace: string | undefined;
    level: 'privileged' | 'baseline' | 'restricted';
    violations: string;
  }) => {
    const { namespace, level, violations } = evidence;
    return {
      because: `namespace ${namespace} enforces the Pod Security level ${level}, which rejects the pod for ${violations}`,
      repair: safe('Change these fields, or lower the label pod-security.kubernetes.io/enforce of the namespace'),
    };
  },
});

export const podSecurityLevel = defineRule<Finding>(
  forWorkloads(function* ({ object, spec, path }, around) {
    const { namespace } = object.metadata;
    const versions = namespace === undefined ? [] : around.named({ kind: 'Namespace', name: namespace });
    const rejection = versions.length === 0 ? undefined : rejectionOf(object);
    if (rejection === undefined) return;
    const annotations = valueAt(object, [...path, 'metadata', 'annotations']) as Labels | undefined;
    const results = versions.map(({ metadata }) => {
      const { enforce } = policyOf(metadata.labels, DEFAULTS).policy;
      return { level: enforce.level, findings: evaluatePod(enforce, spec, annotations, around.release) };
    });
    const [first] = results;
    if (first === undefined || results.some(({ findings }) => findings.length === 0)) return;
    const { level } = first;
    const violations = printFindings(first.findings);
    yield {
      name: 'pod-security-violated',
      ...rejection,
      path: [...path, 'spec', 'securityContext'],
      ...causes.levelViolated({ namespace, level, violations }),
    };
  }),
);
