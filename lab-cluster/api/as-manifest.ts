// Turns a stored object into a manifest that creates it again. It removes what the server and the controllers of its
// cluster assigned.
import { kindOf } from './registry.ts';
import type { KubeObject } from './shared/object/object.ts';
import { isPlainObject } from './shared/object/plain-object.ts';

export type Fields = Record<string, unknown>;

/** A private copy. Only `metadata` has a known type, because the object may come from a file. */
export interface Manifest extends Fields {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Fields & { readonly name: string; namespace?: string };
}

const OWN_METADATA = ['name', 'generateName', 'namespace', 'labels', 'annotations'];
const JOB_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid'];
const CLAIM_ANNOTATION = /^(?:pv|volume|volume\.beta)\.kubernetes\.io\//;

export function asManifest(object: KubeObject): Manifest {
  const { status: _, ...copy } = JSON.parse(JSON.stringify(object)) as Manifest;
  const metadata = Object.fromEntries(Object.entries(copy.metadata).filter(([field]) => OWN_METADATA.includes(field)));
  const manifest = { ...copy, metadata } as Manifest;
  if (kindOf(object.apiVersion, object.kind) !== undefined && Object.hasOwn(byKind, manifest.kind))
    byKind[manifest.kind]?.(fieldsAt(manifest, 'spec'), manifest);
  return manifest;
}

/** The map at a path, or an empty one that belongs to nothing. */
export function fieldsAt(root: unknown, ...path: readonly string[]): Fields {
  const found = path.reduce((value, field) => (isPlainObject(value) ? value[field] : undefined), root);
  return isPlainObject(found) ? found : {};
}

/** The maps in a list. */
export function mapsIn(list: unknown): Fields[] {
  return Array.isArray(list) ? list.filter(isPlainObject) : [];
}

export function remove(fields: Fields, ...names: readonly string[]): void {
  for (const name of names) Reflect.deleteProperty(fields, name);
}

const byKind: Readonly<Record<string, (spec: Fields, manifest: Manifest) => void>> = {
  Pod(spec) {
    remove(spec, 'nodeName', 'priority', 'preemptionPolicy', 'ephemeralContainers', 'overhead');
    // Admission adds the token of the service account again.
    const withoutToken = (holder: Fields, list: string): void => {
      if (list in holder)
        holder[list] = mapsIn(holder[list]).filter(({ name }) => !String(name).startsWith('kube-api-access-'));
    };
    withoutToken(spec, 'volumes');
    for (const container of [...mapsIn(spec['containers']), ...mapsIn(spec['initContainers'])])
      withoutToken(container, 'volumeMounts');
  },
  Service(spec) {
    if (spec['clusterIP'] !== 'None') remove(spec, 'clusterIP');
    remove(spec, 'clusterIPs', 'ipFamilies', 'healthCheckNodePort');
    if (spec['ipFamilyPolicy'] === 'RequireDualStack') spec['ipFamilyPolicy'] = 'PreferDualStack';
  },
  Job(spec, { metadata }) {
    if (spec['manualSelector'] === true) return;
    remove(spec, 'selector');
    remove(fieldsAt(metadata, 'labels'), ...JOB_LABELS);
    remove(fieldsAt(spec, 'template', 'metadata', 'labels'), ...JOB_LABELS);
  },
  PersistentVolumeClaim(spec, { metadata }) {
    const annotations = fieldsAt(metadata, 'annotations');
    if ('pv.kubernetes.io/bound-by-controller' in annotations) remove(spec, 'volumeName');
    remove(
      annotations,
      ...Object.keys(annotations).filter((name) => CLAIM_ANNOTATION.test(name) && !name.endsWith('/storage-class')),
    );
  },
  PersistentVolume(spec) {
    remove(fieldsAt(spec, 'claimRef'), 'uid', 'resourceVersion');
  },
  Secret(_, manifest) {
    if (manifest['type'] !== 'kubernetes.io/service-account-token') return;
    // The token controller writes a token that this cluster accepts.
    remove(manifest, 'data');
    remove(fieldsAt(manifest.metadata, 'annotations'), 'kubernetes.io/service-account.uid');
  },
};
