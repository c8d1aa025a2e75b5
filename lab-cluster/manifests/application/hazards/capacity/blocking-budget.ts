// A PodDisruptionBudget that never allows an eviction stops every drain of a node.
import { podsOf } from '../../../../api/apps/deployment/rollout-bounds.ts';
import type { IntOrString } from '../../../../api/core/pod/spec/container.ts';
import type { PodDisruptionBudget } from '../../../../api/policy/pod-disruption-budget/kind.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { allowOneEviction } from '../../shared-repairs.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';
import { isSameObject, nameOf } from '../reading/neighbours.ts';
import { replicasOf } from '../reading/replicas.ts';

const causes = defineWording({
  blocksDrains: () => ({ state: 'blocks every drain of a node with its pods' }),
  noneUnavailable: ({ maxUnavailable }: { maxUnavailable: IntOrString }) => ({
    because: `maxUnavailable is ${maxUnavailable}, so no pod may be evicted`,
    repair: allowOneEviction('maxUnavailable'),
  }),
  allNeeded: (evidence: {
    minAvailable: IntOrString | undefined;
    sizes: readonly number[];
    only: KubeObject | undefined;
    pods: number;
  }) => {
    const { minAvailable, sizes, only, pods } = evidence;
    const { text, edits } = allowOneEviction('minAvailable');
    const have = sizes.length === 1 && only !== undefined ? `${nameOf(only)} has` : 'the selected workloads have';
    return {
      because: `minAvailable is ${minAvailable}${minAvailable === '100%' ? '' : ` and ${have} ${counted(pods, 'pod')}`}, so no pod may be evicted`,
      repair: { ...safe(`${text}, or run more replicas`), edits },
    };
  },
  secondBudget: ({ other, owner }: { other: PodDisruptionBudget; owner: KubeObject }) => ({
    because: `${nameOf(other)} also selects the pods of ${nameOf(owner)}, and a pod with two budgets cannot be evicted`,
    repair: safe('Keep one PodDisruptionBudget for these pods'),
  }),
});

export const blockingBudget = defineRule<Finding, PodDisruptionBudget>({
  kinds: ['PodDisruptionBudget'],
  *find(object, around) {
    const { minAvailable, maxUnavailable } = object.spec;
    const effect = {
      name: 'budget-allows-no-eviction',
      outcome: 'can-hang',
      object,
      ...causes.blocksDrains(),
    } as const;
    const owners = ownersOf(object, around);
    if (maxUnavailable !== undefined && podsOf(maxUnavailable, 1) === 0) {
      yield { ...effect, path: ['spec', 'maxUnavailable'], ...causes.noneUnavailable({ maxUnavailable }) };
      return;
    }
    // Of several versions of a workload, the largest counts.
    const sizes = [...grouped(owners, (owner) => [nameOf(owner)]).values()].map((versions) =>
      versions.reduce((most, one) => Math.max(most, replicasOf(one, around) ?? Number.POSITIVE_INFINITY), 0),
    );
    const pods = sizes.reduce((sum, size) => sum + size, 0);
    const needed = Math.ceil(podsOf(minAvailable, pods));
    if (minAvailable === '100%' || (pods > 0 && Number.isFinite(pods) && needed >= pods)) {
      const path = ['spec', 'minAvailable'];
      const [only] = owners;
      yield { ...effect, path, ...causes.allNeeded({ minAvailable, sizes, only, pods }) };
      return;
    }
    // Two budgets in files are often two ways to write one.
    for (const owner of around.scope === 'cluster' ? owners : []) {
      const other = around
        .index(budgetsByOwner)
        .get(nameOf(owner) + owner.metadata.namespace)
        ?.find((one) => !isSameObject(one, object));
      if (other === undefined) continue;
      yield { ...effect, path: ['spec', 'selector'], ...causes.secondBudget({ other, owner }) };
      return;
    }
  },
});

function ownersOf({ metadata, spec: { selector } }: PodDisruptionBudget, around: Surroundings): readonly KubeObject[] {
  return selector === undefined
    ? []
    : [...new Set(around.selected(metadata.namespace, selector).map(({ object }) => around.topOwner(object)))];
}

function budgetsByOwner(around: Surroundings): ReadonlyMap<string, readonly PodDisruptionBudget[]> {
  return grouped(around.ofKind<PodDisruptionBudget>('PodDisruptionBudget'), (budget) =>
    ownersOf(budget, around).map((owner) => nameOf(owner) + owner.metadata.namespace),
  );
}
