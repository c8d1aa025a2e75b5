// Turns a manifest into the object that the API server would store, so that the rules can trust its types and defaults.
import { builtInCatalogOf } from '../../api/catalog.ts';
import type { PodSpec } from '../../api/core/pod/spec/pod-spec.ts';
import { groupOf } from '../../api/custom/catalog-for.ts';
import type { Kind } from '../../api/kind.ts';
import { isClusterScoped, projectOf } from '../../api/known/projects.ts';
import { prepareForCreate } from '../../api/prepare-object.ts';
import { isServedGroup } from '../../api/registry.ts';
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { BASE_RELEASE, type Release } from '../../api/shared/releases/release.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { conformShape } from '../../api/shared/schema/schema.ts';
import { validateCreate } from '../../api/validate-object.ts';
import { isMap, stringAt } from '../../clients/kubectl/values.ts';
import { conformCustom } from './custom-shapes.ts';
import { isSops, sopsStandIn } from './sops.ts';

/**
 * Undefined if the API server would reject it for more than unknown fields. `namespace` is for a manifest that names
 * none. A Secret has its `stringData`, and the same values in `data`. Of a custom resource, rules can trust only the
 * metadata, and the fields of the Gateway API that `api/gateway/types.ts` has.
 */
export function objectOfManifest(
  manifest: unknown,
  namespace?: string,
  release = BASE_RELEASE,
): KubeObject | undefined {
  return converted(manifest, namespace, release, (kind, object) => validateCreate(kind, object, release).length === 0);
}

/** The same for a manifest that has passed `checkManifest`. It is not validated again. */
export function objectOfValidManifest(manifest: unknown, release = BASE_RELEASE): KubeObject | undefined {
  return converted(manifest, undefined, release, () => true);
}

/** The specs whose manifests set `replicas`. The object cannot show that, because 1 is also the default. */
const withReplicas = new WeakSet<object>();

export function hasWrittenReplicas(object: KubeObject): boolean {
  return withReplicas.has(valueAt(object, ['spec']) as object);
}

/**
 * By a Pod's spec: its own resources without the defaults that follow admission, which depend on the namespace's
 * LimitRanges.
 */
const earlyResources = new WeakMap<object, PodSpec['resources']>();

export function resourcesBeforeAdmission(spec: PodSpec): PodSpec['resources'] {
  return earlyResources.get(spec) ?? spec.resources;
}

function converted(
  manifest: unknown,
  namespace: string | undefined,
  release: Release,
  isValid: (kind: Kind, object: KubeObject) => boolean,
): KubeObject | undefined {
  if (isSops(manifest)) return converted(sopsStandIn(manifest), namespace, release, isValid);
  const [apiVersion, kindName] = [stringAt(manifest, 'apiVersion'), stringAt(manifest, 'kind')];
  if (!isMap(manifest) || !apiVersion || !kindName || !isMap(manifest['metadata'])) return undefined;
  const kind = builtInCatalogOf(release).kindOf(apiVersion, kindName);
  const group = groupOf(apiVersion);
  // A version that Kubernetes has removed has other fields than the kind that the rules know.
  if (kind === undefined && (isServedGroup(group) || !group.includes('.'))) return undefined;
  const copy: Record<string, unknown> = cloneValue(manifest);
  if (
    kind === undefined ? !conformCustom(copy) : conformShape(kind, copy, release).some(({ what }) => what !== 'unknown')
  )
    return undefined;
  const metadata = (copy['metadata'] ??= {}) as Record<string, unknown>;
  const name = stringAt(metadata, 'name') || stringAt(metadata, 'generateName');
  if (!name) return undefined;
  const isClusterWide =
    kind?.namespaced === false || (projectOf(group, kindName) !== undefined && isClusterScoped(group, kindName));
  const written = isClusterWide ? undefined : stringAt(metadata, 'namespace') || namespace;
  const object = copy as unknown as KubeObject;
  if (kind !== undefined) {
    const { stringData } = copy;
    metadata['name'] = stringAt(metadata, 'name') || `${name}xxxxx`;
    metadata['namespace'] = kind.namespaced ? (written ?? 'default') : undefined;
    kind.assignForCheck?.(object);
    kind.setDefaults?.(object, release);
    if ((kind.beginWrite?.(object, undefined, release) ?? []).length > 0) return undefined;
    const resources = kindName === 'Pod' ? (copy['spec'] as PodSpec).resources : undefined;
    prepareForCreate(kind, object, release);
    if (resources !== undefined) earlyResources.set(copy['spec'] as PodSpec, resources);
    if (!isValid(kind, object)) return undefined;
    if (stringData !== undefined) copy['stringData'] = stringData;
  }
  if (typeof valueAt(manifest, ['spec', 'replicas']) === 'number' && isMap(copy['spec']))
    withReplicas.add(copy['spec']);
  const { namespace: _, ...rest } = object.metadata;
  return { ...object, metadata: { ...rest, name, ...(written !== undefined && { namespace: written }) } };
}
