// Turns an object of the cluster into the manifest that a person would write for it, for Save as Manifest. Pure.
import { asManifest, type Fields, fieldsAt, type Manifest, mapsIn, remove } from '../../../api/as-manifest.ts';
import type { CustomResourceDefinition } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import { type Catalog, catalogOf } from '../../../api/catalog.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isEqual, isMap, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../field-ranges.ts';
import { blockText } from '../yaml-edits.ts';
import { removeDefaults } from './remove-defaults.ts';

/**
 * kubectl and the controllers keep their notes in these annotations. The last applied manifest also repeats a Secret's
 * values.
 */
const BOOKKEEPING =
  /^(?:kubectl\.kubernetes\.io\/last-applied-configuration|(?:deployment|pv|endpoints)\.kubernetes\.io\/.*|deprecated\.daemonset\.template\.generation|kubernetes\.io\/(?:limit-ranger|config\.\w+)|batch\.kubernetes\.io\/.*|autoscaling\.alpha\.kubernetes\.io\/(?:conditions|current-metrics))$/;
const JOB_LABELS = ['job-name', 'controller-uid'].flatMap((key) => [key, `batch.kubernetes.io/${key}`]);
/** With these labels, the controller of the original pod would adopt its copy. */
const CONTROLLER_LABELS = [...JOB_LABELS, 'pod-template-hash', 'controller-revision-hash', 'pod-template-generation'];
const NODE_LABELS = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];

/** The cluster fills in these fields of `spec`, unless a client has set them. */
const ASSIGNED: Readonly<Record<string, readonly string[]>> = {
  Pod: ['nodeName', 'priorityClassName', 'imagePullSecrets'],
  Service: ['clusterIP', 'ipFamilyPolicy', 'ipFamilies', 'healthCheckNodePort'],
  PersistentVolumeClaim: ['storageClassName'],
  Ingress: ['ingressClassName'],
};

function cleanManifest(object: KubeObject, catalog: Catalog): Manifest {
  const manifest = asManifest(object);
  const kind = catalog.kindOf(object.apiVersion, object.kind);
  const annotations = fieldsAt(manifest.metadata, 'annotations');
  remove(annotations, ...Object.keys(annotations).filter((key) => BOOKKEEPING.test(key)));
  if (kind !== undefined && kind.custom === undefined) removeAssigned(manifest, object);
  if (kind !== undefined) removeDefaults(manifest, kind, catalog.release);
  const { apiVersion, kind: kindName, metadata, type, spec, ...rest } = manifest;
  const maps = ['labels', 'annotations'].filter((field) => Object.keys(fieldsAt(metadata, field)).length > 0);
  return {
    apiVersion,
    kind: kindName,
    metadata: {
      name: metadata.name,
      ...(metadata.namespace !== undefined && { namespace: metadata.namespace }),
      ...Object.fromEntries(maps.map((field) => [field, metadata[field]])),
    },
    ...(type !== undefined && { type }),
    ...(spec !== undefined && { spec }),
    ...rest,
  };
}

/** A custom resource loses its defaults only if its definition is among `definitions`. */
export function cleanManifestText(
  object: KubeObject,
  definitions: readonly CustomResourceDefinition[],
  release: Release,
): string {
  return `${blockText(cleanManifest(object, catalogOf([], definitions, release)), 0).slice(1)}\n`;
}

function removeAssigned(manifest: Manifest, object: KubeObject): void {
  const spec = fieldsAt(manifest, 'spec');
  const labels = fieldsAt(manifest.metadata, 'labels');
  for (const field of ASSIGNED[manifest.kind] ?? []) {
    if (isSetByClient(object, ['spec', field])) spec[field] = valueAt(object, ['spec', field]);
    else if (spec[field] !== 'None') remove(spec, field);
  }
  switch (manifest.kind) {
    case 'Service':
      for (const [index, port] of mapsIn(spec['ports']).entries())
        if (!isSetByClient(object, ['spec', 'ports', index, 'nodePort'])) remove(port, 'nodePort');
      return;
    case 'Pod':
      remove(
        labels,
        ...CONTROLLER_LABELS,
        ...NODE_LABELS.filter((key) => !isSetByClient(object, ['metadata', 'labels', key])),
      );
      spec['tolerations'] = mapsIn(spec['tolerations']).filter((toleration) => !isDefaultToleration(toleration));
      if (spec['serviceAccountName'] === 'default') remove(spec, 'serviceAccountName', 'serviceAccount');
      return;
    case 'Job':
      if (spec['manualSelector'] === true) return;
      for (const map of [labels, fieldsAt(spec, 'template', 'metadata', 'labels')]) remove(map, ...JOB_LABELS);
      return;
    case 'PersistentVolume':
      if (object.metadata.annotations?.['pv.kubernetes.io/bound-by-controller'] !== undefined) remove(spec, 'claimRef');
      return;
    case 'Namespace':
      return remove(manifest, 'spec');
    case 'ClusterRole':
      if ('aggregationRule' in manifest) remove(manifest, 'rules');
      return;
    default:
      return;
  }
}

function isDefaultToleration({ key, tolerationSeconds }: Fields): boolean {
  return /^node\.kubernetes\.io\/(?:not-ready|unreachable)$/.test(String(key)) && tolerationSeconds === 300;
}

/** `managedFields` has what clients sent, and lacks what allocators and admission added afterwards. */
function isSetByClient(object: KubeObject, path: FieldPath): boolean {
  const owns = (fields: unknown, depth: number): boolean => {
    const step = path[depth];
    if (!isMap(fields) || step === undefined) return isMap(fields);
    if (typeof step === 'string') return owns(fields[`f:${step}`], depth + 1);
    const item = fieldsAt(valueAt(object, path.slice(0, depth + 1)));
    const isKeyOfItem = (key: string): boolean =>
      key.startsWith('k:') &&
      Object.entries(JSON.parse(key.slice(2)) as Fields).every(([field, value]) => isEqual(item[field], value));
    return Object.keys(fields).some((key) => isKeyOfItem(key) && owns(fields[key], depth + 1));
  };
  return mapsIn(valueAt(object, ['metadata', 'managedFields'])).some(({ fieldsV1 }) => owns(fieldsV1, 0));
}
