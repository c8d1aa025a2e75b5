// Finds what the user is typing in a manifest: a key or a value, and its path. It replaces the word at the cursor by a
// marker and parses the result. If the document has other errors, the indentation decides. Pure.
import { isMap, type JsonMap, valueAt } from '../../../clients/kubectl/values.ts';
import { isTooDense, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type Segment, splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import type { FieldPath, Range } from '../field-ranges.ts';
import { placeByLines } from './path-by-lines.ts';

const MARK = 'kubelabCursor';

export interface Cursor {
  /** The word at the cursor, in the file. */
  readonly word: Range;
  /** The text of the line before and after the word. */
  readonly lead: string;
  readonly rest: string;
  /** The document, without the word. */
  readonly segment: Segment;
  /** True if the document has nothing but the word and comments. */
  readonly isAlone: boolean;
  readonly at: 'key' | 'value';
  /** For a key: the path of its map. For a value: its own path. */
  readonly path: FieldPath;
  /** The manifest without the entry at the cursor. If the document cannot be parsed, only its type. */
  readonly object: JsonMap;
  readonly siblings: ReadonlySet<string>;
  readonly isInList: boolean;
}

export function segmentAt(text: string, offset: number): Segment | undefined {
  return splitDocuments(text).findLast(
    (segment) => segment.start <= offset && offset <= segment.start + segment.text.length,
  );
}

export function cursorAt(text: string, offset: number): Cursor | undefined {
  const lineStart = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const before = text.slice(lineStart, offset);
  const after = /^[^\r\n]*/.exec(text.slice(offset, offset + 1000))?.[0] ?? '';
  if (before.length > 1000 || /(?:^|\s)#|^---/.test(before)) return undefined;
  const typed = /[^\s"'{}[\],]*$/.exec(before)?.[0] ?? '';
  const lead = before.slice(0, before.length - typed.length);
  const isValue = /:\s+["']?$|["']$/.test(lead);
  if (!isValue && typed.endsWith(':')) return undefined;
  const tail = (isValue ? /^[^\s"'{}[\],]*/ : /^[^\s"'{}[\],:]*/).exec(after)?.[0] ?? '';
  const word = { start: offset - typed.length, end: offset + tail.length };
  const rest = after.slice(tail.length);
  const marker = /^\s*(?:- +)*$/.test(lead) && !rest.startsWith(':') ? `${MARK}: ` : MARK;
  const marked = segmentAt(text.slice(0, word.start) + marker + text.slice(word.end), word.start);
  if (marked === undefined || isTooDense(marked.text)) return undefined;
  const [head, foot] = [
    marked.text.slice(0, word.start - marked.start),
    marked.text.slice(word.start - marked.start + marker.length),
  ];
  const segment = { start: marked.start, text: head + foot };
  const isAlone = lead === '' && splitDocuments(segment.text).length === 0;
  const read = readDocument(marked.text);
  const place = read.ok ? placeInValue(read.value) : placeInLines(head, foot);
  return place && { word, lead, rest, segment, isAlone, ...place };
}

type Place = Pick<Cursor, 'at' | 'path' | 'object' | 'siblings' | 'isInList'>;

function placeInValue(value: unknown): Place | undefined {
  const found = takeMark(value, []);
  if (found === undefined) return undefined;
  const isInList = found.path[0] === 'items' && found.path.length > 1;
  const object = isInList ? valueAt(value, found.path.slice(0, 2)) : value;
  const map = valueAt(value, found.path);
  const siblings = new Set(isMap(map) ? Object.keys(map) : []);
  return isMap(object)
    ? { at: found.at, path: found.path.slice(isInList ? 2 : 0), object, siblings, isInList }
    : undefined;
}

/** Finds the marker, and removes it from the value. */
function takeMark(value: unknown, path: FieldPath): Pick<Place, 'at' | 'path'> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  for (const [key, inner] of Object.entries(value)) {
    const below = [...path, Array.isArray(value) ? Number(key) : key];
    if (key === MARK || inner === MARK) {
      Reflect.deleteProperty(value, key);
      return key === MARK ? { at: 'key', path } : { at: 'value', path: below };
    }
    const found = takeMark(inner, below);
    if (found !== undefined) return found;
  }
  return undefined;
}

function placeInLines(head: string, foot: string): Place | undefined {
  const place = placeByLines(head, foot);
  if (place === undefined) return undefined;
  const common = { object: typeByLines(head + foot), siblings: place.siblings, isInList: false };
  return place.key === undefined
    ? { ...common, at: 'key', path: place.parent }
    : { ...common, at: 'value', path: [...place.parent, place.key] };
}

/** The apiVersion and kind of a text that cannot be parsed. */
export function typeByLines(text: string): JsonMap {
  return {
    apiVersion: /^apiVersion:[ ]*["']?([\w./-]+)/m.exec(text)?.[1],
    kind: /^kind:[ ]*["']?(\w+)/m.exec(text)?.[1],
  };
}
