// Finds the workloads whose service account loses permissions. Their program may not need them.
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { accountsOf, bindingsIn } from '../../../clients/application/links/binding-subjects.ts';
import { grouped } from '../../../clients/application/surroundings.ts';
import type { Workload } from '../../../clients/application/workload.ts';
import { itemsAt } from '../../../clients/project/release.ts';
import { compacted, uncovered } from '../../../components/apiserver/authz/covers.ts';
import { objectNameOf } from '../../try/trial.ts';
import { isAltered } from '../watch/object-changes.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf, type Snapshot } from '../watch/snapshot.ts';
import { titlesOf } from '../watch/words.ts';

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
    if (kept.some(({ rules, objects }) => rules.length === 0 && !objects.slice(1).some((role) => changes.has(idOf(role))))) return [];
    return grantsOf(old, before).flatMap(({ objects, scope, rules }) => {
      const owned = kept.flatMap((each) => (each.scope === EVERYWHERE || each.scope === scope ? each.rules : []));
      const rights = compacted(uncovered(owned, rules)).map(rightText);
      const cause = objects.find((each) => isAltered(changes.get(idOf(each))));
      return rights.length === 0 ? [] : [{ user: next.object, cause, lost: `${listed([...new Set(rights)], 4)} ${scope}` }];
    });
  });
  return [...grouped(losses, ({ lost }) => [lost])].map(([lost, same]): Finding => {
    const [users, cause] = [[...new Set(same.map(({ user }) => user))], same[0]?.cause];
    return {
      kind: 'may-fail',
      reason: 'permission-lost',
      object: users[0],
      others: users.slice(1).map(objectNameOf),
      text: `The pods of ${titlesOf(users)} lose access to ${lost}. If their program needs that, it gets Forbidden.`,
      at: cause && { object: objectNameOf(cause), path: [] },
    };
  });
}

function rightText({ verbs, apiGroups: [group] = [], resources, nonResourceURLs, resourceNames = [] }: PolicyRule): string {
  const resource = [...(resources ?? nonResourceURLs ?? []), group].filter(Boolean).join('.');
  return `${[resource, ...resourceNames].join(' ')} (${[...new Set(verbs)].join(', ')})`;
}

/** Simplified: without the bindings of groups. */
function grantsOf({ object, spec }: Workload, { model: { around } }: Snapshot): readonly Grant[] {
  const own = object.metadata.namespace;
  const [account] = around.named({ kind: 'ServiceAccount', namespace: own, name: spec.serviceAccountName || 'default' });
  return bindingsIn(around).flatMap((binding) => {
    if (account === undefined || !binding.subjects?.some((each) => accountsOf(binding, each, around).includes(account))) return [];
    const [{ namespace }, { kind, name }] = [binding.metadata, binding.roleRef];
    const roles = around.named({ kind, name, namespace: kind === 'Role' ? namespace : undefined });
    const scope = namespace === undefined ? EVERYWHERE : namespace === own ? 'in their namespace' : `in the namespace ${namespace}`;
    return { objects: [binding, ...roles], scope, rules: itemsAt(roles[0], ['rules']) as readonly PolicyRule[] };
  });
}
