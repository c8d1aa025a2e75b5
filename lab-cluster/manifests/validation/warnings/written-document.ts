// One document of a file as the model of the application sees it: its valid objects, and the names of those that it
// cannot read.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { objectOfValidManifest } from '../../application/manifest-object.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { isTooDense, parseYaml, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { MeantObject } from '../explain/mistake-types.ts';
import type { FieldPath, Range } from '../field-ranges.ts';
import type { ManifestReading } from '../read-manifest.ts';
import { noteErrors } from './doubts.ts';

export interface WrittenObject {
  /** As the author wrote it. */
  readonly manifest: JsonMap;
  /** With the defaults of the API server. */
  readonly object: KubeObject;
  /** The path of the object in its document. Only the items of a List have one. */
  readonly root: FieldPath;
  readonly release: Release;
}

/** A document, and the offset of its text in the file. */
export interface PlacedDocument {
  readonly start: number;
  readonly document: WrittenDocument;
}

/** It is replaced when its text changes. */
export interface ManifestFile {
  readonly text: string;
  /** Called only when an application needs the file. */
  documents(): readonly PlacedDocument[];
  /** Files with the same text here form one application. Default: the file's folder. */
  readonly group?: string;
  /** In a picture: the namespace of its objects that name none, if the file has one of its own. */
  readonly namespace?: string | undefined;
  /** Only for the output of a chart or an overlay: where the user wrote a part of it. */
  readonly writtenAt?: (range: Range) => WrittenPart | undefined;
}

export interface WrittenPart extends Range {
  readonly file: string;
  /** The text of that file. */
  readonly text: string;
  /** Whether a comment there switches this warning off. */
  isOff(name: string): boolean;
}

export interface Content {
  readonly objects: readonly WrittenObject[];
  readonly unreadable: readonly ObjectName[];
}

/** It lives as long as the file has this text, and computes each result once. */
export class WrittenDocument {
  readonly text: string;
  readonly #reading: ManifestReading;
  readonly #release: Release;
  #content: Content | undefined;
  #asMeant: WrittenDocument | undefined;
  #parsed: { readonly tree: YamlDocument | undefined } | undefined;

  constructor(text: string, reading: ManifestReading, release: Release) {
    this.#release = release;
    this.text = text;
    this.#reading = reading;
  }

  get content(): Content {
    return (this.#content ??= contentOf(this.text, this.#reading, this.#release));
  }

  /**
   * The same text, with the valid fields of an object that has errors. Only warnings use it, because the server would
   * store nothing.
   */
  get asMeant(): WrittenDocument {
    if (this.#reading.meant === undefined || this.content.objects.length > 0) return this;
    if (this.#asMeant === undefined) {
      this.#asMeant = new WrittenDocument(this.text, this.#reading, this.#release);
      this.#asMeant.#content = meantContent(this.#reading.meant, this.#release) ?? this.content;
    }
    return this.#asMeant;
  }

  /** The fields in which `asMeant` may differ from the text. */
  get faultyFields(): readonly FieldPath[] {
    const { corrected = [], unknown = [] } = this.#reading.meant ?? {};
    return [...corrected, ...unknown];
  }

  /** The offset of its first error. */
  get errorStart(): number | undefined {
    return this.#reading.problems.find(({ severity }) => severity === 'error')?.start;
  }

  /** Undefined if it would take seconds. */
  get tree(): YamlDocument | undefined {
    return (this.#parsed ??= { tree: isTooDense(this.text) ? undefined : parseYaml(this.text) }).tree;
  }
}

function contentOf(text: string, { outline, problems, value }: ManifestReading, release: Release): Content {
  if (outline === undefined) return { objects: [], unreadable: [] };
  if (value === undefined) {
    // Of `web-{{ .Release.Name }}`, the outline has only the beginning.
    const isComputed = outline.isTemplate && ['{', '$'].some((sign) => text.includes(`${outline.name}${sign}`));
    return {
      objects: [],
      unreadable: [{ ...nameIn({ metadata: outline }), kind: outline.kind, ...(isComputed && { name: '' }) }],
    };
  }
  const objects: WrittenObject[] = [];
  const unreadable: ObjectName[] = [];
  // The code of an error is its field, so it names the item of a List.
  const rejected = new Set(
    problems.flatMap(({ severity, code }) =>
      severity === 'error' ? [/^(?:items\[\d+\]\.?)*/.exec(code)?.[0].replace(/\.$/, '')] : [],
    ),
  );
  const collect = (manifest: unknown, root: FieldPath, field: string): void => {
    if (!isMap(manifest)) return;
    const { items } = manifest;
    if (Array.isArray(items) && stringAt(manifest, 'kind')?.endsWith('List') === true) {
      const prefix = field === '' ? '' : `${field}.`;
      for (const [index, item] of items.entries()) collect(item, [...root, 'items', index], `${prefix}items[${index}]`);
      return;
    }
    const object = rejected.has(field) ? undefined : objectOfValidManifest(manifest, release);
    if (object === undefined) unreadable.push(nameIn(manifest));
    else objects.push({ manifest, object, root, release });
  };
  collect(value, [], '');
  return { objects, unreadable };
}

function meantContent(meant: MeantObject, release: Release): Content | undefined {
  const { value: manifest } = meant;
  const hasName = !meant.unknown.some(
    ([part, field]) => part === 'metadata' && field !== 'labels' && field !== 'annotations',
  );
  const object = hasName ? objectOfValidManifest(manifest, release) : undefined;
  if (object === undefined || !isMap(manifest)) return undefined;
  noteErrors(object, meant);
  return { objects: [{ manifest, object, root: [], release }], unreadable: [] };
}

/** The name is empty if the manifest has none, or if a template computes it. */
export function nameIn(manifest: unknown): ObjectName {
  const text = (field: string): string => {
    const written = stringAt(valueAt(manifest, ['metadata']), field) ?? '';
    return /[{$]/.test(written) ? '' : written;
  };
  return { kind: stringAt(manifest, 'kind') ?? '', namespace: text('namespace') || undefined, name: text('name') };
}
