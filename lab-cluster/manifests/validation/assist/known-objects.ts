// The objects that a manifest can refer to: those in its file, in the workspace and in the cluster. Pure.
import { POD_PATHS } from '../../application/workload.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type Segment, splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import type { FieldPath } from '../field-ranges.ts';

export interface KnownObject {
  readonly object: JsonMap;
  /** Absent for an object of the cluster. */
  readonly written?: {
    /** The URI of a file of the workspace. Absent for the file that is being edited. */
    readonly file?: string;
    readonly segment: Segment;
    /** The path of the object in its document. Only the items of a List have one. */
    readonly root: FieldPath;
  };
}

/** The objects of one file. A document is parsed only when its kind is asked for. */
export class FileObjects {
  readonly text: string;
  readonly segments: readonly Segment[];
  readonly #file: string | undefined;
  readonly #read = new Map<Segment, readonly KnownObject[]>();

  constructor(text: string, file?: string) {
    this.text = text;
    this.#file = file;
    this.segments = splitDocuments(text);
  }

  ofKinds(kinds: readonly string[]): readonly KnownObject[] {
    const mention = new RegExp(`kind["']?: *["']?(?:${kinds.join('|')})\\b`);
    return this.segments
      .filter(({ text }) => mention.test(text))
      .flatMap((segment) => this.objectsOf(segment))
      .filter(({ object }) => kinds.includes(kindOf(object)));
  }

  all(): readonly KnownObject[] {
    return this.segments.flatMap((segment) => this.objectsOf(segment));
  }

  /** Empty if the document cannot be parsed. */
  objectsOf(segment: Segment): readonly KnownObject[] {
    const known = this.#read.get(segment);
    if (known !== undefined) return known;
    const read = readDocument(segment.text);
    const value = read.ok ? read.value : undefined;
    const items = valueAt(value, ['items']);
    const roots: readonly FieldPath[] = Array.isArray(items) ? items.map((_, index) => ['items', index]) : [[]];
    const objects = roots.flatMap((root) => {
      const object = valueAt(value, root);
      return isMap(object)
        ? [{ object, written: { segment, root, ...(this.#file !== undefined && { file: this.#file }) } }]
        : [];
    });
    this.#read.set(segment, objects);
    return objects;
  }
}

export function kindOf(object: unknown): string {
  return stringAt(object, 'kind') ?? '';
}

export function nameOf(object: unknown): string {
  return stringAt(valueAt(object, ['metadata']), 'name') ?? '';
}

/** Undefined if the object names none. */
export function namespaceOf(object: unknown): string | undefined {
  return stringAt(valueAt(object, ['metadata']), 'namespace');
}

export function entriesAt(value: unknown, path: FieldPath): readonly (readonly [string, unknown])[] {
  const found = valueAt(value, path);
  return isMap(found) ? Object.entries(found) : [];
}

/** The paths of the items of the list at `path`. */
export function itemPaths(value: unknown, path: FieldPath): readonly FieldPath[] {
  const found = valueAt(value, path);
  return Array.isArray(found) ? found.map((_, index) => [...path, index]) : [];
}

/** The path of the map with the `metadata` and `spec` of an object's pods. */
export function podPathOf(object: unknown): FieldPath | undefined {
  return POD_PATHS.get(kindOf(object));
}

/** `spec.containers.image` for `spec.containers[0].image`. */
export function dotted(path: FieldPath): string {
  return path.filter((step) => typeof step === 'string').join('.');
}
