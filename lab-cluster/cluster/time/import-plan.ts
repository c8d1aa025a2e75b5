// Reads the output of `kubectl get -o yaml` or `-o json`, and puts the objects to import into the order in which they
// can be created.
import { customResourceDefinitions } from '../../api/apiextensions/custom-resource-definition/kind.ts';
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import { builtInCatalog, type Catalog, catalogOf } from '../../api/catalog.ts';
import { pathOf } from '../../api/kind.ts';
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { checkCreate, conformToKind } from '../../api/validate-object.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import type { StoreObserver } from '../observe/observe-store.ts';
import { asManifest, type Fields, type Manifest } from '../../api/as-manifest.ts';
import {
  ADOPTED,
  adapt,
  ownerKey,
  ownersOf,
  podSpecOf,
  type Source,
  type Surroundings,
  whyLeftOut,
} from './import-rules.ts';

/** `object` is `plural/namespace/name`, or the kind with the name if this cluster does not know the kind. */
export interface ImportRemark {
  readonly object: string;
  readonly reason: string;
}

export interface PlannedObject extends Source {
  readonly manifest: Manifest;
  readonly notes: readonly string[];
  /** The paths of its owners, with their references in the file. */
  readonly owners: readonly { readonly path: string; readonly reference: Fields }[];
  /** Whether the file lacks it, and other objects need it. */
  readonly isAdded: boolean;
}

export interface ImportPlan {
  /** The objects of a wave need only those of earlier waves. */
  readonly waves: readonly (readonly PlannedObject[])[];
  readonly leftOut: readonly ImportRemark[];
}

const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets', 'replicationcontrollers', 'jobs', 'cronjobs', 'pods'];
/** These could reject or change objects that the other cluster admitted before it had them. */
const RESTRICTIONS = [
  'resourcequotas',
  'limitranges',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicybindings',
];
const MAX_OWNER_LEVELS = 8;
const MAX_LIST_LEVELS = 4;

/** Throws an error if the text cannot be read, or has no objects. */
export function planImport(text: string, source: string, store: StoreObserver): ImportPlan {
  const read = readObjects(text, source);
  if (read.errors[0] !== undefined) throw new Error(read.errors[0].replace(/^error: /, ''));
  const leftOut: ImportRemark[] = [];
  const file = new Map<string, Source>();
  const sources: Source[] = [];
  const items = read.objects.flatMap((object) => itemsOf(object, 0));
  const catalog = catalogWith(items, store);
  for (const item of items) {
    const found = sourceOf(item, catalog);
    if ('reason' in found) leftOut.push(found);
    else if (file.has(found.path)) leftOut.push({ object: found.path, reason: 'it appears twice in the file' });
    else sources.push(remember(file, found));
  }
  if (sources.length === 0 && leftOut.every(({ reason }) => reason === NO_OBJECT))
    throw new Error(`${source} has no Kubernetes objects`);
  const around = { store, file };
  const planned = sources.flatMap((each) => {
    const reason = whyLeftOut(each, around);
    if (reason !== undefined) leftOut.push({ object: each.path, reason });
    return reason === undefined ? [plan(each, around, false)] : [];
  });
  return { waves: wavesOf([...planned, ...missingFor(planned, around)]), leftOut };
}

export function createRequest({ kind, manifest }: PlannedObject): ApiRequest {
  const headers = { 'content-type': 'application/json' };
  const path = pathOf(kind, manifest.metadata.namespace);
  return { method: 'POST', path, query: { fieldManager: 'kubelab-import' }, headers, body: JSON.stringify(manifest) };
}

/**
 * The kinds that the cluster has after the import. Its own definitions stay, and invalid ones of the file add nothing.
 */
function catalogWith(items: readonly unknown[], store: StoreObserver): Catalog {
  const { apiVersion, kind, plural } = customResourceDefinitions;
  const added = items.flatMap((item) => {
    if (!isPlainObject(item) || item['apiVersion'] !== apiVersion || item['kind'] !== kind) return [];
    const conformed = conformToKind(
      customResourceDefinitions,
      cloneValue({ ...item, spec: item['spec'] ?? {}, metadata: item['metadata'] ?? {} }),
      store.release,
    );
    if (!conformed.ok) return [];
    const { object } = conformed.value;
    const isNew =
      checkCreate(customResourceDefinitions, object, store.release).errors.length === 0 &&
      !store.objectAt(`${plural}/${object.metadata.name}`);
    return isNew ? [object as CustomResourceDefinition] : [];
  });
  return catalogOf(store.listAt(plural), added, store.release);
}

function remember(file: Map<string, Source>, source: Source): Source {
  const { kind, metadata } = source.object;
  file.set(source.path, source).set(ownerKey(kind, metadata.namespace, metadata.name), source);
  return source;
}

/** The items of a PodList from the API have neither kind nor apiVersion. */
function itemsOf(value: unknown, level: number): readonly unknown[] {
  if (
    !isPlainObject(value) ||
    typeof value['kind'] !== 'string' ||
    !value['kind'].endsWith('List') ||
    level > MAX_LIST_LEVELS
  )
    return [value];
  const type = value['kind'] === 'List' ? {} : { apiVersion: value['apiVersion'], kind: value['kind'].slice(0, -4) };
  const items = Array.isArray(value['items']) ? (value['items'] as unknown[]) : [];
  return items.flatMap((item) => itemsOf(isPlainObject(item) ? { ...type, ...item } : item, level + 1));
}

const NO_OBJECT = 'it lacks apiVersion, kind or metadata.name';

function sourceOf(item: unknown, catalog: Catalog): Source | ImportRemark {
  const { apiVersion, kind: named, metadata } = isPlainObject(item) ? item : ({} as Fields);
  const { name, namespace: given } = isPlainObject(metadata) ? metadata : ({} as Fields);
  const label = [named, given, name].filter((part) => typeof part === 'string').join('/') || 'a document';
  if (typeof apiVersion !== 'string' || typeof named !== 'string' || typeof name !== 'string')
    return { object: label, reason: NO_OBJECT };
  const kind = catalog.kindOf(apiVersion, named);
  if (kind === undefined) return { object: label, reason: `this cluster does not serve ${named} in ${apiVersion}` };
  const namespace = kind.namespaced ? (typeof given === 'string' && given !== '' ? given : 'default') : undefined;
  if (namespace !== undefined && !/^[a-z0-9-]+$/.test(namespace))
    return { object: label, reason: 'its namespace is not a valid name' };
  const object = { ...(item as Manifest), metadata: { ...(metadata as Fields), name, namespace } } as Manifest;
  return { kind, object, path: [kind.collection, ...(namespace === undefined ? [] : [namespace]), name].join('/') };
}

function plan(source: Source, around: Surroundings, isAdded: boolean): PlannedObject {
  const manifest = asManifest(source.object as unknown as KubeObject);
  const notes = adapt(manifest, source, around);
  const owners = ADOPTED.includes(source.kind.collection) ? [] : ownersOf(source, around);
  return {
    ...source,
    manifest,
    notes,
    isAdded,
    owners: owners.map(({ owner, reference }) => ({ path: owner.path, reference })),
  };
}

/** The namespaces and service accounts without which the API server would reject objects or their pods. */
function missingFor(planned: readonly PlannedObject[], around: Surroundings): readonly PlannedObject[] {
  const missing = new Map<string, PlannedObject>();
  const paths = new Set(planned.map(({ path }) => path));
  const need = (kind: string, metadata: Fields): void => {
    const source = sourceOf({ apiVersion: 'v1', kind, metadata }, builtInCatalog);
    if (
      'reason' in source ||
      paths.has(source.path) ||
      missing.has(source.path) ||
      around.store.objectAt(source.path) !== undefined
    )
      return;
    missing.set(source.path, { ...plan(source, around, true), notes: ['it was added, because other objects need it'] });
  };
  for (const { manifest } of planned) {
    const { namespace } = manifest.metadata;
    if (namespace === undefined) continue;
    need('Namespace', { name: namespace });
    const name = podSpecOf(manifest)['serviceAccountName'];
    if (name !== undefined && name !== '' && name !== 'default') need('ServiceAccount', { name, namespace });
  }
  return [...missing.values()];
}

function wavesOf(planned: readonly PlannedObject[]): readonly (readonly PlannedObject[])[] {
  const byPath = new Map(planned.map((each) => [each.path, each]));
  const known = new Map<PlannedObject, number>();
  const waveOf = (each: PlannedObject, level: number): number => {
    const owners = level >= MAX_OWNER_LEVELS ? [] : each.owners.flatMap(({ path }) => byPath.get(path) ?? []);
    if (!known.has(each))
      known.set(each, Math.max(ownWave(each), ...owners.map((owner) => waveOf(owner, level + 1) + 1)));
    return known.get(each) as number;
  };
  const waves: PlannedObject[][] = [];
  for (const each of planned) (waves[waveOf(each, 0)] ??= []).push(each);
  return waves.filter(() => true);
}

function ownWave({ kind, manifest }: PlannedObject): number {
  if (kind.custom !== undefined) return 2;
  if (!kind.namespaced && !RESTRICTIONS.includes(kind.collection)) return 0;
  if (kind.collection === 'serviceaccounts') return 1;
  // A Service without fixed node ports could take one that another Service names.
  if (kind.collection === 'services') return JSON.stringify(manifest['spec'] ?? {}).includes('"nodePort"') ? 1 : 2;
  if (ADOPTED.includes(kind.collection)) return 3;
  return WORKLOADS.includes(kind.collection) ? 4 : RESTRICTIONS.includes(kind.collection) ? 5 : 2;
}
