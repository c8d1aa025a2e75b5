// Hands the fields that a manager set with patches over to its server-side apply, so that the two do not conflict.
// Models client-go/util/csaupgrade.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isMap, type JsonMap, valueAt } from '../../kubectl/values.ts';

/** Returns a JSON patch, or undefined if the manager has no such fields. */
export function handedOverFields(live: KubeObject, manager: string): readonly object[] | undefined {
  const entries = (valueAt(live, ['metadata', 'managedFields']) ?? []) as readonly JsonMap[];
  const own = entries.filter((entry) => entry['manager'] === manager && entry['subresource'] === undefined);
  if (!own.some((entry) => entry['operation'] === 'Update')) return undefined;
  const kept = own.find((entry) => entry['operation'] === 'Apply') ?? own[0];
  const sameVersion = own.filter((entry) => entry['apiVersion'] === kept?.['apiVersion']);
  const fieldsV1 = sameVersion.reduce<unknown>((all, entry) => union(all, entry['fieldsV1']), {});
  const value = entries.flatMap((entry) =>
    entry === kept ? [{ ...entry, operation: 'Apply', fieldsV1 }] : own.includes(entry) ? [] : [entry],
  );
  return [
    { op: 'replace', path: '/metadata/managedFields', value },
    { op: 'replace', path: '/metadata/resourceVersion', value: live.metadata.resourceVersion },
  ];
}

function union(left: unknown, right: unknown): unknown {
  if (!isMap(left) || !isMap(right)) return left ?? right;
  return Object.fromEntries([...new Set([...Object.keys(left), ...Object.keys(right)])].map((key) => [key, union(left[key], right[key])]));
}
