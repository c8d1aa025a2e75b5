// Finds the Namespaces that one `kubectl apply` would create after an object in them. The runner creates them first,
// and so never fails there.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { SYSTEM_NAMESPACES } from '../../components/apiserver/bootstrap/bootstrap.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { isNamespace } from '../../manifests/project/release.ts';

/** `first` is the object that kubectl would reject. */
export function lateNamespacesIn(
  objects: readonly KubeObject[],
  namespaceOf: (object: KubeObject) => string | undefined,
): readonly { readonly object: KubeObject; readonly first: KubeObject }[] {
  const byName = grouped(objects, (object) => [
    isNamespace(object) ? object.metadata.name : (namespaceOf(object) ?? ''),
  ]);
  return [...byName].flatMap(([name, [first, ...later]]) => {
    if (first === undefined || isNamespace(first) || SYSTEM_NAMESPACES.includes(name)) return [];
    return later.filter(isNamespace).map((object) => ({ object, first }));
  });
}
