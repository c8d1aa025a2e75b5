// Summarises roles, bindings and service accounts: who may do what, and where.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ServiceAccount } from '../../../api/core/service-account/kind.ts';
import type { RoleBinding } from '../../../api/rbac/role-binding/kind.ts';
import type { Subject } from '../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import type { AnyRole } from '../facts/near-grant.ts';
import { createListIndex } from '../list-index.ts';
import type { WhySource } from '../question.ts';
import { named, type Summary, titles, usedBy } from './summary.ts';
import { ownersOf } from './users.ts';

const MAX_RULES = 4;

const withRole = createListIndex<RoleBinding>(({ roleRef }) => `${roleRef.kind}/${roleRef.name}`);
const withAccount = createListIndex<Pod>(({ spec }) => spec.serviceAccountName ?? 'default');

export function roleSummary(role: AnyRole, source: WhySource): Summary {
  const bindings = bindingsOfRole(role, source);
  const rules = `has ${counted(role.rules?.length ?? 0, 'rule')}`;
  const facts = ruleFacts(role);
  if (bindings.length > 0)
    return { state: `${rules}, and is bound to ${subjectsOf(bindings)} by ${titles(bindings)}`, facts };
  const aggregates = role.kind === 'Role' ? [] : source.list('clusterroles').filter((other) => includes(other, role));
  if (aggregates.length > 0) return { state: `${rules}, and is part of ${titles(aggregates)}`, facts };
  return { state: `${rules}, but grants nothing, because no binding names it`, facts };
}

export function bindingsOfRole({ kind, metadata }: KubeObject, source: WhySource): readonly RoleBinding[] {
  const lists = [
    source.list<RoleBinding>('rolebindings', metadata.namespace),
    source.list<RoleBinding>('clusterrolebindings'),
  ];
  return lists.flatMap((list) => withRole(list, `${kind}/${metadata.name}`));
}

export function bindingSummary(binding: RoleBinding, source: WhySource): Summary {
  const { kind, name } = binding.roleRef;
  const { namespace } = binding.metadata;
  const role = roleOf(binding, source);
  const scope = namespace === undefined ? 'in the whole cluster' : `only in the namespace ${namespace}`;
  return {
    state: `gives ${kind} ${name} to ${subjectsOf([binding])}, ${scope}`,
    facts: role === undefined ? [] : ruleFacts(role),
  };
}

export function accountSummary(account: ServiceAccount, source: WhySource): Summary {
  const { name, namespace } = account.metadata;
  const links = source.application().linksOf(account);
  const bindings = links.flatMap(({ role, state, targets }) =>
    role === 'grants' && state === 'whole' ? (targets as readonly RoleBinding[]) : [],
  );
  const granting = bindings.filter((binding) => roleOf(binding, source) !== undefined);
  const empty = bindings.filter((binding) => !granting.includes(binding));
  const roles = [...new Set(granting.map((binding) => grantedRole(binding, account)))];
  const users = ownersOf(withAccount(source.list('pods', namespace), name), source);
  return {
    state: `has ${listed(roles, 3) || 'no role of its own'}, and ${usedBy(users, 'pod')}`,
    facts: [
      ...empty.map(
        (binding) => `${titles([binding])} gives it nothing, because there is no ${grantedRole(binding, account)}`,
      ),
      account.automountServiceAccountToken === false &&
        'Its pods get no token, unless they set automountServiceAccountToken',
      Boolean(account.imagePullSecrets?.length) &&
        'Only new pods without pull secrets of their own get its imagePullSecrets',
    ],
  };
}

function roleOf(
  { roleRef: { kind, name }, metadata: { namespace } }: RoleBinding,
  source: WhySource,
): AnyRole | undefined {
  return source.application().around.named<AnyRole>({ kind, name, namespace })[0];
}

function grantedRole({ roleRef, metadata: { namespace } }: RoleBinding, account: ServiceAccount): string {
  const isElsewhere = namespace !== undefined && namespace !== account.metadata.namespace;
  return `${roleRef.kind} ${roleRef.name}${isElsewhere ? ` in the namespace ${namespace}` : ''}`;
}

function subjectsOf(bindings: readonly RoleBinding[]): string {
  const titleOf = ({ kind, namespace, name }: Subject): string => `${kind} ${namespace ? `${namespace}/` : ''}${name}`;
  return listed([...new Set(bindings.flatMap(({ subjects = [] }) => subjects.map(titleOf)))], 3) || 'no subject';
}

function ruleFacts({ rules }: AnyRole): readonly string[] {
  const all = (rules ?? []).map(
    ({ verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] }) => {
      const targets = resources.includes('*') ? 'all resources' : listed([...resources, ...nonResourceURLs]);
      const isPlain = apiGroups.includes('*') || (apiGroups.join('') === '' && !resources.includes('*'));
      const groupNames = apiGroups.map((group) => group || '""');
      const groups = isPlain ? '' : ` in ${named('API group', groupNames)}`;
      const names = resourceNames.length === 0 ? '' : `, only with ${named('name', resourceNames)}`;
      return `It allows ${verbs.includes('*') ? 'all verbs' : listed(verbs, 8)} on ${targets}${groups}${names}`;
    },
  );
  return all.length > MAX_RULES
    ? [...all.slice(0, MAX_RULES), `The role has ${counted(all.length - MAX_RULES, 'more rule')}`]
    : all;
}

function includes(aggregate: KubeObject, { metadata }: KubeObject): boolean {
  const selectors = (valueAt(aggregate, ['aggregationRule', 'clusterRoleSelectors']) ?? []) as readonly LabelSelector[];
  return selectors.some((selector) => matchesSelector(selector, metadata.labels));
}
