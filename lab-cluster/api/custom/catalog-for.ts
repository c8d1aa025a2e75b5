// Finds kinds without a server. Reading definitions from files is slow, so callers ask only for those that concern one type.
import { builtInCatalog, type Catalog } from '../catalog.ts';
import type { Kind } from '../kind.ts';

export type TypeName = Pick<Kind, 'apiVersion' | 'kind'>;

/** A catalog with the definitions that have the group or the kind of `type`. Without a type, with all definitions. */
export type CatalogFor = (type?: TypeName) => Catalog;

export const onlyBuiltIn: CatalogFor = () => builtInCatalog;

/** Empty for the core group. */
export function groupOf(apiVersion: string): string {
  return apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
}

/** Does not call `catalogFor` for a type that cannot be custom: the group of a definition contains a dot. */
export function catalogAbout(type: TypeName, catalogFor: CatalogFor): Catalog {
  const mayBeCustom = groupOf(type.apiVersion).includes('.') && !builtInCatalog.isServed(type.apiVersion);
  return mayBeCustom ? catalogFor(type) : builtInCatalog;
}

export function kindOfType(type: TypeName, catalogFor: CatalogFor): Kind | undefined {
  return catalogAbout(type, catalogFor).kindOf(type.apiVersion, type.kind);
}
