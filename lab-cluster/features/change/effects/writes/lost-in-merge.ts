// Finds what the new manifest has and the updated object lacks, although the tool reports success.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import { itemsAt } from '../../../../manifests/project/release.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { namesakeIn } from '../../watch/snapshot.ts';
import { fieldsText, toolOf } from '../../watch/words.ts';
import { harmful, safe } from '../../../../base/text/repair-harm.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';

const CLUSTER_IP = ['spec', 'clusterIP'];

export function lostInMerge({ changes, previous, next }: Observed): readonly Finding[] {
  return [...changes.values()].flatMap(({ after: stored, step }): readonly Finding[] => {
    if (stored === undefined || (step?.type !== 'updated' && step?.type !== 'unchanged')) return [];
    const [old, object] = [previous, next].map((side) => namesakeIn(side, stored));
    if (old === undefined || object === undefined) return [];
    // The server keeps a cluster IP that the manifest no longer names, and also `None`.
    if (
      object.kind === 'Service' &&
      [old, stored].every((each) => valueAt(each, CLUSTER_IP) === 'None') &&
      !valueAt(object, CLUSTER_IP)
    ) {
      const text = `${titleOf(object)} stays headless, because spec.clusterIP cannot change once the object exists.`;
      return [
        {
          kind: 'may-fail',
          reason: 'immutable-field',
          object,
          fields: [CLUSTER_IP],
          text,
          advice: harmful('downtime', 'Delete the Service first'),
        },
      ];
    }
    const [wanted, got] = [itemsOf(object), itemsOf(stored)];
    const isRepeated = ({ key }: Item): boolean =>
      [itemsOf(old), wanted].some((items) => items.filter((each) => each.key === key).length > 1);
    const lost = wanted.filter(
      (item) => !got.some(({ key, protocol }) => key === item.key && protocol === item.protocol) && isRepeated(item),
    );
    if (lost.length === 0 || workloadOf(object)?.containers.length !== workloadOf(stored)?.containers.length) return [];
    const fields = lost.map(({ path }) => path);
    const text = `${titleOf(object)} lacks ${fieldsText(object, fields)} after the update: ${toolOf(step)} cannot merge items with the same name or port number.`;
    return [
      {
        kind: 'may-fail',
        reason: 'lost-in-merge',
        object,
        fields,
        text,
        advice: safe('Make this change once with kubectl replace'),
      },
    ];
  });
}

interface Item {
  /** By this, a strategic merge patch finds the item. */
  readonly key: string;
  readonly protocol: unknown;
  readonly path: Path;
}

function itemsOf(object: KubeObject): readonly Item[] {
  const list = (path: Path, field: string, owner = ''): readonly Item[] =>
    itemsAt(object, path).map((item, index) => ({
      key: `${owner} ${String(valueAt(item, [field]))}`,
      protocol: valueAt(item, ['protocol']),
      path: [...path, index],
    }));
  if (object.kind === 'Service') return list(['spec', 'ports'], 'port');
  return (workloadOf(object)?.containers ?? []).flatMap(({ container: { name }, path }) => [
    ...list([...path, 'env'], 'name', name),
    ...list([...path, 'ports'], 'containerPort', name),
  ]);
}
