// Why is a program in a pod forbidden to do something? No role of its ServiceAccount allows it.
import { controllerIn } from '../../../api/networking/ingress/controllers.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ClusterRoleBinding } from '../../../api/rbac/cluster-role-binding/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { defineQuestion, type Finding, type RefusedRequest, type WhySource } from '../question.ts';
import { type Account, accessCauses } from '../wording/forbidden.ts';
import { allows, type AnyRole, nearGrant } from './near-grant.ts';

export const forbidden = defineQuestion({
  kinds: ['Pod', 'ServiceAccount'],
  cause: 'access-denied',
  answer(object, source) {
    const found = refusalOf(object, source);
    return found && { ...found, symptom: { kind: 'forbidden' } };
  },
});

/**
 * The newest request of a pod or ServiceAccount that the API server rejected with 403. With `verb`, it must be of that
 * kind.
 */
export function refusalOf(object: KubeObject, source: WhySource, verb?: string): Finding | undefined {
  const { namespace = '', name } = object.metadata;
  const account = object.kind === 'Pod' ? ((object as Pod).spec.serviceAccountName ?? 'default') : name;
  const request = source.refusal(
    `system:serviceaccount:${namespace}:${account}`,
    object.kind === 'Pod' ? name : undefined,
  );
  if (request === undefined || (verb ?? request.verb) !== request.verb) return undefined;
  // The simulated ingress controllers read the same kinds as their real releases. Other proxies watch EndpointSlices in
  // every version, while older real ones need only Endpoints.
  const isFaithful = ({ spec }: Pod): boolean =>
    (spec.serviceAccountName ?? 'default') === account && controllerIn(spec.containers) !== undefined;
  const cause =
    request.resource === 'endpointslices' && !source.list<Pod>('pods', namespace).some(isFaithful)
      ? 'not-simulated'
      : 'access-denied';
  return { ...deniedTo({ namespace, account }, request, source), cause };
}

/** Explains a rejected request with the role that comes closest to allowing it. */
export function deniedTo(owner: Account, request: RefusedRequest, source: WhySource): Finding {
  const near = nearGrant(request, owner, source);
  const role = near === undefined ? smallestRole(request, source) : undefined;
  return { ...accessCauses.denied({ request, owner, near, role }), cause: 'access-denied', cited: near?.cited };
}

/** Counts the permissions of a role. A `*` stands for many. */
function sizeOf({ rules }: AnyRole): number {
  const count = (words: readonly string[] = []): number => (words.includes('*') ? 1000 : words.length);
  return (rules ?? []).reduce((sum, rule) => sum + count(rule.verbs) * count(rule.resources), 0);
}

/**
 * The role with the fewest permissions that allows the request. Roles of the cluster's own components are not meant for
 * users.
 */
function smallestRole(request: RefusedRequest, source: WhySource): AnyRole | undefined {
  const own = request.namespace === '' ? [] : source.list<AnyRole>('roles', request.namespace);
  const bindings = source.list<ClusterRoleBinding>('clusterrolebindings');
  const ofSystem = bindings.filter(({ subjects }) => subjects?.some(({ namespace }) => namespace === 'kube-system'));
  const internal = new Set(ofSystem.map(({ roleRef }) => roleRef.name));
  const shared = source
    .list<AnyRole>('clusterroles')
    .filter(({ metadata: { name } }) => !name.startsWith('system:') && !internal.has(name));
  const candidates = [...own, ...shared].filter(({ rules }) => rules?.some((rule) => allows(rule, request)) === true);
  // Advice must not make an account an administrator because of one request.
  const narrow = candidates.filter(({ rules }) => !rules?.some(({ resources }) => resources?.includes('*')));
  return narrow.sort((left, right) => sizeOf(left) - sizeOf(right))[0];
}
