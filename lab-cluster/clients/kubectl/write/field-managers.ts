// Hands the fields that were set with patches over to a server-side apply, which can then change and remove them. helm
// uses it, too.
// Models client-go/util/csaupgrade.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isMap, type JsonMap, valueAt } from '../values.ts';

/** Returns a JSON patch, or undefined if the `earlier` managers have no such fields. */
export function handedOverFields(
  live: KubeObject,
  manager: string,
  earlier: readonly string[] = [manager],
): readonly object[] | undefined {
  const entries = entriesOf(live);
  const own = entries.filter(
    (entry) =>
      entry['subresource'] === undefined &&
      (entry['operation'] === 'Apply' ? [manager] : earlier).includes(String(entry['manager'])),
  );
  if (!own.some((entry) => entry['operation'] === 'Update')) return undefined;
  const kept = own.find((entry) => entry['operation'] === 'Apply') ?? own[0];
  const sameVersion = own.filter((entry) => entry['apiVersion'] === kept?.['apiVersion']);
  const fieldsV1 = sameVersion.reduce<unknown>((all, entry) => union(all, entry['fieldsV1']), {});
  const value = entries.flatMap((entry) =>
    entry === kept ? [{ ...entry, manager, operation: 'Apply', fieldsV1 }] : own.includes(entry) ? [] : [entry],
  );
  return [
    { op: 'replace', path: '/metadata/managedFields', value },
    { op: 'replace', path: '/metadata/resourceVersion', value: live.metadata.resourceVersion },
  ];
}

/** The managers that have set an annotation with a patch or an update. */
export function updatersOfAnnotation(live: KubeObject, key: string): readonly string[] {
  return entriesOf(live)
    .filter(
      (entry) =>
        entry['operation'] === 'Update' &&
        valueAt(entry, ['fieldsV1', 'f:metadata', 'f:annotations', `f:${key}`]) !== undefined,
    )
    .map((entry) => String(entry['manager']));
}

function entriesOf(live: KubeObject): readonly JsonMap[] {
  return (valueAt(live, ['metadata', 'managedFields']) ?? []) as readonly JsonMap[];
}

function union(left: unknown, right: unknown): unknown {
  if (!isMap(left) || !isMap(right)) return left ?? right;
  return Object.fromEntries(
    [...new Set([...Object.keys(left), ...Object.keys(right)])].map((key) => [key, union(left[key], right[key])]),
  );
}
