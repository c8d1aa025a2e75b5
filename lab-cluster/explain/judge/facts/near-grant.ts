// Finds the role or binding that was meant to allow a rejected request, and says what it lacks.
import type { ClusterRoleBinding } from '../../../api/rbac/cluster-role-binding/kind.ts';
import type { PolicyRule, Subject } from '../../../api/rbac/rules-and-subjects.ts';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Advised, Diagnosed } from '../diagnosis.ts';
import type { Facts, RefusedRequest, WhySource } from '../question.ts';
import { citing } from '../request/reason.ts';
import { type Account, grantCauses, type Miss } from '../wording/forbidden.ts';

export interface AnyRole extends KubeObject {
  readonly rules?: readonly PolicyRule[] | null;
}

/** A binding may also name the user, or one of its groups. */
type Requester = Account & { readonly user?: UserInfo };
type Source = Pick<WhySource, 'list'>;
type Lack = Diagnosed<Advised>;

export function nearGrant(
  request: RefusedRequest,
  owner: Requester,
  source: Source,
): (Lack & Pick<Facts, 'cited'>) | undefined {
  const bindings = ['rolebindings', 'clusterrolebindings'].flatMap((plural) => source.list<ClusterRoleBinding>(plural));
  for (const binding of bindings.filter(({ metadata }) => !metadata.name.startsWith('system:'))) {
    const lack = lackOf({ binding, request }, owner, source);
    if (lack !== undefined) return { ...lack, ...citing(binding, ['roleRef'], ['subjects']) };
  }
  return undefined;
}

function lackOf(miss: Miss, owner: Requester, source: Source): Lack | undefined {
  const { binding, request } = miss;
  const { metadata, roleRef } = binding;
  const roles =
    roleRef.kind === 'Role' ? source.list<AnyRole>('roles', metadata.namespace) : source.list<AnyRole>('clusterroles');
  const role = roles.find((each) => each.metadata.name === roleRef.name);
  const rules = role?.rules ?? [];
  const isAllowed = rules.some((rule) => allows(rule, request));
  const isInScope = metadata.namespace === undefined || metadata.namespace === request.namespace;
  if (!isBound(binding, owner)) return isAllowed && isInScope ? subjectLack(miss, owner, source) : undefined;
  if (isAllowed) return isInScope ? undefined : grantCauses.bindingElsewhere(miss);
  // Out of its scope, no change of the role would allow the request.
  if (!isInScope) return undefined;
  return role === undefined
    ? grantCauses.roleMissing(miss)
    : rules.map((rule) => ruleLack({ ...miss, rule })).find(Boolean);
}

function accountsOf({ metadata, subjects = [] }: ClusterRoleBinding): readonly Account[] {
  const accounts = subjects.filter(({ kind }) => kind === 'ServiceAccount');
  return accounts.map(({ name, namespace = metadata.namespace ?? '' }) => ({ account: name, namespace }));
}

export function isBound(binding: ClusterRoleBinding, { user, account, namespace }: Requester): boolean {
  const isUser = ({ kind, name }: Subject): boolean | undefined =>
    kind === 'Group' ? name !== 'system:nodes' && user?.groups.includes(name) : kind === 'User' && name === user?.name;
  return (
    binding.subjects?.some(isUser) ||
    accountsOf(binding).some((each) => each.account === account && each.namespace === namespace)
  );
}

/** The binding would allow the request, but its subject is not quite the account. */
function subjectLack(miss: Miss, owner: Account, source: Source): Lack | undefined {
  const { account, namespace } = owner;
  if (namespace !== '' && miss.binding.subjects?.some(({ kind, name }) => kind === 'User' && name === account))
    return grantCauses.namedAsUser({ ...miss, owner });
  const accounts = accountsOf(miss.binding);
  // Each namespace has an account with the name default, so that one has no namesakes.
  const namesake = account === 'default' ? undefined : accounts.find((each) => each.account === account);
  if (namesake !== undefined) return grantCauses.subjectElsewhere({ ...miss, owner, subject: namesake });
  const subject = namespace === 'kube-system' ? undefined : accounts.find((each) => each.namespace === namespace);
  if (subject === undefined) return undefined;
  const exists = source.list('serviceaccounts', namespace).some(({ metadata }) => metadata.name === subject.account);
  // An account that exists has its own purpose, unless the pod has named none.
  return exists && account !== 'default' ? undefined : grantCauses.otherAccount({ ...miss, owner, subject, exists });
}

/** What differs in a rule that has all but one part of the request. */
function ruleLack(miss: Miss & { readonly rule: PolicyRule }): Lack | undefined {
  const { verb, resource, apiGroup } = miss.request;
  const { verbs, apiGroups = [], resources = [] } = miss.rule;
  if (!has(apiGroups, apiGroup)) return has(resources, resource) ? grantCauses.wrongGroup(miss) : undefined;
  if (has(resources, resource))
    return has(verbs, verb) ? grantCauses.onlyNamedObjects(miss) : grantCauses.verbMissing(miss);
  const near = resources.find((each) => resource.startsWith(`${each}/`)) ?? nearestName(resource, resources);
  return near !== undefined && has(verbs, verb) ? grantCauses.wrongResource({ ...miss, near }) : undefined;
}

export function allows(
  { verbs, apiGroups = [], resources = [], resourceNames = [] }: PolicyRule,
  { verb, apiGroup, resource }: RefusedRequest,
): boolean {
  return resourceNames.length === 0 && has(verbs, verb) && has(apiGroups, apiGroup) && has(resources, resource);
}

function has(list: readonly string[], wanted: string): boolean {
  return list.includes('*') || list.includes(wanted);
}
