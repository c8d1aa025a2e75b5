// Returns a sentence if clients without credentials have more rights than in a new cluster, otherwise null. No key
// keeps such clients out.
import type { Pod } from '../../api/core/pod/types.ts';
import { CLUSTER_INFO, EXAMPLE_TOKEN, tokenField } from '../../api/core/secret/bootstrap-token.ts';
import type { ClusterRole } from '../../api/rbac/cluster-role/kind.ts';
import type { RoleBinding } from '../../api/rbac/role-binding/kind.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { oneLine } from '../../cluster/time/session-format.ts';
import { defineMethod } from './method.ts';

const ANONYMOUS: ReadonlySet<string> = new Set(['system:anonymous', 'system:unauthenticated']);
const MAX_NAMES = 3;
const TOKEN_FILE = 'the API server accepts the tokens of its --token-auth-file from every user of this computer';

export const anonymousAccess = defineMethod({
  name: 'anonymousAccess',
  params: {},
  run({ cluster }) {
    // The role of every new cluster allows only paths such as /version.
    const reachesObjects = ({ roleRef }: RoleBinding): boolean => {
      const role =
        roleRef?.kind === 'ClusterRole'
          ? (cluster.objectAt(`clusterroles/${roleRef.name}`) as ClusterRole | undefined)
          : undefined;
      return role === undefined || (role.rules ?? []).some(({ resources }) => (resources?.length ?? 0) > 0);
    };
    const names = ['clusterrolebindings', 'rolebindings']
      .flatMap((plural) => cluster.parts.store.listAt<RoleBinding>(plural))
      .filter(
        (binding) => binding.subjects?.some(({ name }) => ANONYMOUS.has(name)) === true && reachesObjects(binding),
      )
      .filter((binding) => !opensOnlyClusterInfo(cluster, binding))
      .map(({ kind, metadata }) =>
        oneLine(`${kind} ${metadata.namespace === undefined ? '' : `${metadata.namespace}/`}${metadata.name}`),
      );
    if (hasExampleToken(cluster)) names.push(`the example token ${EXAMPLE_TOKEN.slice(0, 6)} of kubeadm`);
    if (names.length === 0) return hasTokenFile(cluster) ? TOKEN_FILE : null;
    const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
    return `every user of this computer has rights in the cluster without credentials, through ${names.slice(0, MAX_NAMES).join(', ')}${more}`;
  },
});

/** Every cluster of kubeadm has such a binding. The ConfigMap holds no secret. */
function opensOnlyClusterInfo(cluster: Cluster, { metadata, roleRef }: RoleBinding): boolean {
  if (metadata.namespace !== 'kube-public' || roleRef?.kind !== 'Role') return false;
  const role = cluster.objectAt(`roles/kube-public/${roleRef.name}`) as Pick<ClusterRole, 'rules'> | undefined;
  const only = (names: readonly string[] | undefined, name: string): boolean =>
    names?.length === 1 && names[0] === name;
  return (
    role?.rules?.every(
      (rule) => only(rule.verbs, 'get') && only(rule.resources, 'configmaps') && only(rule.resourceNames, CLUSTER_INFO),
    ) === true
  );
}

function hasExampleToken(cluster: Cluster): boolean {
  const [id, proof] = EXAMPLE_TOKEN.split('.');
  const secret = cluster.objectAt(`secrets/kube-system/bootstrap-token-${id}`) as
    | Parameters<typeof tokenField>[0]
    | undefined;
  return secret !== undefined && tokenField(secret, 'token-secret') === proof;
}

function hasTokenFile({ parts: { store } }: Cluster): boolean {
  return store
    .listAt<Pod>('pods')
    .filter(
      ({ metadata }) => metadata.namespace === 'kube-system' && metadata.labels?.['component'] === 'kube-apiserver',
    )
    .flatMap(({ spec }) => spec.containers.flatMap(({ command = [], args = [] }) => [...command, ...args]))
    .some((word) => /^--token[-_]auth[-_]file/.test(word));
}
