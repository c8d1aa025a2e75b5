// What the editor knows beyond the file: the manifests of the workspace and the objects of the cluster. Pure.
import { type CatalogFor, onlyBuiltIn } from '../../../api/custom/catalog-for.ts';
import type { JsonMap } from '../../../clients/kubectl/values.ts';
import { FileObjects, type KnownObject } from './known-objects.ts';
import { type FoundTarget, findTargets, type Reference } from './references.ts';

export interface Surroundings {
  /** The namespace of objects that name none. */
  readonly namespace: string;
  /** The objects outside the file: first those of the workspace, then those of the cluster. */
  objects(kinds: readonly string[]): readonly KnownObject[];
  /** The images that the workspace describes. */
  images(): readonly string[];
  /** The images that come with the lab. Their tags are ordered newest first, and empty if every tag exists. */
  knownImages(): readonly { readonly name: string; readonly tags: readonly string[] }[];
  /** The kinds, with the custom ones of the file, the workspace and the cluster. */
  readonly catalogFor: CatalogFor;
}

export const noSurroundings: Surroundings = {
  namespace: 'default',
  objects: () => [],
  images: () => [],
  knownImages: () => [],
  catalogFor: onlyBuiltIn,
};

/** What a reference of `object` can name. Targets in `text`, its own file, come first. */
export function targetsOf(
  reference: Reference,
  object: JsonMap,
  text: string,
  around: Surroundings,
): readonly FoundTarget[] {
  const { kinds } = reference;
  const known = kinds.length === 0 ? [] : [...new FileObjects(text).ofKinds(kinds), ...around.objects(kinds)];
  return findTargets(reference, object, known, around.namespace);
}
