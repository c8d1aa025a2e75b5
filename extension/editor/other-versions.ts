// Finds the files that define an object once more. A folder of samples or attempts has many, and they aren't parts of
// one application. Pure.
import type { KubeObject } from '../../lab-cluster/index.ts';
import type { ManifestFile } from '../../lab-cluster/manifests/validation/warnings/written-document.ts';

/** Also those of invalid manifests, as far as they can be read. */
export function objectsIn(file: ManifestFile | undefined): readonly KubeObject[] {
  return (file?.documents() ?? []).flatMap(({ document }) =>
    document.asMeant.content.objects.map(({ object }) => object),
  );
}

/** The result tells whether a file defines one of `objects`. `namespace` is for those that name none. */
export function definesOneOf(
  objects: readonly KubeObject[],
  namespace: string,
): (file: ManifestFile | undefined) => boolean {
  const keyOf = ({ kind, metadata }: KubeObject): string =>
    `${kind}/${metadata.namespace ?? namespace}/${metadata.name}`;
  // Many files repeat their Namespace.
  const keys = new Set(objects.filter(({ kind }) => kind !== 'Namespace').map(keyOf));
  return (file) => objectsIn(file).some((object) => keys.has(keyOf(object)));
}
