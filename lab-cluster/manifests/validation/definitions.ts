// The CustomResourceDefinitions that the editor and `kubelab check` know: those in files, of the cluster, and bundled
// ones. Pure. A definition in a file is parsed only when a manifest needs it, because real ones are large.
import { customResourceDefinitions } from '../../api/apiextensions/custom-resource-definition/kind.ts';
import { conversionProblem, structuralErrors } from '../../api/apiextensions/custom-resource-definition/structural.ts';
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import { type Catalog, catalogOf } from '../../api/catalog.ts';
import { type CatalogFor, groupOf, type TypeName } from '../../api/custom/catalog-for.ts';
import { loadKnownKinds } from '../../api/known/load-known-kinds.ts';
import { projectOf } from '../../api/known/projects.ts';
import { BASE_RELEASE, NEWEST_RELEASE, type Release } from '../../api/shared/releases/release.ts';
import { conformToKind } from '../../api/validate-object.ts';
import { isMap, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { liveScheme } from './live-edit.ts';
import type { SchemaFolders } from './schema-folders.ts';

const KIND = 'CustomResourceDefinition';

/** The definitions in one text. */
export class FileDefinitions {
  /** Each document that may be a definition. The value is undefined until it is parsed. */
  readonly #documents: Map<string, readonly CustomResourceDefinition[] | undefined>;
  /** The last answers, because a search of all texts takes milliseconds. */
  readonly #found = new Map<string, readonly CustomResourceDefinition[]>();

  /** Unchanged documents of `before` give the same definitions, so what was compiled for them stays valid. */
  constructor(text: string, before?: FileDefinitions) {
    const texts = text.includes(KIND) ? splitDocuments(text).map((segment) => segment.text) : [];
    const known = before === undefined ? undefined : before.#documents;
    this.#documents = new Map(texts.filter((one) => one.includes(KIND)).map((one) => [one, known?.get(one)]));
  }

  get isEmpty(): boolean {
    return this.#documents.size === 0;
  }

  about(type: TypeName | undefined): readonly CustomResourceDefinition[] {
    const key = keyOf(type);
    let found = this.#found.get(key);
    if (found === undefined) {
      const mentions = (text: string): boolean =>
        type === undefined || text.includes(groupOf(type.apiVersion)) || hasKind(text, type.kind);
      const parsed = [...this.#documents.keys()].filter(mentions).flatMap((text) => this.#parse(text));
      if (this.#found.size >= MAX_ANSWERS) this.#found.clear();
      this.#found.set(key, (found = parsed.filter((definition) => concerns(definition, type))));
    }
    return found;
  }

  #parse(text: string): readonly CustomResourceDefinition[] {
    let definitions = this.#documents.get(text);
    if (definitions === undefined) {
      const read = readDocument(text);
      const value = read.ok ? read.value : undefined;
      const items = valueAt(value, ['items']);
      this.#documents.set(text, (definitions = (Array.isArray(items) ? items : [value]).flatMap(usable)));
    }
    return definitions;
  }
}

const MAX_ANSWERS = 100;

function keyOf(type: TypeName | undefined): string {
  return type === undefined ? '' : `${type.apiVersion} ${type.kind}`;
}

function hasKind(text: string, kind: string): boolean {
  return /^\w+$/.test(kind) && new RegExp(`kind["']?: *["']?${kind}\\b`).test(text);
}

function concerns({ spec }: CustomResourceDefinition, type: TypeName | undefined): boolean {
  return type === undefined || spec.group === groupOf(type.apiVersion) || spec.names.kind === type.kind;
}

/** A definition counts if it has its names and structural schemas, even while it has other errors. Changes `value`. */
function usable(value: unknown): readonly CustomResourceDefinition[] {
  if (!isMap(value) || value['kind'] !== KIND || value['apiVersion'] !== customResourceDefinitions.apiVersion)
    return [];
  const conformed = conformToKind(customResourceDefinitions, value, NEWEST_RELEASE);
  if (!conformed.ok) return [];
  const definition = conformed.value.object as CustomResourceDefinition;
  customResourceDefinitions.setDefaults?.(definition, NEWEST_RELEASE);
  const { group, names, versions = [] } = definition.spec;
  const isStructural = versions.every(
    ({ schema: { openAPIV3Schema: schema } = {} }) =>
      schema !== undefined && conversionProblem(schema) === undefined && structuralErrors(schema, '').length === 0,
  );
  if (!group || names.plural === '' || names.kind === '' || versions.length === 0 || !isStructural) return [];
  const status = { acceptedNames: names, storedVersions: [] };
  return [{ ...definition, metadata: { ...definition.metadata, name: `${names.plural}.${group}` }, status }];
}

export class Definitions {
  /** The release that manifests are checked for. After a change, readers check their documents again. */
  release: Release;
  readonly #files = new Map<string, FileDefinitions>();
  #cluster: ReadonlyMap<string, CustomResourceDefinition> = new Map();
  readonly #schemas: SchemaFolders | undefined;

  constructor(schemas?: SchemaFolders, release = BASE_RELEASE) {
    this.release = release;
    this.#schemas = schemas;
  }

  /** Null removes the file. Returns whether its definitions may have changed. */
  setFile(file: string, text: string | null): boolean {
    const before = this.#files.get(file);
    const found = new FileDefinitions(text ?? '', before);
    if (found.isEmpty) return this.#files.delete(file);
    this.#files.set(file, found);
    return true;
  }

  /**
   * Keeps those of `names`, and adds or replaces `changed`. Returns the number of definitions that the cluster now has
   * here.
   */
  setCluster(names: readonly string[], changed: readonly CustomResourceDefinition[]): number {
    const all = [...names.flatMap((name) => this.#cluster.get(name) ?? []), ...changed];
    this.#cluster = new Map(all.map((definition) => [definition.metadata.name, definition]));
    return this.#cluster.size;
  }

  /**
   * The kinds for the manifests in `file`. Of several definitions with one name, that in the file wins, then that in
   * the nearest other file, then that of the cluster, of a schema folder, and of kubelab. For an object that is open
   * from the cluster, only the cluster counts.
   */
  catalogFor(file: string, own: () => FileDefinitions): CatalogFor {
    const { release } = this;
    const catalogs = new Map<string, Catalog>();
    const compute = (type: TypeName | undefined): Catalog => {
      const stored = [...this.#cluster.values()].filter((definition) => concerns(definition, type));
      if (file.startsWith(`${liveScheme}:`)) return catalogOf(stored, [], release);
      const others = [...this.#files].filter(([other]) => other !== file);
      others.sort(
        ([left], [right]) => sharedFolders(left, file) - sharedFolders(right, file) || (left < right ? 1 : -1),
      );
      const written = [...others.flatMap(([, definitions]) => definitions.about(type)), ...own().about(type)];
      const defined = new Set([...stored, ...written].map(groupAndKind));
      const fallbacks = [...bundledFor(type), ...[(type && this.#schemas?.definitionOf(type, release)) ?? []].flat()];
      return catalogOf(
        stored,
        [...fallbacks.filter((definition) => !defined.has(groupAndKind(definition))), ...written],
        release,
      );
    };
    const catalogFor: CatalogFor = (type) => {
      const catalog = catalogs.get(keyOf(type)) ?? compute(type);
      catalogs.set(keyOf(type), catalog);
      return catalog;
    };
    return Object.assign(catalogFor, { release });
  }
}

function groupAndKind({ spec }: CustomResourceDefinition): string {
  return `${spec.group}/${spec.names.kind}`;
}

function bundledFor(type: TypeName | undefined): readonly CustomResourceDefinition[] {
  if (type === undefined) return loadKnownKinds()();
  const group = groupOf(type.apiVersion);
  return projectOf(group, type.kind) === undefined ? [] : loadKnownKinds()(group);
}

function sharedFolders(left: string, right: string): number {
  const [one, other] = [left.split(/[\\/]/), right.split(/[\\/]/)];
  return one.findIndex((folder, at) => folder !== other[at]);
}
