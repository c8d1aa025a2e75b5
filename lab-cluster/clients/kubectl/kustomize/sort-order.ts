// The order of the output: by default the kinds that others need come first, and webhooks last.
import { fail } from './failure.ts';
import { spotOf } from './reading/decode.ts';
import type { SortOptions } from './reading/kustomization-types.ts';
import { idOf, type Resource } from './resources.ts';

const USUAL = {
  orderFirst:
    `Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole RoleBinding
ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet
CronJob PodDisruptionBudget`.split(/\s/),
  orderLast: ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'],
};

export function sorted(all: readonly Resource[], options: SortOptions | undefined): readonly Resource[] {
  if (options?.order === 'fifo' && options.legacySortOptions !== undefined)
    fail(
      "the field 'sortOptions.legacySortOptions' is set but the selected sort order is 'fifo', not 'legacy'",
      spotOf(options),
    );
  if (options?.order === 'fifo') return all;
  if (options !== undefined && options.order !== 'legacy')
    fail("the field 'sortOptions.order' must be one of [fifo, legacy]", spotOf(options, 'order'));
  const { orderFirst = [], orderLast = [] } = options?.legacySortOptions ?? USUAL;
  const ranks = new Map([
    ...orderFirst.map((kind, index) => [kind, index - orderFirst.length] as const),
    ...orderLast.map((kind, index) => [kind, index + 1] as const),
  ]);
  const keyed = all.map((resource) => {
    const { group, version, kind, namespace, name } = idOf(resource);
    const type = `${group || (kind === 'Namespace' ? '' : '~G')}_${version || '~V'}_${kind}`;
    return { resource, rank: ranks.get(kind) ?? 0, key: `${type}\0${namespace || '~X'}|${name}` };
  });
  return keyed
    .sort((left, right) => left.rank - right.rank || (left.key < right.key ? -1 : 1))
    .map(({ resource }) => resource);
}
