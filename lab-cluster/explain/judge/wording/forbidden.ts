// The sentences and repairs for the causes that forbidden.ts and near-grant.ts find.
import type { ClusterRoleBinding } from '../../../api/rbac/cluster-role-binding/kind.ts';
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { type Advised, defineCauses, type Diagnosed, wordsOf } from '../diagnosis.ts';
import type { RefusedRequest } from '../question.ts';
import { inNamespace } from '../words.ts';

/** A binding of either kind, and the request that it does not allow. */
export interface Miss {
  readonly binding: ClusterRoleBinding;
  readonly request: RefusedRequest;
}

export interface Account {
  readonly namespace: string;
  readonly account: string;
}

const bindingOf = ({ kind, metadata }: ClusterRoleBinding): string => `${kind} ${metadata.name}`;
const roleOf = ({ roleRef }: ClusterRoleBinding): string => `${roleRef.kind} ${roleRef.name}`;

export const grantCauses = defineCauses({
  roleMissing: ({ binding }: Miss) => ({
    because: `${bindingOf(binding)} names ${roleOf(binding)}, which does not exist`,
    next: safe('Create the role, or bind another one'),
  }),
  bindingElsewhere: ({ binding, request: { namespace } }: Miss) => ({
    because: `${bindingOf(binding)} grants this only in the namespace ${binding.metadata.namespace}`,
    next: safe(
      namespace === ''
        ? 'Use a ClusterRole with a ClusterRoleBinding'
        : `If the program should work in the namespace ${namespace}, grant it there too`,
    ),
  }),
  namedAsUser: ({ binding, owner: { account, namespace } }: Miss & { owner: Account }) => ({
    because: `${bindingOf(binding)} grants this to a User called ${account}, which is not the ServiceAccount`,
    next: safe(`Add a subject with kind: ServiceAccount, name: ${account} and namespace: ${namespace}`),
  }),
  subjectElsewhere: ({ binding, owner, subject }: Miss & { owner: Account; subject: Account }) => ({
    because: `${bindingOf(binding)} names it in the namespace ${subject.namespace}`,
    next: safe(`Set the namespace of the subject to ${owner.namespace}`),
  }),
  otherAccount({
    binding,
    owner: { account },
    subject,
    exists,
  }: Miss & { owner: Account; subject: Account; exists: boolean }) {
    const use = `${exists ? 'Set' : 'Create it, and set'} serviceAccountName: ${subject.account} in the pod`;
    return {
      because: `${bindingOf(binding)} grants this to ServiceAccount ${subject.account}${exists ? '' : ', which does not exist'}`,
      next: safe(
        account === 'default' ? use : `If the binding is meant for ${account}, correct the name of its subject`,
      ),
    };
  },
  wrongGroup: ({ binding, request: { verb, resource, apiGroup }, rule }: Miss & { rule: PolicyRule }) => ({
    because: `${roleOf(binding)} has apiGroups ${JSON.stringify(rule.apiGroups ?? [])}, and ${resource} are in "${apiGroup}"`,
    // One more group in a rule for all resources would grant far more than the request needs.
    next: rule.resources?.includes('*')
      ? safe(`Add a rule with apiGroups: ["${apiGroup}"], resources: [${resource}] and verbs: [${verb}]`)
      : safe(`Add "${apiGroup}" to apiGroups of ${roleOf(binding)}`),
  }),
  verbMissing: ({ binding, request: { verb } }: Miss) => ({
    because: `${roleOf(binding)} lacks the verb ${verb}`,
    next: safe(`Add ${verb} to verbs of ${roleOf(binding)}`),
  }),
  onlyNamedObjects: ({ binding }: Miss) => ({
    because: `${roleOf(binding)} allows this only for the objects in resourceNames`,
    next: safe(`Extend or remove resourceNames of ${roleOf(binding)}`),
  }),
  wrongResource: ({ binding, request: { resource }, near }: Miss & { near: string }) => ({
    because: `${roleOf(binding)} has ${near}, and not ${resource}`,
    next: safe(`Add ${resource} to resources of ${roleOf(binding)}`),
  }),
});

interface Refusal {
  readonly request: RefusedRequest;
  readonly owner: Account;
  /** What a binding that was meant for this request lacks. */
  readonly near: Diagnosed<Advised> | undefined;
  /** A role that would allow it. */
  readonly role: KubeObject | undefined;
}

export const accessCauses = defineCauses({
  denied({ request: { verb, resource, apiGroup, namespace }, owner, near, role }: Refusal) {
    const state = 'lacks a permission';
    const resources = apiGroup === '' ? resource : `${resource}.${apiGroup}`;
    const [where, scope, flag] =
      namespace === ''
        ? ['the whole cluster', 'clusterrole', '']
        : [`the namespace ${namespace}`, 'role', inNamespace({ namespace })];
    const because = `ServiceAccount ${owner.account} may not ${verb} ${resources} in ${where}`;
    if (near !== undefined)
      return { state, because: `${because} (403); ${wordsOf(near).because}`, next: wordsOf(near).next };
    const create = `kubectl create ${scope} NAME --verb=${verb} --resource=${resources}${flag}`;
    if (role === undefined) return { state, because, next: safe(`Create a role: ${create}, then bind it`) };
    const { name } = role.metadata;
    const parties = `--${role.kind.toLowerCase()}=${name} --serviceaccount=${owner.namespace}:${owner.account}`;
    const bind = `kubectl create ${scope}binding ${owner.account}-${name} ${parties}${flag}`;
    return { state, because, steps: [`The ${role.kind} ${name} would allow it`], next: inCluster('', bind) };
  },
});
