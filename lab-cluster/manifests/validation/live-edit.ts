// The rules for editing an object of the cluster as a file: its path, its text, and which changes of others are a
// conflict. Pure.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { mergePatchBetween } from '../../clients/kubectl/json-merge-patch.ts';
import { type ObjectRef, resourceByKind, resourceByPlural, storedResources } from '../../clients/kubectl/resources.ts';
import { threeWayPatch } from '../../clients/kubectl/three-way-patch.ts';
import { isEqual, isMap, type JsonMap, valueAt } from '../../clients/kubectl/values.ts';

export const liveScheme = 'kubelab-live';

/** YAML under another name, so that Auto Save can be off for these files only. */
export const liveLanguage = 'kubelab-yaml';

const FOLDER = '/in the cluster';

/** Controllers write these annotations to report progress, like a status. */
const PROGRESS_ANNOTATIONS: ReadonlySet<string> = new Set([
  'deployment.kubernetes.io/revision',
  'endpoints.kubernetes.io/last-change-trigger-time',
]);

/**
 * For example `/in the cluster/default/web.deployment.yaml`, or for a custom kind
 * `/in the cluster/example.com/default/a.widgets.yaml`.
 */
export function livePath({ plural, namespace, name }: ObjectRef): string {
  const [, own = plural, group] = /^([^.]+)\.(.+)$/.exec(plural) ?? [];
  const kind = resourceByPlural(plural)?.kind.toLowerCase() ?? own;
  return [FOLDER, group, namespace, `${name}.${kind}.yaml`].filter((part) => part !== undefined).join('/');
}

export function refOfLivePath(path: string): ObjectRef | undefined {
  // A group has a dot, and a namespace has none.
  const [, root, group, place, own, plural] =
    /^(\/[^/]+)\/([^/.]+\.[^/]+)\/(?:([^/]+)\/)?([^/]+)\.([^/.]+)\.yaml$/.exec(path) ?? [];
  if (root === FOLDER && own !== undefined)
    return { plural: `${plural}.${group}`, name: own, ...(place !== undefined && { namespace: place }) };
  const [, folder, namespace, name, kind] = /^(\/[^/]+)\/(?:([^/]+)\/)?([^/]+)\.([a-z]+)\.yaml$/.exec(path) ?? [];
  const resource = storedResources.find((candidate) => candidate.kind.toLowerCase() === kind);
  if (folder !== FOLDER || name === undefined || resource?.namespaced !== (namespace !== undefined)) return undefined;
  return { plural: resource.plural, name, ...(namespace !== undefined && { namespace }) };
}

/** The object without its status, which an update cannot change. */
export function editablePart(object: KubeObject): JsonMap {
  const { status: _status, ...rest } = object as KubeObject & { readonly status?: unknown };
  return rest;
}

/** True if two versions of an object differ only in what the cluster reports about it. */
export function hasSameIntent(left: unknown, right: unknown): boolean {
  return isEqual(intentOf(left), intentOf(right));
}

/** The body of the update that replaces `live` with the user's text. */
export function replacementOf(edited: JsonMap, live: KubeObject): JsonMap {
  const metadata = mapAt(edited, ['metadata']);
  const progress = Object.entries(live.metadata.annotations ?? {}).filter(([key]) => PROGRESS_ANNOTATIONS.has(key));
  const written = metadata['annotations'] ?? {};
  // Annotations of a wrong type stay as they are, so that the server reports them.
  const annotations = isMap(written) ? { ...written, ...Object.fromEntries(progress) } : written;
  // A custom kind without the status subresource would lose the status that the text omits.
  const status = isCustom(live) ? valueAt(live, ['status']) : undefined;
  return {
    ...(status !== undefined && { status }),
    ...edited,
    metadata: { ...metadata, annotations, resourceVersion: live.metadata.resourceVersion },
  };
}

/** The patch with only the user's changes since `seen`. It keeps what others changed in other fields of `live`. */
export function changesOf(edited: JsonMap, seen: KubeObject, live: KubeObject): JsonMap {
  const before = intentOf(seen);
  const patch = isCustom(live)
    ? mergePatchBetween(before, intentOf(edited))
    : threeWayPatch(live.kind, before, intentOf(edited), before);
  return { ...patch, metadata: { ...mapAt(patch, ['metadata']), resourceVersion: live.metadata.resourceVersion } };
}

/** The type of the patch that `changesOf` makes. Custom kinds take no strategic merge patch. */
export function patchTypeOf(live: KubeObject): string {
  return isCustom(live) ? 'application/merge-patch+json' : 'application/strategic-merge-patch+json';
}

function isCustom({ apiVersion, kind }: KubeObject): boolean {
  return resourceByKind(apiVersion, kind) === undefined;
}

function intentOf(object: unknown): JsonMap {
  const { status: _status, ...rest } = mapAt(object, []);
  const {
    resourceVersion: _version,
    generation: _generation,
    managedFields: _fields,
    ...metadata
  } = mapAt(object, ['metadata']);
  const annotations = Object.entries(mapAt(metadata, ['annotations'])).filter(
    ([key]) => !PROGRESS_ANNOTATIONS.has(key),
  );
  return { ...rest, metadata: { ...metadata, annotations: Object.fromEntries(annotations) } };
}

function mapAt(value: unknown, path: readonly string[]): JsonMap {
  const found = valueAt(value, path);
  return isMap(found) ? found : {};
}
