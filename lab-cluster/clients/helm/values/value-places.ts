// Finds where the value that counts was written. A file is parsed for its positions only when a caller first asks for
// one.
import { isAlias, isMap as isYamlMap, isNode, isScalar, isSeq, type Node, type Pair } from 'yaml';
import { type GoValue, isMap } from '../../go-template/values.ts';
import { keyText, parseYaml, type YamlDocument } from '../../kubectl/yaml-documents.ts';
import { splitDocuments } from '../../kubectl/yaml-text.ts';
import type { Place } from '../../rendering/rendering.ts';
import type { ChartValues } from './coalesce.ts';
import type { ValuePath } from './set-flags.ts';
import type { UserValues, ValueLayer } from './user-values.ts';
import { readValuesFile, type ValuesFile } from './values-file.ts';

interface PlacedDocument {
  readonly start: number;
  readonly document: YamlDocument;
}

/** A key, if the parent is a map, and its value. */
interface Entry {
  readonly key?: unknown;
  readonly value: unknown;
}

const MAX_CACHED_FILES = 16;
const MAX_MERGE_DEPTH = 8;
const documentsByText = new Map<string, readonly PlacedDocument[]>();
const layersByFile = new WeakMap<ValuesFile, ValueLayer>();

/**
 * `path` begins at the top chart. The place is a scalar, or the key of a map or a list. Undefined if a flag sets the
 * value, or if no file has it.
 */
export function placeOfValue(chart: ChartValues, user: UserValues, path: ValuePath): Place | undefined {
  const charts = chartsAlong(chart, path);
  const depth = charts.length - 1;
  // The globals of an outer chart win over those of an inner one.
  const paths =
    path[depth] === 'global' ? charts.map((_, outer) => [...path.slice(0, outer), ...path.slice(depth)]) : [path];
  for (const [index, candidate] of paths.entries()) {
    const owners = paths.length > 1 ? charts.slice(0, index + 1) : charts;
    const layers = [
      ...user.layers.toReversed().map((layer) => ({ layer, inner: candidate })),
      ...owners.map((owner, level) => ({ layer: defaultsOf(owner), inner: candidate.slice(level) })),
    ];
    const found = layers.find(({ layer, inner }) => decides(layer, inner));
    if (found !== undefined)
      return 'file' in found.layer && found.layer.file ? placeInFile(found.layer.file, found.inner) : undefined;
  }
  return undefined;
}

/** The place of the longest start of `path` that the file has. */
export function placeInFile(file: ValuesFile, path: ValuePath): Place | undefined {
  let best: { readonly depth: number; readonly place: Place } | undefined;
  for (const { start, document } of documentsOf(file.text)) {
    let entry: Entry | undefined = { value: document.contents };
    for (const [depth, step] of path.entries()) {
      entry = entryOf(document, entry.value, String(step), 0);
      if (entry === undefined) break;
      const range = rangeOf(entry, file.text, start);
      if (range !== undefined && depth >= (best?.depth ?? 0)) best = { depth, place: { path: file.path, ...range } };
    }
  }
  return best?.place;
}

/** A path as `--set` names it, such as `ports[0].name`. */
export function keyOfPath(path: ValuePath): string {
  return path
    .map((step, at) =>
      typeof step === 'number' ? `[${step}]` : (at > 0 ? '.' : '') + step.replace(/[.,=[\\]/g, '\\$&'),
    )
    .join('');
}

function chartsAlong(chart: ChartValues, path: ValuePath): readonly ChartValues[] {
  const subchart = chart.subcharts.find(({ name }) => name === path[0]);
  return subchart === undefined ? [chart] : [chart, ...chartsAlong(subchart, path.slice(1))];
}

/** Reads the file again, because a chart's `values` can include imported values and the defaults of its subcharts. */
function defaultsOf({ valuesFile: file }: ChartValues): ValueLayer {
  if (file === undefined) return { paths: [] };
  let layer = layersByFile.get(file);
  if (layer === undefined) layersByFile.set(file, (layer = { file, values: readValuesFile(file, file.path) }));
  return layer;
}

/** True if the layer has the value, or replaces a whole that would contain it. */
function decides(layer: ValueLayer, path: ValuePath): boolean {
  if ('paths' in layer) return layer.paths.some((set) => set.every((step, at) => String(step) === String(path[at])));
  let value: GoValue | undefined = layer.values;
  for (const step of path) {
    if (!isMap(value)) return value !== undefined && value !== null;
    value = value.get(String(step));
  }
  return value !== undefined;
}

function documentsOf(text: string): readonly PlacedDocument[] {
  let documents = documentsByText.get(text);
  if (documents === undefined) {
    if (documentsByText.size >= MAX_CACHED_FILES) documentsByText.delete(documentsByText.keys().next().value ?? '');
    documents = splitDocuments(text).map((segment) => ({ start: segment.start, document: parseYaml(segment.text) }));
    documentsByText.set(text, documents);
  }
  return documents;
}

function entryOf(document: YamlDocument, parent: unknown, step: string, merges: number): Entry | undefined {
  const node = isAlias(parent) ? parent.resolve(document) : parent;
  if (isSeq(node)) return node.items[Number(step)] === undefined ? undefined : { value: node.items[Number(step)] };
  if (!isYamlMap(node)) return undefined;
  for (const pair of (node.items as Pair[]).toReversed()) {
    const key = keyText(pair);
    if (key === step) return pair;
    if (key !== '<<' || merges >= MAX_MERGE_DEPTH) continue;
    for (const source of isSeq(pair.value) ? pair.value.items : [pair.value]) {
      const merged = entryOf(document, source, step, merges + 1);
      if (merged !== undefined) return merged;
    }
  }
  return undefined;
}

function rangeOf(
  { key, value }: Entry,
  text: string,
  offset: number,
): { readonly start: number; readonly end: number } | undefined {
  const isWritten = isScalar(value) && value.range?.[0] !== value.range?.[1];
  const node = isWritten || !isNode(key) ? value : key;
  const range = isNode(node) ? (node as Node).range : undefined;
  if (range === undefined || range === null) return undefined;
  const start = offset + range[0];
  // A block of several lines is marked by its first line.
  return { start, end: start + (/^[^\r\n]*/.exec(text.slice(start, offset + range[1]))?.[0].length ?? 0) };
}
