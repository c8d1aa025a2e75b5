// Finds what the value at a position refers to: in its own file, otherwise in the workspace, otherwise in the cluster.
// Pure.
import { type ObjectRef, refOfManifest, usualApiVersion } from '../../../clients/kubectl/resources.ts';
import { isMap, type JsonMap, valueAt } from '../../../clients/kubectl/values.ts';
import { parseYaml, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { Segment } from '../../../clients/kubectl/yaml-text.ts';
import { type FieldPath, pathAt, placeOf, type Range } from '../field-ranges.ts';
import { segmentAt } from './cursor.ts';
import { entriesAt, kindOf, nameOf, namespaceOf } from './known-objects.ts';
import { type FoundTarget, labelsReference, referenceAt } from './references.ts';
import { type Surroundings, targetsOf } from './surroundings.ts';

export type Definition =
  /** `file` is absent for the same file. */
  | ({ readonly in: 'file'; readonly file?: string } & Range)
  | { readonly in: 'cluster'; readonly ref: ObjectRef; readonly path: FieldPath };

/** Finding a position needs a slow parser, and a longer list helps no reader. */
const MAX_DEFINITIONS = 20;

/** A field of a manifest that can be parsed. */
interface WrittenField {
  readonly segment: Segment;
  /** The path of the object in its document, and of the field in the object. */
  readonly root: FieldPath;
  readonly path: FieldPath;
  readonly object: JsonMap;
  readonly isOnKey: boolean;
}

function fieldAtOffset(text: string, offset: number): WrittenField | undefined {
  const segment = segmentAt(text, offset);
  const read = segment && readDocument(segment.text);
  if (segment === undefined || read?.ok !== true) return undefined;
  const { path, onKey } = pathAt(parseYaml(segment.text), offset - segment.start);
  const root = path[0] === 'items' ? path.slice(0, 2) : [];
  const object = valueAt(read.value, root);
  return isMap(object)
    ? { segment, root, path: path.slice(root.length), object, isOnKey: onKey !== undefined }
    : undefined;
}

export function definitionsAt(text: string, offset: number, around: Surroundings): readonly Definition[] {
  const field = fieldAtOffset(text, offset);
  if (field === undefined) return [];
  const found = namedTargets(field, text, around);
  const distance = ({ source }: FoundTarget): number =>
    source === undefined ? 0 : source.written === undefined ? 2 : source.written.file === undefined ? 0 : 1;
  const nearest = Math.min(...found.map(distance));
  return found
    .filter((target) => distance(target) === nearest)
    .slice(0, MAX_DEFINITIONS)
    .flatMap((target) => definitionOf(target, field));
}

function namedTargets({ object, path }: WrittenField, text: string, around: Surroundings): readonly FoundTarget[] {
  const value = valueAt(object, path);
  if (typeof value !== 'string' && typeof value !== 'number') return [];
  const reference = referenceAt(object, path);
  if (reference !== undefined)
    return targetsOf(reference, object, text, around).filter((target) => target.value === value);
  const map = path.slice(0, -1);
  const selector = labelsReference(object, map);
  const labels = selector === undefined ? [] : targetsOf(selector, object, text, around);
  const same = labels.filter((target) => target.label === path.at(-1) && target.value === value);
  // A manifest's own label comes first from the template or the selector, then from its metadata.
  if (selector?.kinds.length === 0) return same.slice(0, 1);
  const hasAll = ({ source, path: own }: FoundTarget): boolean =>
    entriesAt(object, map).every(([key, wanted]) => valueAt(source?.object, [...own.slice(0, -1), key]) === wanted);
  return same.filter(hasAll);
}

function definitionOf({ source, path }: FoundTarget, field: WrittenField): readonly Definition[] {
  const written = source === undefined ? field : source.written;
  if (written !== undefined) {
    const { start, end } = rangeOfField(written.segment.text, [...written.root, ...path]);
    const file = source?.written?.file;
    return [
      {
        in: 'file',
        start: written.segment.start + start,
        end: written.segment.start + end,
        ...(file !== undefined && { file }),
      },
    ];
  }
  const kind = kindOf(source?.object);
  const names = {
    apiVersion: usualApiVersion(kind) ?? '',
    kind,
    name: nameOf(source?.object),
    namespace: namespaceOf(source?.object) ?? '',
  };
  const ref = refOfManifest(names, 'default');
  return ref === undefined ? [] : [{ in: 'cluster', ref, path }];
}

/** The key of a field in the text of one document, or that of its nearest parent. */
export function rangeOfField(text: string, path: FieldPath): Range {
  const { key, value } = placeOf(parseYaml(text), path);
  return key ?? value ?? { start: 0, end: 0 };
}
