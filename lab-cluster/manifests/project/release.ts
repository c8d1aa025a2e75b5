// One version of an application: its objects, and where the user wrote them.
import { isClusterScoped } from '../../api/known/projects.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import type { ObjectName } from '../application/model-types.ts';
import { flattenLists } from '../../clients/kubectl/apply.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { resourceByKind } from '../../clients/kubectl/resources.ts';
import { stringAt } from '../../clients/kubectl/values.ts';
import { parseYaml } from '../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { placeOf, underline } from '../validation/field-ranges.ts';
import { isTestHook } from '../validation/is-manifest.ts';
import { lineAt } from '../validation/picture/excerpt.ts';
import { fileText } from '../sources/places.ts';
import { isKeptOfVendored } from './applications/vendored.ts';
import type { FilePlace, ManifestPart, Part, Project, RenderedPart } from './project-types.ts';
import { filledText, writtenRange } from './values/fills.ts';

export interface ReleasePart {
  readonly source: Part;
  /** It cannot be parsed or rendered, so objects may be missing. */
  readonly isUnreadable?: boolean;
  /** The errors of the parser, helm or kustomize that make it so. */
  readonly errors?: readonly string[];
  readonly path: string;
  readonly manifests: readonly unknown[];
  /** The one of them that no file has, because the tool creates it. It is never pruned. */
  readonly createdNamespace?: unknown;
}

/** The applications that are no alternative of another one. */
export function releaseOf({ applications, namespace }: Pick<Project, 'applications' | 'namespace'>): Release {
  return new Release(partsOf(applications), namespace);
}

export function partsOf(applications: Project['applications']): readonly Part[] {
  return applications.flatMap(({ alternativeTo, parts }) => (alternativeTo === undefined ? parts : []));
}

export class Release {
  readonly namespace: string;
  readonly parts: readonly ReleasePart[];
  /** As written: only their kind, API version and name are known to be texts. */
  readonly objects: readonly KubeObject[];
  readonly errors: readonly string[];
  /** Its only error is that it has no manifest. */
  readonly isEmpty: boolean;

  constructor(sources: readonly Part[], namespace: string, convert = (manifest: unknown) => manifest) {
    this.namespace = namespace;
    const parts = sources.map((source) => {
      const read = manifestsOf(source, namespace);
      return { source, ...read, manifests: read.manifests.map(convert) };
    });
    const declared = new Set([
      'default',
      ...parts.flatMap(({ manifests }) =>
        manifests.filter(isNamespace).map((each) => valueAt(each, ['metadata', 'name'])),
      ),
    ]);
    this.parts = parts.map((part) => {
      const { namespace: name, createsNamespace } = part.source;
      // helm creates the namespace of a release itself.
      const isChart = 'rendered' in part.source && part.source.rendered.source.type === 'chart';
      if (!createsNamespace || isChart || name === undefined || declared.has(name)) return part;
      declared.add(name);
      const createdNamespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } };
      return { ...part, createdNamespace, manifests: [createdNamespace, ...part.manifests] };
    });
    const manifests = this.parts.flatMap((part) => part.manifests);
    const errors = parts.flatMap((part) => part.errors ?? []);
    this.objects = manifests.filter(isNamed);
    this.isEmpty = errors.length + manifests.length === 0;
    this.errors = this.isEmpty ? ['error: the files have no objects to rehearse'] : errors;
  }

  isManifestOf(manifest: unknown, { kind, name, namespace }: ObjectName): boolean {
    if (!isNamed(manifest) || manifest.kind !== kind || manifest.metadata.name !== name) return false;
    return namespace === undefined || (manifest.metadata.namespace || this.namespace) === namespace;
  }

  /** Of several manifests of one object, the last one counts. */
  placeOf(object: ObjectName, field: Path): FilePlace | undefined {
    const source = this.#sourceOf(object);
    const isWanted = (item: unknown): boolean => this.isManifestOf(item, object);
    return (
      source &&
      ('text' in source
        ? this.#placeInText(source, object.name, isWanted, field)
        : placeInRendering(source, object, field))
    );
  }

  /**
   * The lines that have a part in a rendered field, such as each value in `repository:tag`. The first is that of
   * `placeOf`.
   */
  linesBehind(
    object: ObjectName,
    field: Path,
  ): readonly { readonly path: string; readonly line: number; readonly text: string }[] {
    const source = this.#sourceOf(object);
    if (source === undefined || 'text' in source) return [];
    const found = source.rendered.sourceOfField(object, field);
    return (found === undefined ? [] : [found, ...found.related]).map((place) => {
      const text = fileText(source.files, place);
      const line = lineAt(text, place.start);
      return { path: place.path, line, text: text.split('\n')[line - 1] ?? '' };
    });
  }

  /** For one of several manifests of an object. */
  placeOfManifest({ source }: ReleasePart, manifest: KubeObject): FilePlace | undefined {
    const { namespace, name } = manifest.metadata;
    const isIt = (item: unknown): boolean => deepEqual(item, inNamespace(manifest, this.namespace));
    return 'text' in source
      ? this.#placeInText(source, name, isIt, [])
      : placeInRendering(source, { kind: manifest.kind, namespace, name }, []);
  }

  /** For a manifest without a name. */
  placeOfUnnamed(path: string, manifest: unknown): FilePlace | undefined {
    const source = this.parts.find((part) => part.path === path)?.source;
    if (source === undefined || 'text' in source)
      return source && this.#placeInText(source, '', (item) => deepEqual(item, manifest), []);
    const name = stringAt(valueAt(manifest, ['metadata']), 'generateName') ?? '';
    return placeInRendering(source, { kind: stringAt(manifest, 'kind') ?? '', name }, []);
  }

  #sourceOf(object: ObjectName): Part | undefined {
    return this.parts.findLast(({ manifests }) => manifests.some((each) => this.isManifestOf(each, object)))?.source;
  }

  /** Only the documents that contain `word` are parsed. */
  #placeInText(
    part: ManifestPart,
    word: string,
    isWanted: (item: unknown) => boolean,
    field: Path,
  ): FilePlace | undefined {
    const { path, text, fills = [], namespace = this.namespace } = part;
    for (const { start, text: own } of splitDocuments(filledText(text, fills)).toReversed()) {
      const [value] = own.includes(word) ? readObjects(own).objects : [];
      const items = flattenLists([value]);
      const index = items.findLastIndex((item) => isWanted(inNamespace(item, namespace)));
      if (index < 0) continue;
      const isItem = items[index] !== value;
      const steps = [...(isItem ? ['items', index] : []), ...(field.length === 0 ? ['kind'] : field)];
      const inside = underline(placeOf(parseYaml(own), steps), own) ?? { start: 0, end: 0 };
      const range = writtenRange({ start: start + inside.start, end: start + inside.end }, fills);
      const whole = writtenRange({ start, end: start + own.length }, fills);
      const isAsWritten = !isItem && text.slice(whole.start, whole.end) === own;
      return { path, ...range, line: lineAt(text, range.start), document: isAsWritten ? whole : undefined };
    }
    return undefined;
  }
}

/** Those of a part with its own namespace get it, so that all others are in that of the release. */
function manifestsOf(source: Part, usual: string): Omit<ReleasePart, 'source'> {
  const isPlain = 'text' in source;
  const path = isPlain ? source.path : source.rendered.source.path;
  if (isPlain && source.isTemplate) return { path, manifests: [] };
  const read = readObjects(
    source.only?.join('\n---\n') ?? (isPlain ? filledText(source.text, source.fills) : source.rendered.text()),
    path,
  );
  const failures = isPlain ? [] : source.rendered.rendering.failures;
  const errors = failures.length > 0 ? failures.map(({ message }) => `error: ${message}`) : read.errors;
  const isApplied = (manifest: unknown): boolean =>
    isPlain ? !source.vendored || isKeptOfVendored(stringAt(manifest, 'kind')) : !isTestHook(manifest);
  const { namespace = usual } = source;
  const manifests = flattenLists(read.objects).filter(isApplied);
  const placed = namespace === usual ? manifests : manifests.map((manifest) => inNamespace(manifest, namespace));
  return { path, isUnreadable: errors.length > 0, errors, manifests: placed };
}

export function inNamespace(manifest: unknown, namespace: string): unknown {
  if (!isNamed(manifest) || manifest.metadata.namespace) return manifest;
  const { apiVersion, kind, metadata } = manifest;
  const isNamespaced =
    resourceByKind(apiVersion, kind)?.namespaced ?? !isClusterScoped(apiVersion.replace(/\/.*/, ''), kind);
  return isNamespaced ? { ...manifest, metadata: { ...metadata, namespace } } : manifest;
}

export function isNamed(manifest: unknown): manifest is KubeObject {
  return [['apiVersion'], ['kind'], ['metadata', 'name']].every((path) => typeof valueAt(manifest, path) === 'string');
}

export function isNamespace(manifest: unknown): boolean {
  return isNamed(manifest) && manifest.apiVersion === 'v1' && manifest.kind === 'Namespace';
}

/** The items of a list in a manifest that the API server has not checked yet. */
export function itemsAt(manifest: unknown, path: Path): readonly unknown[] {
  const value = valueAt(manifest, path);
  return Array.isArray(value) ? value : [];
}

function placeInRendering({ rendered, files }: RenderedPart, object: ObjectName, field: Path): FilePlace | undefined {
  const place = rendered.sourceOfField(object, field);
  return (
    place && { path: place.path, start: place.start, end: place.end, line: lineAt(fileText(files, place), place.start) }
  );
}
