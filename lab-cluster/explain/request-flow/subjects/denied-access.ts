// Asks the judge which binding and role have nearly allowed a denied request, and returns its answer as words and as
// data.
import type { ClusterRoleBinding } from '../../../api/rbac/cluster-role-binding/kind.ts';
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Access } from '../../../components/apiserver/authz/access.ts';
import { accessText, denialText } from '../../../components/apiserver/authz/permission.ts';
import {
  type AccessGap,
  type AccessObject,
  type AccessSubject,
  isRuleGap,
  type ShownRule,
} from '../../../pictures/architecture/subjects/access-record.ts';
import { wordsOf } from '../../judge/diagnosis.ts';
import { allows, type AnyRole, isBound, nearGrant } from '../../judge/facts/near-grant.ts';
import type { Account, grantCauses, Miss } from '../../judge/wording/forbidden.ts';

const GAPS: Readonly<Record<keyof typeof grantCauses, AccessGap>> = {
  roleMissing: 'role',
  bindingElsewhere: 'namespace',
  namedAsUser: 'subject',
  subjectElsewhere: 'subject',
  otherAccount: 'subject',
  wrongGroup: 'apiGroups',
  verbMissing: 'verbs',
  onlyNamedObjects: 'resourceNames',
  wrongResource: 'resources',
};

/** What the variants of `grantCauses` have as evidence. */
interface NearMiss extends Miss {
  readonly rule?: PolicyRule;
  readonly subject?: Account;
  /** The resource of the rule whose name is most like the requested one. */
  readonly near?: string;
}

export interface DeniedAccess {
  readonly subject: AccessSubject;
  /** The clause that says who may not do what. */
  readonly denial: string;
  /**
   * The judge's clause about the nearest miss. Undefined if nothing came near, or if it names another gap than the
   * subject.
   */
  readonly because: string | undefined;
}

/** `stored` lists the objects as they were at the time of the request. */
export function deniedAccess(
  stored: <T extends KubeObject>(plural: string) => readonly T[],
  access: Access,
  asked: 'request' | 'question',
): DeniedAccess {
  const { user } = access;
  const [, namespace = '', account = ''] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user.name) ?? [];
  const requester = { namespace, account, user };
  const caller =
    account === '' ? { kind: 'User', name: user.name } : { kind: 'ServiceAccount', name: account, namespace };
  const request = requestOf(access);
  const list = <T extends KubeObject>(plural: string, within?: string): readonly T[] =>
    stored<T>(plural).filter(({ metadata }) => within === undefined || metadata.namespace === within);
  const near = access.isResource ? nearGrant(request, requester, { list }) : undefined;
  const miss = near?.diagnosis.evidence as NearMiss | undefined;
  const own = [...list<ClusterRoleBinding>('rolebindings'), ...list<ClusterRoleBinding>('clusterrolebindings')].filter(
    (each) => !each.metadata.name.startsWith('system:') && isBound(each, requester),
  );
  const binding =
    miss?.binding ?? own.find(({ metadata }) => (metadata.namespace ?? request.namespace) === request.namespace);
  const wish = accessText(access);
  const base = {
    kind: 'access',
    key: `${user.name} ${wish}`,
    caller,
    wish,
    request,
    isQuestion: asked === 'question',
  } as const;
  if (binding === undefined)
    return { subject: { ...base, gap: 'binding' }, denial: denialText(access), because: undefined };
  const { roleRef, metadata } = binding;
  const roleNamespace = roleRef.kind === 'Role' ? metadata.namespace : undefined;
  const roles = list<AnyRole>(roleRef.kind === 'Role' ? 'roles' : 'clusterroles', roleNamespace);
  const role = roles.find((each) => each.metadata.name === roleRef.name);
  const rules = role?.rules ?? [];
  const nearest = rules.find((rule) => rule === miss?.rule || allows(rule, request));
  const farGap = role === undefined ? 'role' : 'rule';
  const nearGap = near === undefined ? farGap : GAPS[near.diagnosis.variant as keyof typeof GAPS];
  const gap = nearest && isRuleGap(nearGap) && !isOnlyGap(nearest, nearGap, request) ? 'rule' : nearGap;
  const grant = {
    binding: { kind: binding.kind, name: metadata.name, namespace: metadata.namespace },
    subject: gap === 'subject' ? otherSubject(miss, caller) : ownSubject(binding, caller, user.groups),
    role: { kind: roleRef.kind, name: roleRef.name, namespace: roleNamespace },
    rules: [...(nearest ? [nearest] : []), ...rules.filter((rule) => rule !== nearest)].map(shownRule),
    nearestRule: nearest && rules.indexOf(nearest),
  };
  // `pod` may be meant as `pods`, and `pods` as `pods/log`. But `pods` is no attempt at `nodes`.
  const isLookalike = miss?.near !== undefined && !request.resource.startsWith(miss.near);
  const because = gap === nearGap && !isLookalike ? wordsOf(near)?.because : undefined;
  return { subject: { ...base, gap, grant }, denial: denialText(access), because };
}

/** Whether the rule would allow the request, once that one field had the request's value. */
function isOnlyGap(rule: PolicyRule, field: keyof ShownRule, request: AccessSubject['request']): boolean {
  const { resourceNames = [], ...repaired } = { ...rule, [field]: field === 'resourceNames' ? [] : ['*'] };
  return allows(repaired, request) && (resourceNames.length === 0 || resourceNames.includes(request.name));
}

function requestOf({
  verb,
  group,
  resource,
  subresource,
  namespace,
  name,
  isResource,
  path,
}: Access): AccessSubject['request'] {
  const target = subresource === '' ? resource : `${resource}/${subresource}`;
  return { verb, apiGroup: group, resource: isResource ? target : path, name, namespace };
}

/** The caller, or the group through which the binding reaches it. */
function ownSubject(
  { subjects = [] }: ClusterRoleBinding,
  caller: AccessObject,
  groups: readonly string[],
): AccessObject {
  const isNamed = subjects.some(({ kind, name }) => kind === caller.kind && name === caller.name);
  const group = subjects.find(({ kind, name }) => kind === 'Group' && groups.includes(name));
  return isNamed || group === undefined ? caller : { kind: 'Group', name: group.name };
}

/** Another ServiceAccount, or a User with the name of the caller's account. */
function otherSubject(miss: NearMiss | undefined, caller: AccessObject): AccessObject {
  const other = miss?.subject;
  return other
    ? { kind: 'ServiceAccount', name: other.account, namespace: other.namespace }
    : { kind: 'User', name: caller.name };
}

function shownRule({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: PolicyRule): ShownRule {
  return { verbs, apiGroups, resources: [...resources, ...nonResourceURLs], resourceNames };
}
