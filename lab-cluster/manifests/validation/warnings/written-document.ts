// One document of a file as the model of the application sees it: its valid objects, and the names of those that it cannot read.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { objectOfValidManifest } from '../../application/manifest-object.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { kindsWithPods } from '../../application/workload.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { isTooDense, parseYaml, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { FieldPath, Range } from '../field-ranges.ts';
import type { ManifestReading } from '../read-manifest.ts';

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
  /** A workload with an error, as far as selectors need it. */
  readonly outline?: KubeObject | undefined;
}

/** It lives as long as the file has this text, and computes each result once. */
export class WrittenDocument {
  readonly text: string;
  readonly #reading: ManifestReading;
  readonly #release: Release;
  #content: Content | undefined;
  #parsed: { readonly tree: YamlDocument | undefined } | undefined;

  constructor(text: string, reading: ManifestReading, release: Release) {
    this.#release = release;
    this.text = text;
    this.#reading = reading;
  }

  get content(): Content {
    return (this.#content ??= contentOf(this.text, this.#reading, this.#release));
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
    return { objects: [], unreadable: [{ ...nameIn({ metadata: outline }), kind: outline.kind, ...(isComputed && { name: '' }) }] };
  }
  const objects: WrittenObject[] = [];
  const unreadable: ObjectName[] = [];
  // The code of an error is its field, so it names the item of a List.
  const rejected = new Set(
    problems.flatMap(({ severity, code }) => (severity === 'error' ? [/^(?:items\[\d+\]\.?)*/.exec(code)?.[0].replace(/\.$/, '')] : [])),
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
  const hasDoubtfulLabels = problems.some(({ severity, code }) => severity === 'error' && /label|selector|metadata/i.test(code));
  return { objects, unreadable, outline: objects.length > 0 || hasDoubtfulLabels ? undefined : workloadOutline(value) };
}

/** Only a manifest with a selector counts, because a patch may have just some of the labels. */
function workloadOutline(manifest: unknown): KubeObject | undefined {
  const { kind, namespace, name } = nameIn(manifest);
  const labels = valueAt(manifest, ['spec', 'template', 'metadata', 'labels']);
  const hasLabels = isMap(labels) && Object.values(labels).every((value) => typeof value === 'string' && !/[{$]/.test(value));
  if (!hasLabels || name === '' || !kindsWithPods.includes(kind) || !isMap(valueAt(manifest, ['spec', 'selector']))) return undefined;
  const spec = { template: { metadata: { labels }, spec: { containers: [] } } };
  return { apiVersion: 'apps/v1', kind, metadata: { name, namespace }, spec } as unknown as KubeObject;
}

/** The name is empty if the manifest has none, or if a template computes it. */
export function nameIn(manifest: unknown): ObjectName {
  const text = (field: string): string => {
    const written = stringAt(valueAt(manifest, ['metadata']), field) ?? '';
    return /[{$]/.test(written) ? '' : written;
  };
  return { kind: stringAt(manifest, 'kind') ?? '', namespace: text('namespace') || undefined, name: text('name') };
}
