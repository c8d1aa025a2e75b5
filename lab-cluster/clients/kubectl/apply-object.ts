// Client-side apply of one object. It yields its requests and sends none itself, so that the editor's promises and the
// generators of the program `kubectl` run the same steps.
// Models staging/src/k8s.io/kubectl/pkg/cmd/apply.
import { escapedForHtml } from '../../api/shared/go/go-values.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import { threeWayMergePatch } from './json-merge-patch.ts';
import { isFailure } from './kube-api.ts';
import { missingAnnotationWarning } from './kubectl-words.ts';
import { apiVersionOf, collectionPath, objectPath, type Resource, resourceByKind } from './resources.ts';
import { threeWayPatch } from './three-way-patch.ts';
import { isMap, type JsonMap, sortedJson } from './values.ts';

export const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';

export interface ApplyTarget {
  readonly resource: Resource;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly manifest: JsonMap;
}

export type Applied =
  | {
      readonly change: 'created' | 'configured' | 'unchanged';
      readonly before?: KubeObject;
      readonly after: KubeObject;
    }
  | {
      readonly change: 'failed';
      readonly doing: 'retrieving current configuration of' | 'creating';
      readonly status: Status;
    }
  | {
      readonly change: 'failed';
      readonly doing: 'applying patch of';
      readonly status: Status;
      readonly patch: JsonMap;
    };

/** Yields a request and expects its response, or yields a line of warning for the user. */
export type ApplySteps = Generator<ApiRequest | string, Applied, ApiResponse | undefined>;

/**
 * kubectl creates an object without the resourceVersion of its manifest, so that the output of `get` can be created
 * again.
 */
export function withoutVersion(manifest: object): object {
  if (!isMap(manifest) || !isMap(manifest['metadata']) || manifest['metadata']['resourceVersion'] === undefined)
    return manifest;
  const { resourceVersion: _, ...metadata } = manifest['metadata'];
  return { ...manifest, metadata };
}

/**
 * `query` has the parameters of the write. Without it nothing is written, as with `--dry-run=client`, and an existing
 * object changes only through `patchLocally`. `annotate` makes the object to send from the manifest.
 */
export function* applyObject(
  target: ApplyTarget,
  query: Readonly<Record<string, string>> | undefined,
  annotate: (manifest: JsonMap) => JsonMap = withLastApplied,
  patchLocally?: (object: JsonMap, type: 'merge' | 'strategic-merge', patch: JsonMap) => object,
): ApplySteps {
  const { resource, namespace, name } = target;
  const path = objectPath(resource, namespace, name);
  const wanted = annotate(target.manifest);
  const present = (yield { method: 'GET', path }) as ApiResponse;
  if (present.code === 404) {
    if (query === undefined) return { change: 'created', after: wanted as unknown as KubeObject };
    const headers = { 'content-type': 'application/json' };
    const body = withoutVersion(wanted);
    const created = (yield {
      method: 'POST',
      path: collectionPath(resource, namespace),
      query,
      headers,
      body,
    }) as ApiResponse;
    if (isFailure(created)) return { change: 'failed', doing: 'creating', status: created.body };
    return { change: 'created', after: created.body as KubeObject };
  }
  if (isFailure(present))
    return { change: 'failed', doing: 'retrieving current configuration of', status: present.body };

  const before = present.body as KubeObject;
  if (query === undefined && patchLocally === undefined) return { change: 'configured', before, after: before };
  const annotation = before.metadata.annotations?.[lastApplied];
  if (annotation === undefined) yield missingAnnotationWarning(resource, name);
  const states = [parsedLastApplied(annotation), wanted, before as unknown as JsonMap] as const;
  // Simplified: a stock kubectl also sends strategic merge patches to an aggregated server that announces them.
  const isStrategic = resourceByKind(apiVersionOf(resource), resource.kind) !== undefined;
  const patch = isStrategic ? threeWayPatch(resource.kind, ...states) : threeWayMergePatch(...states);
  if (Object.keys(patch).length === 0) return { change: 'unchanged', before, after: before };
  const type = isStrategic ? 'strategic-merge' : 'merge';
  if (query === undefined)
    return { change: 'configured', before, after: patchLocally?.(states[2], type, patch) as KubeObject };
  const headers = { 'content-type': `application/${type}-patch+json` };
  const patched = (yield { method: 'PATCH', path, query, headers, body: patch }) as ApiResponse;
  if (isFailure(patched)) return { change: 'failed', doing: 'applying patch of', status: patched.body, patch };
  return { change: 'configured', before, after: patched.body as KubeObject };
}

/**
 * Adds the annotation with the manifest's text. The next apply reads it to find fields that were removed from the
 * manifest.
 */
export function withLastApplied(manifest: JsonMap, encode: (manifest: JsonMap) => string = sortedJson): JsonMap {
  const metadata = isMap(manifest['metadata']) ? manifest['metadata'] : {};
  const { [lastApplied]: _old, ...annotations } = isMap(metadata['annotations']) ? metadata['annotations'] : {};
  // With another text than Go's, an object that a stock kubectl applied would count as changed.
  const escaped = escapedForHtml(encode({ ...manifest, metadata: { ...metadata, annotations } }));
  return { ...manifest, metadata: { ...metadata, annotations: { ...annotations, [lastApplied]: `${escaped}\n` } } };
}

export function parsedLastApplied(annotation: string | undefined): JsonMap {
  if (annotation === undefined) return {};
  try {
    const value: unknown = JSON.parse(annotation);
    return isMap(value) ? value : {};
  } catch {
    // The annotation was written by hand. Treat the object as if nothing had been applied.
    return {};
  }
}
