// The API server stores a NetworkPolicy in any cluster, but only some network plugins enforce it.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';

/**
 * No stored object says what the plugin does. So observers add this annotation to their copy of the namespace
 * kube-system.
 */
const IGNORES_POLICIES = 'kubelab/ignores-network-policies';
const SYSTEM = { kind: 'Namespace', name: 'kube-system' };

const causes = defineWording({
  notEnforced: () => ({
    state: 'has no effect',
    because: 'the network plugin of the running cluster does not enforce NetworkPolicies',
    repair: safe('Use a plugin that does, such as Calico. With minikube, create the cluster with --cni=calico'),
  }),
});

export const ignoredPolicy = defineRule<Finding>({
  kinds: ['NetworkPolicy'],
  *find(object, around) {
    if (!arePoliciesIgnored(around)) return;
    yield { name: 'policy-not-enforced', outcome: 'may-fail', object, path: ['kind'], ...causes.notEnforced() };
  },
});

export function withIgnoredPolicies(objects: readonly KubeObject[]): readonly KubeObject[] {
  return objects.map((object) => {
    const { kind, metadata } = object;
    if (kind !== SYSTEM.kind || metadata.name !== SYSTEM.name) return object;
    return {
      ...object,
      metadata: { ...metadata, annotations: { ...metadata.annotations, [IGNORES_POLICIES]: 'true' } },
    };
  });
}

export function arePoliciesIgnored(around: Surroundings): boolean {
  return around.named(SYSTEM).some(({ metadata }) => metadata.annotations?.[IGNORES_POLICIES] === 'true');
}

/** Files keep their warnings about blocked calls, because they may be meant for another cluster. */
export function canPoliciesBlock(around: Surroundings): boolean {
  return around.scope === 'files' || !arePoliciesIgnored(around);
}
