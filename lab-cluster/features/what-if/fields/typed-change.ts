// Turns a typed value into a change, which the API server has checked in a dry run.
import { kindOf } from '../../../api/registry.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { applyEdit } from '../../../manifests/application/apply-edit.ts';
import type { ChangedField } from '../../../pictures/inside/what-if/change-types.ts';
import { type Field, NONE, shownValue } from './field.ts';

/** The copies share the memory of the user's cluster. */
const MAX_PODS = 1000;
const POD_COUNTS: readonly Field['kind'][] = ['replicas', 'minReplicas', 'parallelism'];

export function storedKey(object: KubeObject): string {
  return `${kindOf(object.apiVersion, object.kind)?.plural}/${keyOf(object)}`;
}

/** Returns a sentence if the value is not valid. */
export function typedChange(cluster: Cluster, field: Field, typed: string): ChangedField | string {
  const { object, path, container } = field;
  const text = typed.trim();
  const before = valueAt(object, path);
  const place = { object: storedKey(object), path, container, before };
  if (text === shownValue(field)) return { ...place, after: before, written: before };
  const isRemoved = text.toLowerCase() === NONE;
  const written = isRemoved || text === '' ? undefined : field.read(text);
  if (written === undefined && !isRemoved) return field.hint;
  if (POD_COUNTS.includes(field.kind) && Number(written) > MAX_PODS)
    return `A copy runs at most ${MAX_PODS} pods of a workload.`;
  const refusal = refusalOf(cluster, withValue(object, path, written));
  if (refusal !== undefined) return refusal;
  // The API server stores no 0 here.
  const stored = field.kind === 'minReadySeconds' && written === 0 ? undefined : written;
  return {
    ...place,
    written,
    after: valueAt(withDefaults(withValue(object, path, stored), cluster.parts.store.release), path),
  };
}

/** A copy of the object. */
export function withValue(object: KubeObject, path: Path, value: unknown): KubeObject {
  const changed = cloneValue(object);
  applyEdit(changed, value === undefined ? { op: 'remove', path } : { op: 'set', path, value });
  return changed;
}

function withDefaults(object: KubeObject, release: Release): KubeObject {
  kindOf(object.apiVersion, object.kind)?.setDefaults?.(object, release);
  return object;
}

/**
 * The dry run creates the object, because most fields of a pod or a Job cannot change. Validation comes before "already
 * exists".
 */
function refusalOf(cluster: Cluster, object: KubeObject): string | undefined {
  const { apiVersion, kind, metadata } = object;
  const { name, namespace, labels } = metadata;
  const { ephemeralContainers: _debuggers, ...spec } = valueAt(object, ['spec']) as Readonly<Record<string, unknown>>;
  const body = {
    apiVersion,
    kind,
    metadata: { name, labels },
    spec: kind === 'Job' ? { ...spec, manualSelector: true } : spec,
  };
  const path = `${apiVersion === 'v1' ? '/api' : '/apis'}/${apiVersion}/namespaces/${namespace}/${kindOf(apiVersion, kind)?.plural}`;
  const response = cluster.dryRun()?.({ method: 'POST', path, body }).response;
  if (response === undefined) return 'The API server does not answer, so it cannot check this value.';
  if (response.code !== 400 && response.code !== 422) return undefined;
  const { message, details } = response.body as Status;
  return details?.causes?.[0]?.message ?? message ?? 'The API server rejects this value.';
}
