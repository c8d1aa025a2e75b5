// Finds the characters in the text for a field path: the key for an unknown field, the value for an invalid one. Pure
// functions.
import { isAlias, isMap, isNode, isScalar, isSeq, type Node, type Pair, type YAMLMap } from 'yaml';
import { keyText, type YamlDocument } from '../../clients/kubectl/yaml-documents.ts';

export type FieldPath = readonly (string | number)[];

export interface Range {
  readonly start: number;
  readonly end: number;
}

/** The ranges of a field's key and value, and whether the complete path exists in the text. */
export interface FieldPlace {
  readonly key: Range | undefined;
  readonly value: Range | undefined;
  readonly node: Node | undefined;
  readonly complete: boolean;
}

/** The place of `path`, or of its nearest parent in the text. */
export function placeOf(document: YamlDocument, path: FieldPath): FieldPlace {
  let node: Node | undefined = document.contents ?? undefined;
  let key: Range | undefined;
  for (const step of path) {
    const next = child(document, node, step);
    if (next === undefined) return { key, value: rangeOf(node), node, complete: false };
    // A list item has no key, so the key of the list is used.
    if (next.key !== undefined) key = next.key;
    else if (isSeq(node)) key = undefined;
    node = next.node;
  }
  return { key, value: rangeOf(node), node, complete: true };
}

function child(
  document: YamlDocument,
  node: Node | undefined,
  step: string | number,
): { key?: Range; node: Node | undefined } | undefined {
  const target = isAlias(node) ? node.resolve(document) : node;
  if (isSeq(target)) {
    const item = target.items[Number(step)];
    return isNode(item) ? { node: item } : undefined;
  }
  if (!isMap(target)) return undefined;
  const pair = pairOf(document, target, String(step));
  if (pair === undefined) return undefined;
  const range = rangeOf(pair.key);
  return { ...(range && { key: range }), node: isNode(pair.value) ? pair.value : undefined };
}

/** Finds the entry of a key, also in merged maps (`<<`). */
function pairOf(document: YamlDocument, map: YAMLMap, key: string): Pair | undefined {
  const direct = map.items.find((pair) => keyText(pair) === key);
  if (direct !== undefined) return direct;
  for (const pair of map.items) {
    if (keyText(pair) !== '<<') continue;
    const merged = isAlias(pair.value) ? pair.value.resolve(document) : pair.value;
    for (const source of isSeq(merged) ? merged.items : [merged]) {
      const resolved = isAlias(source) ? source.resolve(document) : source;
      const found = isMap(resolved) ? pairOf(document, resolved, key) : undefined;
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** Takes any part of a document, because `yaml` does not type the keys, values and items of parsed nodes. */
export function rangeOf(part: unknown): Range | undefined {
  const range = isNode(part) ? part.range : undefined;
  return range ? { start: range[0], end: range[1] } : undefined;
}

/** The range to underline for an invalid value: the value if it is a scalar, otherwise its key. */
export function underline(place: FieldPlace, text: string): Range | undefined {
  const { key, value, node } = place;
  if (value !== undefined && (isScalar(node) || isAlias(node)) && value.end > value.start) return value;
  if (key !== undefined) return key;
  return value && firstLine(text, value);
}

/** The first line of a range. */
export function firstLine(text: string, range: Range): Range {
  const newline = text.indexOf('\n', range.start);
  const end = newline < 0 ? range.end : Math.min(range.end, newline);
  return { start: range.start, end: Math.max(end, range.start) };
}

/** The path of keys and indexes to the innermost node at `offset`. */
export function pathAt(
  document: YamlDocument,
  offset: number,
): { readonly path: FieldPath; readonly onKey: Range | undefined } {
  const path: (string | number)[] = [];
  let node: unknown = document.contents;
  for (;;) {
    if (isMap(node)) {
      const pair = node.items.find((candidate) => contains(rangeOf(candidate.key), offset) || spans(candidate, offset));
      const key = pair && keyText(pair);
      if (pair === undefined || key === undefined) return { path, onKey: undefined };
      path.push(key);
      const keyRange = rangeOf(pair.key);
      if (contains(keyRange, offset)) return { path, onKey: keyRange };
      node = pair.value;
    } else if (isSeq(node)) {
      const index = node.items.findIndex((item) => contains(rangeOf(item), offset));
      if (index < 0) return { path, onKey: undefined };
      path.push(index);
      node = node.items[index];
    } else {
      return { path, onKey: undefined };
    }
  }
}

function contains(range: Range | undefined, offset: number): boolean {
  return range !== undefined && range.start <= offset && offset <= range.end;
}

function spans(pair: Pair, offset: number): boolean {
  return contains(rangeOf(pair.value), offset);
}
