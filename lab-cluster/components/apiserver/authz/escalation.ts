// Prevents privilege escalation: users can grant only permissions that they have themselves, unless they may `escalate`
// or `bind`. Models pkg/registry/rbac/{escalation_check,role,clusterrole,rolebinding,clusterrolebinding}/policybased
// and pkg/registry/rbac/validation ConfirmNoEscalation.
import { type BindingParts, type PolicyRule, RBAC_GROUP, type RoleRef } from '../../../api/rbac/rules-and-subjects.ts';
import { goList, goQuote } from '../../../api/shared/errors/field-errors.ts';
import { badRequest, forbiddenStatus, notFoundStatus, plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { AdmissionRequest } from '../admission/plugin.ts';
import { type Authorizers, MASTERS } from './authorize.ts';
import { compacted, ruleText, uncovered } from './covers.ts';

const EVERYTHING: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

type RoleObject = KubeObject & { readonly rules?: readonly PolicyRule[] | null; readonly aggregationRule?: unknown };
type BindingObject = KubeObject & BindingParts;

/** Returns an error if the user may not write this role or binding. Undefined for all other kinds. */
export function escalation(request: AdmissionRequest, authorizers: Authorizers): Status | undefined {
  const { kind, operation, user, object, oldObject } = request;
  if (kind.group !== RBAC_GROUP || kind.custom !== undefined || (operation !== 'CREATE' && operation !== 'UPDATE'))
    return undefined;
  if (user.groups.includes(MASTERS)) return undefined;
  if (oldObject !== undefined && changesOnlyOwnership(object, oldObject)) return undefined;
  return kind.plural.endsWith('bindings')
    ? bindingEscalation(request, authorizers)
    : roleEscalation(request, authorizers);
}

/** Whether only owners, finalizers and managed fields change. Controllers that clean up may change these. */
function changesOnlyOwnership(next: KubeObject, previous: KubeObject): boolean {
  const { ownerReferences: _owners, finalizers: _finalizers, managedFields: _managed, ...rest } = next.metadata;
  const {
    ownerReferences: _oldOwners,
    finalizers: _oldFinalizers,
    managedFields: _oldManaged,
    ...oldRest
  } = previous.metadata;
  return deepEqual({ ...next, metadata: rest }, { ...previous, metadata: oldRest });
}

function roleEscalation(request: AdmissionRequest, authorizers: Authorizers): Status | undefined {
  const { kind, object, oldObject } = request;
  if (
    isAllowed(
      request,
      authorizers,
      'escalate',
      kind.plural,
      oldObject === undefined ? '' : request.name,
      request.namespace,
    )
  )
    return undefined;
  const role: RoleObject = object;
  const why = missingPermissions(request, authorizers, role.rules ?? []);
  if (why !== undefined) return forbiddenStatus(kind, request.name, why);
  const aggregates =
    role.aggregationRule !== undefined || (oldObject as RoleObject | undefined)?.aggregationRule !== undefined;
  if (!aggregates || missingPermissions(request, authorizers, EVERYTHING) === undefined) return undefined;
  return forbiddenStatus(kind, request.name, 'must have cluster-admin privileges to use the aggregationRule');
}

function bindingEscalation(request: AdmissionRequest, authorizers: Authorizers): Status | undefined {
  const { kind, object, namespace } = request;
  // The rules of the object are checked later, so the reference may be incomplete.
  const {
    apiGroup = '',
    kind: roleKind = '',
    name = '',
  }: Partial<RoleRef> = (object as Partial<BindingObject>).roleRef ?? {};
  // Simplified: users who may bind every role pass with an unknown kind, too. Validation then lists the kinds that
  // exist.
  const plural = roleKind === 'ClusterRole' ? 'clusterroles' : 'roles';
  if (isAllowed(request, authorizers, 'bind', plural, name, namespace)) return undefined;
  if (roleKind !== 'ClusterRole' && roleKind !== 'Role')
    return plainFailure(`unsupported role reference kind: ${goQuote(roleKind)}`);
  if (name === '') return badRequest('Name parameter required.');
  const rules = authorizers.rbac.rulesOf({ apiGroup, kind: roleKind, name }, namespace ?? '');
  if (typeof rules === 'string') {
    const singular = roleKind.toLowerCase();
    const named = { group: RBAC_GROUP, kind: singular, plural: singular, resource: `${singular}.${RBAC_GROUP}` };
    return notFoundStatus(named, name);
  }
  const why = missingPermissions(request, authorizers, rules);
  return why === undefined ? undefined : forbiddenStatus(kind, request.name, why);
}

function isAllowed(
  { user }: AdmissionRequest,
  authorizers: Authorizers,
  verb: 'escalate' | 'bind',
  resource: string,
  name: string,
  namespace: string | undefined,
): boolean {
  const access = {
    user,
    verb,
    isResource: true,
    group: RBAC_GROUP,
    resource,
    subresource: '',
    namespace: namespace ?? '',
    name,
    path: '',
    fieldSelector: '',
  };
  return authorizers.authorize(access).decision === 'allow';
}

/** Returns a message that lists the permissions in `wanted` that the user lacks. */
function missingPermissions(
  { user, namespace }: AdmissionRequest,
  authorizers: Authorizers,
  wanted: readonly PolicyRule[],
): string | undefined {
  const { rules, problem } = authorizers.rbac.rulesFor(user, namespace ?? '');
  const missing = uncovered(rules, wanted);
  if (missing.length === 0) return undefined;
  const list = [...new Set(compacted(missing).map(ruleText))].sort().join('\n');
  const unresolved = problem === undefined ? '' : `; resolution errors: [${problem}]`;
  const subject = `user ${goQuote(user.name)} (groups=${goList(user.groups)})`;
  return `${subject} is attempting to grant RBAC permissions not currently held:\n${list}${unresolved}`;
}
