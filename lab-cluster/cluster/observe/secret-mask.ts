// Removes the values of Secrets from what a box quotes about a pod.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { podRecords } from '../../components/node/pod-records.ts';
import type { ClusterParts } from '../cluster-types.ts';
import { withoutValuesOf } from '../view/why/hidden-secrets.ts';

export function secretMask(
  { store, kernel }: ClusterParts,
  pod: KubeObject | undefined,
  timeUs: number | undefined,
): (text: string) => string {
  const { uid = '', namespace } = pod?.metadata ?? {};
  // A container can still hold the old value of a Secret.
  const read = podRecords(kernel, uid).flatMap((record) => ('sources' in record ? (record.sources ?? []) : []));
  const names = new Set(read.filter(({ kind }) => kind === 'secret').map(({ name }) => name));
  const secrets = [
    ...store.listAt('secrets', timeUs).filter(({ metadata }) => metadata.namespace === namespace),
    ...[...names].flatMap((name) => store.versionsOf(`secrets/${namespace}/${name}`).flatMap(({ value }) => value ?? [])),
  ];
  return (text) => withoutValuesOf(secrets, text);
}
