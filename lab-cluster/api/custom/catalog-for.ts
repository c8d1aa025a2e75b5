// Finds kinds without a server. Reading definitions from files is slow, so callers ask only for those that concern one
// type.
import { builtInCatalogOf, type Catalog } from '../catalog.ts';
import type { Kind } from '../kind.ts';
import { BASE_RELEASE, type Release } from '../shared/releases/release.ts';

export type TypeName = Pick<Kind, 'apiVersion' | 'kind'>;

/** A catalog with the definitions that have the group or the kind of `type`. Without a type, with all definitions. */
export interface CatalogFor {
  (type?: TypeName): Catalog;
  /** The release of all its catalogs. Absent for `BASE_RELEASE`. */
  readonly release?: Release;
}

export function onlyBuiltInOf(release: Release): CatalogFor {
  return Object.assign(() => builtInCatalogOf(release), { release });
}

export const onlyBuiltIn = onlyBuiltInOf(BASE_RELEASE);

/** Empty for the core group. */
export function groupOf(apiVersion: string): string {
  return apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
}

/** Does not call `catalogFor` for a type that cannot be custom: the group of a definition contains a dot. */
export function catalogAbout(type: TypeName, catalogFor: CatalogFor): Catalog {
  const builtIn = builtInCatalogOf(catalogFor.release ?? BASE_RELEASE);
  const mayBeCustom = groupOf(type.apiVersion).includes('.') && !builtIn.isServed(type.apiVersion);
  return mayBeCustom ? catalogFor(type) : builtIn;
}

export function kindOfType(type: TypeName, catalogFor: CatalogFor): Kind | undefined {
  return catalogAbout(type, catalogFor).kindOf(type.apiVersion, type.kind);
}
