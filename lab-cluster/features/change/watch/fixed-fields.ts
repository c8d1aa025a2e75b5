// Asks the API server's validation about two manifests as they are written, where the run has only stand-ins or no
// object at all.
import { builtInCatalogOf } from '../../../api/catalog.ts';
import type { FieldError } from '../../../api/shared/errors/field-errors.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import type { Version } from './snapshot.ts';
import { isImmutable, MUTABLE } from '../../../base/text/immutable-field.ts';

/** The cluster chooses a value if the manifest has none. That value cannot change either. */
const CHOSEN = new Map([
  ['PersistentVolumeClaim', ['storageClassName', 'volumeName']],
  ['Service', ['clusterIP']],
]);
const MUTABLE_IN_VOLUME =
  /^spec\.(?:capacity|accessModes|claimRef|mountOptions|storageClassName|persistentVolumeReclaimPolicy)/;

/** The changed fields that cannot change, without those of `pinnedFields`. Both objects have their defaults. */
export function immutableFields(old: KubeObject, next: KubeObject, release: Release): readonly Path[] {
  const mutable = next.kind === 'PersistentVolume' ? MUTABLE_IN_VOLUME : MUTABLE[next.kind];
  const pinned = pinnedFields(old, next).map(String);
  const changed = changedFields(old, next).filter(
    (field) => field[0] !== 'metadata' && !mutable?.test(field.join('.')) && !pinned.includes(String(field)),
  );
  if (changed.length === 0) return [];
  if (next.kind === 'CustomResourceDefinition') return changed.filter((field) => field[1] === 'scope');
  if (next.kind === 'GatewayClass') return changed.filter((field) => field[1] === 'controllerName');
  if (next.kind === 'Service') return changed.filter((field) => isFixedInService(field, old, next));
  const named = updateErrors(old, next, release).flatMap(({ field, detail }) =>
    isImmutable({ message: detail }) ? field : [],
  );
  // These errors name no field of the manifest.
  if (next.kind === 'PersistentVolume') return named.length > 0 ? changed : [];
  return changed.filter((field) => named.some((each) => `${field.join('.')}.`.startsWith(`${each}.`)));
}

function updateErrors(old: KubeObject, next: KubeObject, release: Release): readonly FieldError[] {
  const kind = builtInCatalogOf(release).kindOf(next.apiVersion, next.kind);
  try {
    return kind?.validateUpdate?.(next, old, release) ?? [];
  } catch (error) {
    // The rules for an update rely on the required fields of the stored object.
    if ([old, next].some((each) => kind?.validate?.(each, release).length)) return [];
    throw error;
  }
}

/**
 * Its validation needs the allocated addresses. The server keeps one that the new manifest leaves out. Simplified:
 * without IP families.
 */
function isFixedInService(field: Path, old: KubeObject, next: KubeObject): boolean {
  const inBoth = (path: Path): readonly unknown[] => [old, next].map((each) => valueAt(each, path));
  if (field[1] === 'loadBalancerClass') return inBoth(['spec', 'type']).every((type) => type === 'LoadBalancer');
  if (inBoth(['spec', 'type']).includes('ExternalName')) return false;
  return field[1] === 'clusterIP' && Boolean(valueAt(next, field));
}

/**
 * The new manifest spells out what the cluster has chosen so far. The files do not tell whether it is the same value.
 */
export function pinnedFields(old: KubeObject, next: KubeObject): readonly Path[] {
  const fields = (CHOSEN.get(next.kind) ?? []).map((name) => ['spec', name]);
  return fields.filter((field) => {
    const value = valueAt(next, field);
    return (
      valueAt(old, field) === undefined &&
      Boolean(value) &&
      value !== 'None' &&
      valueAt(old, ['spec', 'type']) !== 'ExternalName'
    );
  });
}

/**
 * The files have the class or volume that such a field names. A provisioned volume may only have been copied into them.
 */
export function hasPinned({ model }: Pick<Version, 'model'>, claim: KubeObject, field: Path): boolean {
  const [kind, name] = [field[1] === 'volumeName' ? 'PersistentVolume' : 'StorageClass', String(valueAt(claim, field))];
  return !name.startsWith('pvc-') && model.around.named({ kind, name }).length > 0;
}
