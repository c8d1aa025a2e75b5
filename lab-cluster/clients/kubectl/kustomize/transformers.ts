// The changes of a kustomization that apply to each object by itself: namespace, labels, annotations, replicas and images. Pure.
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { resourceByKind } from '../resources.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../values.ts';
import type { Kustomization } from './kustomization.ts';

const WORKLOADS = ['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet'];

/** `names` are all names that the object has had. */
export function transformed(given: JsonMap, names: readonly string[], file: Kustomization): JsonMap {
  const [apiVersion, kind] = [String(given['apiVersion']), String(given['kind'])];
  const { namespace, commonLabels, commonAnnotations, labels = [], replicas = [], images = [] } = file;
  let object = given;
  if (namespace && kind === 'Namespace') object = merged(object, 'metadata', { name: namespace });
  else if (namespace && resourceByKind(apiVersion, kind)?.namespaced !== false) object = merged(object, 'metadata', { namespace });
  for (const { pairs, includeSelectors, includeTemplates } of [...labels, { pairs: commonLabels, includeSelectors: true }]) {
    const holders = ['metadata', ...(includeSelectors || includeTemplates ? templatesOf(kind) : [])];
    for (const path of [...holders.map((holder) => `${holder}.labels`), ...(includeSelectors ? selectorsOf(object, kind) : [])])
      object = merged(object, path, pairs);
  }
  for (const holder of ['metadata', ...templatesOf(kind)]) object = merged(object, `${holder}.annotations`, commonAnnotations);
  for (const { name = '', count = 0 } of replicas)
    if (isScalable(kind) && names.includes(name)) object = merged(object, 'spec', { replicas: count });
  return images.reduce((result, change) => withImage(result, change) as JsonMap, object);
}

export function isScalable(kind: unknown): boolean {
  return ['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController'].includes(String(kind));
}

/** Adds `fields` to the map at a path like `metadata.labels`, which is created if necessary. */
export function merged(object: JsonMap, path: string, fields: JsonMap | Labels = {}): JsonMap {
  if (Object.keys(fields).length === 0) return object;
  const [key = '', ...rest] = path.split('.');
  const inner = isMap(object[key]) ? object[key] : {};
  return { ...object, [key]: rest.length === 0 ? { ...inner, ...fields } : merged(inner, rest.join('.'), fields) };
}

function templatesOf(kind: string): readonly string[] {
  if (kind === 'CronJob') return ['spec.jobTemplate.metadata', 'spec.jobTemplate.spec.template.metadata'];
  return [...WORKLOADS, 'Job', 'ReplicationController'].includes(kind) ? ['spec.template.metadata'] : [];
}

function selectorsOf(object: JsonMap, kind: string): readonly string[] {
  if (kind === 'Service' || kind === 'ReplicationController') return ['spec.selector'];
  if (WORKLOADS.includes(kind)) return ['spec.selector.matchLabels'];
  return ['spec.selector.matchLabels', 'spec.podSelector.matchLabels'].filter((path) => valueAt(object, path.split('.')) !== undefined);
}

function withImage(value: unknown, change: NonNullable<Kustomization['images']>[number], parent = ''): unknown {
  if (Array.isArray(value)) return value.map((item) => withImage(item, change, parent));
  if (!isMap(value)) return value;
  if (parent !== 'containers' && parent !== 'initContainers')
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withImage(inner, change, key)]));
  const [, name, version = ''] = /^(.*?)((?::[^/@]*)?(?:@.*)?)$/.exec(stringAt(value, 'image') ?? '') ?? [];
  if (name !== change.name) return value;
  const wanted = `${change.newTag ? `:${change.newTag}` : ''}${change.digest ? `@${change.digest}` : ''}`;
  return { ...value, image: `${change.newName || name}${wanted || version}` };
}
