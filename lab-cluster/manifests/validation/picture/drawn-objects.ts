// Collects the objects that a picture of files shows, as `kubectl apply` would leave them, each with the place where it
// is written. Pure.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { resourceByKind } from '../../../clients/kubectl/resources.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { kindKeyOf } from '../../application/surroundings.ts';
import { POD_PATHS } from '../../application/workload.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { isTestHook } from '../is-manifest.ts';
import type { Kustomizations } from '../warnings/kustomizations.ts';
import type { ManifestFile, PlacedDocument, WrittenObject } from '../warnings/written-document.ts';

/** The picture of a larger application is too slow to draw, and too large to read. */
export const MAX_DRAWN_OBJECTS = 2000;

export interface ChosenFiles {
  readonly files: ReadonlyMap<string, ManifestFile>;
  readonly kustomizations: Kustomizations;
  /** The folders of the kustomizations to build. */
  readonly folders: readonly string[];
  /** The files to apply as they are, after the kustomizations. */
  readonly loose: readonly string[];
  /** The namespace of objects that name none. */
  readonly namespace: string;
}

export interface Origin {
  readonly file: string;
  readonly placed: PlacedDocument;
  readonly written: WrittenObject;
}

export interface DrawnObject {
  readonly object: KubeObject;
  /** Absent for an object that a kustomization generates. */
  readonly origin: Origin | undefined;
  /** The file, or the folder of the kustomization, that gives it. */
  readonly source: string;
}

export interface DrawnObjects {
  readonly objects: readonly DrawnObject[];
  /** Objects that a later one with the same name replaces. */
  readonly replaced: readonly { readonly earlier: DrawnObject; readonly later: DrawnObject }[];
  readonly unreadable: readonly ObjectName[];
  /** The folders of kustomizations that have parts which only kustomize can compute, or which have errors. */
  readonly incomplete: readonly string[];
  /** `Kind/name` of the names that a kustomization gives a prefix or suffix. */
  readonly newNames: ReadonlySet<string>;
  /** All files that were used. */
  readonly files: readonly string[];
}

export function drawnObjects({ files, kustomizations, folders, loose, namespace }: ChosenFiles): DrawnObjects {
  const originsIn = (file: string): readonly Origin[] =>
    (files.get(file)?.documents() ?? []).flatMap((placed) =>
      placed.document.content.objects.map((written) => ({ file, placed, written })),
    );
  const builds = folders.map((folder) => ({
    build: kustomizations.buildOf(folder),
    used: kustomizations.partsOf(folder).files,
  }));
  const built = builds.flatMap(({ build, used }): readonly DrawnObject[] => {
    const origins = new Map(
      used
        .flatMap(originsIn)
        .flatMap((origin) => (build.objectsOf.get(origin.written) ?? []).map((object) => [object, origin] as const)),
    );
    return build.objects.map((object) => ({ object, origin: origins.get(object), source: build.folder }));
  });
  const all = withoutOwned([
    ...built,
    ...loose.flatMap(originsIn).map((origin) => ({ object: origin.written.object, origin, source: origin.file })),
  ]).filter(({ object }) => !isTestHook(object));
  const isNamespaced = scopesOf(all.map(({ object }) => object));
  const byName = new Map<string, DrawnObject>();
  const replaced: DrawnObjects['replaced'][number][] = [];
  for (const given of all) {
    const { object } = given;
    const later = {
      ...given,
      object: asApplied(object, isNamespaced(object) ? (files.get(given.source)?.namespace ?? namespace) : undefined),
    };
    const key = nameKeyOf(later.object);
    const earlier = byName.get(key);
    // Many files repeat their Namespace.
    if (earlier !== undefined && object.kind !== 'Namespace') replaced.push({ earlier, later });
    byName.set(key, later);
  }
  const documents = loose.flatMap((file) => files.get(file)?.documents() ?? []);
  return {
    objects: [...byName.values()],
    replaced,
    unreadable: [
      ...builds.flatMap(({ build }) => build.unreadable),
      ...documents.flatMap(({ document }) => document.content.unreadable),
    ],
    incomplete: builds.filter(({ build }) => build.unreadable.some(isMissed)).map(({ build }) => build.folder),
    newNames: new Set(builds.flatMap(({ build }) => [...build.newNames])),
    files: [...new Set([...builds.flatMap(({ used }) => used), ...loose])],
  };
}

/** An export has the ReplicaSets and pods of its workloads, too. */
function withoutOwned(all: readonly DrawnObject[]): readonly DrawnObject[] {
  const owners = new Set(
    all.flatMap(({ object: { kind, metadata } }) => (metadata.uid && POD_PATHS.has(kind) ? [metadata.uid] : [])),
  );
  return all.filter(
    ({ object }) => !POD_PATHS.has(object.kind) || !object.metadata.ownerReferences?.some(({ uid }) => owners.has(uid)),
  );
}

/** A file that was exported from a cluster has uids, by which the model would take its objects for stored ones. */
function asApplied(object: KubeObject, fallback: string | undefined): KubeObject {
  const { uid, namespace = fallback } = object.metadata;
  if (!uid && namespace === object.metadata.namespace) return object;
  return {
    ...object,
    metadata: { ...object.metadata, uid: '' as typeof uid, ...(namespace !== undefined && { namespace }) },
  };
}

export function nameKeyOf(object: KubeObject): string {
  return `${kindKeyOf(object)}/${object.metadata.namespace ?? ''}/${object.metadata.name}`;
}

/** Generated data with unknown content still has its card, because a workload names it. */
function isMissed({ kind, name }: ObjectName): boolean {
  return name === '' || (kind !== 'ConfigMap' && kind !== 'Secret');
}

/**
 * Simplified: without its definition, a custom kind counts as cluster-wide if it is named like one, as ClusterIssuer
 * and GatewayClass.
 */
function scopesOf(objects: readonly KubeObject[]): (object: KubeObject) => boolean {
  const definitions = objects
    .filter(({ kind }) => kind === 'CustomResourceDefinition')
    .map((each) => valueAt(each, ['spec']));
  const scopes = new Map(
    definitions.map((spec) => [stringAt(valueAt(spec, ['names']), 'kind'), stringAt(spec, 'scope')]),
  );
  return ({ apiVersion, kind }) =>
    resourceByKind(apiVersion, kind)?.namespaced ??
    (scopes.has(kind) ? scopes.get(kind) === 'Namespaced' : !/^Cluster.|Class$/.test(kind));
}
