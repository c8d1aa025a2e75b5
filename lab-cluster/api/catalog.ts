// The kinds of one cluster: those of its release, and those of its CustomResourceDefinitions. A catalog never changes.
// Another definition makes another catalog, which costs little, because its indexes are built on first use.
import type { CustomResourceDefinition } from './apiextensions/custom-resource-definition/types.ts';
import { hasCondition } from './custom/conditions.ts';
import { kindsOfDefinition } from './custom/kinds.ts';
import type { Kind } from './kind.ts';
import { perRelease } from './shared/releases/per-release.ts';
import { BASE_RELEASE, type Release } from './shared/releases/release.ts';
import { hasGoType } from './shared/schema/go-types.ts';
import * as registry from './registry.ts';

export class Catalog {
  readonly release: Release;
  readonly #stored: readonly CustomResourceDefinition[];
  readonly #drafts: readonly CustomResourceDefinition[];
  #byName: ReadonlyMap<string, CustomResourceDefinition> | undefined;
  #customKinds: readonly Kind[] | undefined;
  #kinds: readonly Kind[] | undefined;
  #byKindName: ReadonlyMap<string, Kind> | undefined;

  constructor(
    stored: readonly CustomResourceDefinition[],
    drafts: readonly CustomResourceDefinition[],
    release: Release,
  ) {
    this.release = release;
    this.#stored = stored;
    this.#drafts = drafts;
  }

  /** The built-in kinds come first. */
  get kinds(): readonly Kind[] {
    return (this.#kinds ??= [...registry.kinds.filter((kind) => isServedBy(kind, this.release)), ...this.customKinds]);
  }

  /** One for each served version of each definition. The preferred version of a definition comes first. */
  get customKinds(): readonly Kind[] {
    return (this.#customKinds ??= [...this.#definitions.values()].flatMap((definition) =>
      servedKinds(definition, this.release),
    ));
  }

  /** Finds a kind by the names in a URL. */
  kindOfResource(group: string, version: string, plural: string): Kind | undefined {
    return (
      this.#served(registry.kindOfResource(group, version, plural)) ??
      this.versionsOf(`${plural}.${group}`).find((kind) => kind.version === version && kind.group === group)
    );
  }

  /** Finds a kind by the names in a manifest. */
  kindOf(apiVersion: string, name: string): Kind | undefined {
    const builtIn = this.#served(registry.kindOf(apiVersion, name));
    if (builtIn !== undefined) return builtIn;
    this.#byKindName ??= new Map(this.customKinds.map((kind) => [`${kind.apiVersion}/${kind.kind}`, kind]));
    return this.#byKindName.get(`${apiVersion}/${name}`);
  }

  /**
   * Finds a kind by the first part of an object's name in traces. A custom kind is returned in its preferred version.
   */
  kindOfCollection(collection: string): Kind | undefined {
    return this.versionsOf(collection)[0] ?? registry.kinds.find((kind) => kind.collection === collection);
  }

  /** Finds a kind by the names that kubectl accepts. Built-in kinds win. */
  findKind(word: string): Kind | undefined {
    return registry.findAmong(this.kinds, word);
  }

  isServed(apiVersion: string): boolean {
    return this.kinds.some((kind) => kind.apiVersion === apiVersion);
  }

  isServedGroup(group: string): boolean {
    return this.kinds.some((kind) => kind.group === group);
  }

  /** Undefined for built-in kinds. */
  definitionOf(kind: Kind): CustomResourceDefinition | undefined {
    return kind.custom === undefined ? undefined : this.#definitions.get(kind.resource);
  }

  /** Whether the catalog was made of exactly these stored definitions. */
  isOf(stored: readonly CustomResourceDefinition[]): boolean {
    return stored.length === this.#stored.length && stored.every((definition, at) => definition === this.#stored[at]);
  }

  #served(kind: Kind | undefined): Kind | undefined {
    return kind !== undefined && isServedBy(kind, this.release) ? kind : undefined;
  }

  get #definitions(): ReadonlyMap<string, CustomResourceDefinition> {
    if (this.#byName === undefined) {
      const served = [...this.#stored.filter((definition) => hasCondition(definition, 'Established')), ...this.#drafts];
      this.#byName = new Map(served.map((definition) => [definition.metadata.name, definition]));
    }
    return this.#byName;
  }

  /** The served versions of a custom resource, such as `boats.harbor.example`. */
  versionsOf(resource: string): readonly Kind[] {
    const definition = this.#definitions.get(resource);
    return definition === undefined ? [] : servedKinds(definition, this.release);
  }
}

export function isServedBy(kind: Kind, release: Release): boolean {
  return kind.needs === undefined || (release.has(kind.needs) && hasGoType(kind, release));
}

/** A definition cannot add kinds to a built-in version of a group, because the server of that version answers first. */
function servedKinds(definition: CustomResourceDefinition, release: Release): readonly Kind[] {
  const kinds = kindsOfDefinition(definition);
  if (!registry.isServedGroup(definition.spec.group)) return kinds;
  return overlapsBuiltIn(definition)
    ? []
    : kinds.filter((kind) => !builtInCatalogOf(release).isServed(kind.apiVersion));
}

export function overlapsBuiltIn({ metadata }: CustomResourceDefinition): boolean {
  return registry.kinds.some(({ resource }) => resource === metadata.name);
}

/** The catalog of a cluster without custom resources. */
export const builtInCatalogOf = perRelease((release) => new Catalog([], [], release));

/** For callers that name no release. */
export const builtInCatalog = builtInCatalogOf(BASE_RELEASE);

/**
 * Stored definitions count once they are established. Drafts, such as files in the editor, count at once and replace
 * stored ones.
 */
export function catalogOf(
  stored: readonly CustomResourceDefinition[],
  drafts: readonly CustomResourceDefinition[] = [],
  release = BASE_RELEASE,
): Catalog {
  return stored.length + drafts.length === 0 ? builtInCatalogOf(release) : new Catalog(stored, drafts, release);
}
