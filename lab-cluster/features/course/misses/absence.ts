// Words that the cluster has no object for a selection, with the objects that the learner may have meant.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { noneText, pathOf, type Selection, selected, selectionText } from '../selection.ts';
import type { Flaw } from './object-flaw.ts';

export function absenceOf(cluster: Cluster, selection: Selection): Flaw {
  const { kind, name, labels } = selection;
  const wanted = selectionText(selection);
  const find = (
    change: Partial<Selection>,
  ): readonly (KubeObject & { readonly spec?: { readonly replicas?: number } })[] =>
    selected(cluster, { ...selection, ...change }).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  if (name === '') {
    const owner =
      kind === 'Pod' && labels !== ''
        ? find({ plural: 'replicasets' }).find(({ spec }) => spec?.replicas !== 0)
        : undefined;
    const suspect = owner && pathOf({ ...selection, plural: 'replicasets' }, owner);
    return { text: noneText(selection), miss: { wanted, actual: 'none', ...(suspect && { suspect }) } };
  }
  const [unlabelled] = labels === '' ? [] : find({ labels: '' });
  if (unlabelled !== undefined) {
    const keys = new Set(labels.split(/[\s,=!()]+/));
    const own = Object.entries(unlabelled.metadata.labels ?? {}).flatMap(([key, value]) =>
      keys.has(key) ? [`${key}=${value}`] : [],
    );
    const text =
      own.length === 0
        ? `${kind} ${name} does not have ${labels}.`
        : `${kind} ${name} has ${own.join(',')}, not ${labels}.`;
    return {
      text,
      miss: { about: `the labels of ${kind} ${name}`, wanted: labels, actual: own.join(',') || 'not set' },
    };
  }
  const elsewhere = find({ namespace: '' })[0]?.metadata.namespace;
  if (elsewhere !== undefined) {
    const text = `There is no ${kind} ${name} in the namespace ${selection.namespace}, only in ${elsewhere}.`;
    return {
      text,
      miss: { about: `the namespace of ${kind} ${name}`, wanted: selection.namespace, actual: elsewhere },
    };
  }
  const near = nearestName(
    name,
    find({ name: '' }).map(({ metadata }) => metadata.name),
  );
  return {
    text: noneText(selection),
    miss: { wanted, actual: near === undefined ? 'none' : `none; the nearest name is ${near}` },
  };
}
