// Returns a sentence if clients without credentials have more rights than in a new cluster, otherwise null. No key keeps such clients out.
import type { ClusterRole } from '../../api/rbac/cluster-role/kind.ts';
import type { RoleBinding } from '../../api/rbac/role-binding/kind.ts';
import { oneLine } from '../../cluster/time/session-format.ts';
import { defineMethod } from './method.ts';

const ANONYMOUS: ReadonlySet<string> = new Set(['system:anonymous', 'system:unauthenticated']);
const MAX_NAMES = 3;

export const anonymousAccess = defineMethod({
  name: 'anonymousAccess',
  params: {},
  run({ cluster }) {
    // The role of every new cluster allows only paths such as /version.
    const reachesObjects = ({ roleRef }: RoleBinding): boolean => {
      const role =
        roleRef?.kind === 'ClusterRole' ? (cluster.objectAt(`clusterroles/${roleRef.name}`) as ClusterRole | undefined) : undefined;
      return role === undefined || (role.rules ?? []).some(({ resources }) => (resources?.length ?? 0) > 0);
    };
    const names = ['clusterrolebindings', 'rolebindings']
      .flatMap((plural) => cluster.parts.store.listAt<RoleBinding>(plural))
      .filter((binding) => binding.subjects?.some(({ name }) => ANONYMOUS.has(name)) === true && reachesObjects(binding))
      .map(({ kind, metadata }) => oneLine(`${kind} ${metadata.namespace === undefined ? '' : `${metadata.namespace}/`}${metadata.name}`));
    if (names.length === 0) return null;
    const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
    return `every user of this computer has rights in the cluster without credentials, through ${names.slice(0, MAX_NAMES).join(', ')}${more}`;
  },
});
