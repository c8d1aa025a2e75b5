// The annotations of `buildMetadata`, which name the file or the generator of an object, and the transformers that ran
// over it.
import { type Folder, pathFromTop } from './reading/folder.ts';
import type { Kustomization } from './reading/kustomization-types.ts';
import { idOf, type Resource, type Resources } from './resources.ts';

/** `plugin` is the configuration of a generator or transformer that is no field of the kustomization. */
export function configuredBy(folder: Folder, path: string, kind: string, plugin?: Resource): string {
  const { name = '', namespace = '' } = plugin === undefined ? {} : idOf(plugin);
  const lines = Object.entries({ apiVersion: 'builtin', kind, name, namespace }).map(
    ([key, text]) => text && `  ${key}: ${text}\n`,
  );
  return `configuredIn: ${pathFromTop(folder, path)}\nconfiguredBy:\n${lines.join('')}`;
}

/** kustomize notes a transformer in every object, also in those that it leaves as they are. */
export function noteTransformer(resources: Resources, description: string): void {
  const item = `- ${description.replaceAll(/\n(?=.)/g, '\n  ')}`;
  for (const resource of resources.all) resource.transformations = `${resource.transformations ?? ''}${item}`;
}

/** In the order in which they run. */
export function transformersOf(file: Kustomization): readonly string[] {
  const labels = file.labels?.length ?? 0;
  const counts = {
    PatchStrategicMerge: file.patchesStrategicMerge?.length && 1,
    Patch: file.patches?.length,
    Namespace: file.namespace && 1,
    Prefix: file.namePrefix && 1,
    Suffix: file.nameSuffix && 1,
    Label: labels + Object.keys(file.commonLabels ?? {}).length && labels + 1,
    Annotations: Object.keys(file.commonAnnotations ?? {}).length && 1,
    PatchJson6902: file.patchesJson6902?.length,
    ReplicaCount: file.replicas?.length,
    ImageTag: (file.images?.length ?? 0) + (file.imageTags?.length ?? 0),
    Replacement: file.replacements?.length && 1,
  };
  return Object.entries(counts).flatMap(([kind, count]) =>
    Array.from({ length: count || 0 }, () => `${kind}Transformer`),
  );
}
