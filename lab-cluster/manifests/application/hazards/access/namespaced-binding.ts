// A RoleBinding grants a ClusterRole only within one namespace, so its rules for nodes and other cluster-wide objects
// have no effect.
import type { BindingParts } from '../../../../api/rbac/rules-and-subjects.ts';
import { findKind } from '../../../../api/registry.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import { type Role, VERBS_WITHIN_NAMESPACE } from './role-rules.ts';

const causes = defineWording({
  clusterScopedRules: ({
    name,
    useless,
  }: {
    name: string;
    useless: { resource: string; verbs: readonly string[] }[];
  }) => ({
    state: 'grants less than it seems to',
    because: `ClusterRole ${name} has rules for ${listed([...new Set(useless.map(({ resource }) => resource))])}, which are cluster-scoped, and a RoleBinding grants access only within its namespace`,
    repair: safe('Use a ClusterRoleBinding'),
  }),
});

export const namespacedBinding = defineRule<Finding, KubeObject & BindingParts>({
  kinds: ['RoleBinding'],
  *find(object, around) {
    const { kind, name } = object.roleRef;
    if (kind !== 'ClusterRole' || around.index(boundEverywhere).has(name)) return;
    const [role] = around.named<Role>({ kind, name });
    if (role === undefined || role.metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined) return;
    const rules = (role.rules ?? []).filter(({ verbs }) => !verbs.some((verb) => VERBS_WITHIN_NAMESPACE.test(verb)));
    const all = rules.flatMap(({ resources = [], verbs }) => resources.map((resource) => ({ resource, verbs })));
    const useless = all.filter(({ resource, verbs }) =>
      resource === 'namespaces'
        ? verbs.includes('list')
        : /^(?:nodes|persistentvolumes|storageclasses|ingressclasses|customresourcedefinitions|cluster\w+)$/.test(
            resource,
          ) && findKind(resource) !== undefined,
    );
    if (useless.length === 0) return;
    yield {
      name: 'role-cluster-resource',
      outcome: 'may-fail',
      object,
      path: ['roleRef'],
      ...causes.clusterScopedRules({ name, useless }),
    };
  },
});

function boundEverywhere(around: Surroundings): ReadonlySet<string> {
  return new Set(around.ofKind<KubeObject & BindingParts>('ClusterRoleBinding').map(({ roleRef }) => roleRef.name));
}
