// Links a binding to its role.
import type { RoleBinding } from '../../../api/rbac/role-binding/kind.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { isUnreadable } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, namedLink, replacement, unknownLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';

const BUILT_IN = /^(?:admin|edit|view|cluster-admin|system:.*|extension-apiserver-authentication-reader)$/;

const causes = defineWording({
  grantsNothing: () => ({ state: 'grants nothing' }),
  roleMissing: ({ kind }: { kind: string }) => ({
    advice: safe(`Create the ${kind}, or delete the binding and apply it with the right name`),
  }),
  otherKind: (evidence: {
    kind: string;
    name: string;
    other: 'ClusterRole' | 'Role';
    from: RoleBinding;
    path: readonly string[];
  }) => {
    const { kind, name, other, from, path } = evidence;
    return {
      because: `there is no ${kind} ${name}; a ${other} has this name`,
      repair:
        from.kind === 'RoleBinding'
          ? replacement({ path }, other, safe(`Set roleRef.kind to ${other}`))
          : safe('Use a RoleBinding, or make the Role a ClusterRole'),
    };
  },
});

const EFFECT = { name: 'missing-role', outcome: 'fails', ...causes.grantsNothing() } as const;

export const bindingRole = defineRule<Link, RoleBinding>({
  kinds: ['RoleBinding', 'ClusterRoleBinding'],
  find(from, around) {
    const { kind, name } = from.roleRef;
    const { namespace } = from.metadata;
    const wants = { kind, namespace: kind === 'Role' ? namespace : undefined, name };
    const need = { from, path: ['roleRef', 'name'], role: 'grants', wants } as const;
    const link = namedLink(need, { ...EFFECT, ...causes.roleMissing({ kind }) }, around);
    if (link.targets.length > 0) return [link];
    if (
      around.scope === 'files' &&
      BUILT_IN.test(name) &&
      (kind === 'ClusterRole' || name.startsWith('extension-') || name.startsWith('system:'))
    )
      return [unknownLink(need, `${kind} ${name} is built into Kubernetes`)];
    const other = kind === 'Role' ? 'ClusterRole' : 'Role';
    const isOtherKind = around.named({ kind: other, namespace, name }).length > 0;
    if (!isOtherKind || isUnreadable(wants, around)) return [link];
    const path = ['roleRef', 'kind'];
    return [brokenLink(need, { ...EFFECT, path, ...causes.otherKind({ kind, name, other, from, path }) })];
  },
});
