// Finds the workloads whose service account loses permissions. Their program may not need them.
import type { PolicyRule } from '../../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { accountsOf, bindingsIn } from '../../../../manifests/application/links/binding-subjects.ts';
import { grouped } from '../../../../manifests/application/surroundings.ts';
import type { Workload } from '../../../../manifests/application/workload.ts';
import { itemsAt } from '../../../../manifests/project/release.ts';
import { compacted, uncovered } from '../../../../components/apiserver/authz/covers.ts';
import { isAltered, isEdited } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, lastingOwners, namesakeIn, type Snapshot, survivesIn } from '../../watch/snapshot.ts';
import { titlesOf } from '../../watch/words.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';

interface Grant {
  /** The binding and its role. */
  readonly objects: readonly KubeObject[];
  readonly scope: string;
  readonly rules: readonly PolicyRule[];
}

const EVERYWHERE = 'across the cluster';

export function lostRights({ before, after, successors, changes }: Observed): readonly Finding[] {
  const losses = [...successors].flatMap(([old, next]) => {
    const kept = grantsOf(next, after);
    // A role from elsewhere may grant anything.
    if (
      kept.some(({ rules, objects }) => rules.length === 0 && !objects.slice(1).some((role) => changes.has(idOf(role))))
    )
      return [];
    return grantsOf(old, before).flatMap(({ objects, scope, rules }) => {
      const owned = kept.flatMap((each) => (each.scope === EVERYWHERE || each.scope === scope ? each.rules : []));
      const rights = compacted(uncovered(owned, rules)).map(rightText);
      const cause = objects.find((each) => isAltered(changes.get(idOf(each))));
      return rights.length === 0
        ? []
        : [{ user: next.object, cause, lost: `${listed([...new Set(rights)], 4)} ${scope}` }];
    });
  });
  return [...grouped(losses, ({ lost }) => [lost])].map(([lost, same]): Finding => {
    const [users, cause] = [[...new Set(same.map(({ user }) => user))], same[0]?.cause];
    return {
      kind: 'may-fail',
      reason: 'permission-lost',
      object: users[0],
      others: users.slice(1).map(objectNameOf),
      subjects: users.map(objectNameOf),
      text: `The pods of ${titlesOf(users)} lose access to ${lost}. If their program needs that, it gets Forbidden.`,
      at: cause && { object: objectNameOf(cause), path: [] },
    };
  });
}

/** A token names the UID of its account. A hook gets a new one in each upgrade. */
export function revokedTokens({ before, after, successors, changes }: Observed): readonly Finding[] {
  return before.model.around.ofKind('ServiceAccount').flatMap((object): readonly Finding[] => {
    if (survivesIn(after, object) || namesakeIn(after, object) === undefined) return [];
    const [lasting, { name, namespace }] = [lastingOwners(before, after), object.metadata];
    const others = [...successors.keys()]
      .filter((each) => each.spec.serviceAccountName === name && each.object.metadata.namespace === namespace)
      .flatMap((each) =>
        lasting.has(idOf(each.object)) && grantsOf(each, before).length > 0 ? objectNameOf(each.object) : [],
      );
    const text = `${titleOf(object)} is deleted and created again. The running pods of ${titlesOf(others)} get Unauthorized until they have a new token.`;
    if (others.length === 0) return [];
    const change = changes.get(idOf(object));
    // If its manifest is the same, each earlier upgrade has done this too.
    const isQuestion = change !== undefined && isEdited(change);
    const advice = safe('Restart these pods afterwards');
    return [{ kind: 'may-fail', reason: 'permission-lost', object, others, text, advice, isQuestion }];
  });
}

function rightText({
  verbs,
  apiGroups: [group] = [],
  resources,
  nonResourceURLs,
  resourceNames = [],
}: PolicyRule): string {
  const resource = [...(resources ?? nonResourceURLs ?? []), group].filter(Boolean).join('.');
  return `${[resource, ...resourceNames].join(' ')} (${[...new Set(verbs)].join(', ')})`;
}

/** A pod without a token has none. Simplified: without the bindings of groups. */
function grantsOf({ object, spec }: Workload, { model: { around } }: Snapshot): readonly Grant[] {
  const own = object.metadata.namespace;
  const [account] = around.named({
    kind: 'ServiceAccount',
    namespace: own,
    name: spec.serviceAccountName || 'default',
  });
  const isMounted = (spec.automountServiceAccountToken ?? valueAt(account, ['automountServiceAccountToken'])) !== false;
  if (
    !isMounted &&
    !spec.volumes?.some(({ projected }) => projected?.sources?.some((each) => each.serviceAccountToken))
  )
    return [];
  return bindingsIn(around).flatMap((binding) => {
    if (account === undefined || !binding.subjects?.some((each) => accountsOf(binding, each, around).includes(account)))
      return [];
    const [{ namespace }, { kind, name }] = [binding.metadata, binding.roleRef];
    const roles = around.named({ kind, name, namespace: kind === 'Role' ? namespace : undefined });
    const scope =
      namespace === undefined ? EVERYWHERE : namespace === own ? 'in their namespace' : `in the namespace ${namespace}`;
    return { objects: [binding, ...roles], scope, rules: itemsAt(roles[0], ['rules']) as readonly PolicyRule[] };
  });
}
