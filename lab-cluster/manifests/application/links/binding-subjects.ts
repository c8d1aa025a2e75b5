// Links a binding to its service accounts. An absent account is harmless, unless a similar one without any binding was
// meant.
import type { RoleBinding } from '../../../api/rbac/role-binding/kind.ts';
import type { Subject } from '../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { isUnreadable, namesAround } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, replacement, unknownLink, wholeLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';

const kind = 'ServiceAccount';
const MAX_CANDIDATES = 8;

const causes = defineWording({
  wrongSubject: (evidence: {
    right: string;
    name: string;
    subject: Subject;
    namespace: string | undefined;
    value: string | undefined;
    field: 'name' | 'kind' | 'namespace';
    path: Path;
  }) => {
    const { right, name, subject, namespace, value, field, path } = evidence;
    return {
      state: `grants nothing to ServiceAccount ${right}`,
      because: {
        kind: `${name} is a ServiceAccount, and the subject has the kind ${subject.kind}`,
        namespace: `the namespace ${namespace} has no ServiceAccount ${name}; the namespace ${value} has one`,
        name: `ServiceAccount ${name} does not exist; ${right} exists`,
      }[field],
      repair:
        value === undefined
          ? safe('Give the subject the kind ServiceAccount and its namespace, without apiGroup')
          : replacement({ path }, value, safe(`Set the ${field} of the subject to ${value}`)),
    };
  },
});

export const bindingSubjects = defineRule<Link, RoleBinding>({
  kinds: ['RoleBinding', 'ClusterRoleBinding'],
  *find(from, around) {
    for (const [index, subject] of (from.subjects ?? []).entries()) {
      const { name } = subject;
      const namespace = subject.namespace || from.metadata.namespace;
      const need = {
        from,
        path: ['subjects', index, 'name'],
        role: 'grants',
        wants: { kind, namespace, name },
      } as const;
      const accounts = accountsOf(from, subject, around);
      const meant = accounts.length > 0 ? undefined : meantAccount(from, subject, around);
      if (accounts.length > 0) yield wholeLink(need, accounts);
      else if (meant !== undefined) {
        const { namespace: space, name: right } = meant.metadata;
        const [field, value] =
          subject.kind !== kind
            ? (['kind', undefined] as const)
            : right === name
              ? (['namespace', space] as const)
              : (['name', right] as const);
        const path = ['subjects', index, field];
        const outcome = subject.kind === kind ? 'fails' : 'may-fail';
        yield brokenLink(need, {
          name: 'missing-subject',
          outcome,
          path,
          ...causes.wrongSubject({ right, name, subject, namespace, value, field, path }),
          other: meant,
        });
      } else if (subject.kind === kind)
        yield unknownLink(
          need,
          `ServiceAccount ${name} ${around.scope === 'files' ? 'is not in these files' : 'does not exist'}`,
        );
    }
  },
});

export function bindingsIn(around: Surroundings): readonly RoleBinding[] {
  return [...around.ofKind<RoleBinding>('RoleBinding'), ...around.ofKind<RoleBinding>('ClusterRoleBinding')];
}

export function accountsOf({ metadata }: RoleBinding, subject: Subject, around: Surroundings): readonly KubeObject[] {
  if (subject.kind === kind)
    return around.named({ kind, namespace: subject.namespace || metadata.namespace, name: subject.name });
  const [, namespace, name] = /^system:serviceaccount:([^:]+):(.+)$/.exec(subject.name) ?? [];
  return subject.kind === 'User' && name !== undefined ? around.named({ kind, namespace, name }) : [];
}

/** An account that nearly fits the subject, and that does not get the role from another binding. */
export function meantAccount(binding: RoleBinding, subject: Subject, around: Surroundings): KubeObject | undefined {
  const { name } = subject;
  const namespace = subject.namespace || binding.metadata.namespace;
  // Kubernetes itself binds roles to accounts that it creates only when needed.
  if (subject.kind === 'Group' || name === 'default' || binding.metadata.name.startsWith('system:')) return undefined;
  if (isUnreadable({ kind, name }, around)) return undefined;
  const near = subject.kind === kind ? namesAround(kind, namespace, around).flatMap((index) => index.near(name)) : [];
  const bound = around.index(boundAccounts);
  const lacksRole = (account: KubeObject): boolean => bound.get(account)?.has(binding.roleRef.name) !== true;
  const namesakes = around.named({ kind, name }).slice(0, MAX_CANDIDATES);
  return (
    namesakes.find((account) => (subject.kind === kind ? lacksRole(account) : !bound.has(account))) ??
    near.flatMap((each) => around.named({ kind, namespace, name: each.name })).find((account) => !bound.has(account))
  );
}

/** Account → the names of its roles. */
function boundAccounts(around: Surroundings): ReadonlyMap<KubeObject, ReadonlySet<string>> {
  const bound = new Map<KubeObject, Set<string>>();
  for (const binding of bindingsIn(around)) {
    for (const account of (binding.subjects ?? []).flatMap((subject) => accountsOf(binding, subject, around)))
      bound.set(account, (bound.get(account) ?? new Set<string>()).add(binding.roleRef.name));
  }
  return bound;
}
