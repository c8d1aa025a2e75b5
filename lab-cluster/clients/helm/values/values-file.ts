// Reads a values file as Helm does: YAML 1.1 in which every number is a float64, and whose documents are merged.
// Models pkg/chart/v2/loader LoadValues.
import { yamlEncodingProblem } from '../../../api/shared/yaml/yaml-encoding.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { fromJson, type GoMap, type GoValue, isList, isMap } from '../../go-template/values.ts';
import { splitDocuments, startOfLine, withLastLineEnded } from '../../kubectl/yaml-text.ts';
import type { Place } from '../../rendering/rendering.ts';

export interface ValuesFile {
  /** Absolute. */
  readonly path: string;
  readonly text: string;
  /** The name in messages, as the user typed it. The default is the path. */
  readonly name?: string;
}

/** Values that Helm refuses, with its message. */
export class ValuesError extends Error {
  readonly place: Place | undefined;

  constructor(message: string, place?: Place) {
    super(message);
    this.place = place;
  }
}

export type Decoded =
  | { readonly value: GoValue }
  | {
      readonly problem: string;
      /** From 0. */
      readonly line?: number | undefined;
    };

const BAD_SEPARATOR = /^---[ \t\r\f\v]*([^\s#][^\n]*)/m;

/** Throws a `ValuesError` whose message begins with `prefix`, such as `cannot load values.yaml`. */
export function readValuesFile({ path, text }: ValuesFile, prefix: string): GoMap {
  const fail = (problem: string, start: number): never => {
    const end = text.indexOf('\n', start);
    throw new ValuesError(`${prefix}: ${problem}`, { path, start, end: end < 0 ? text.length : end });
  };
  // Simplified: Helm's reader of lines breaks little-endian UTF-16, but most big-endian files pass it.
  const invalid = yamlEncodingProblem(text);
  if (invalid !== undefined) {
    const cause = `${invalid.isUtf16 ? 'incomplete UTF-16 character: ' : ''}${invalid.message}`;
    fail(`cannot unmarshal yaml document: error converting YAML to JSON: yaml: ${cause}`, invalid.offset);
  }
  const separator = BAD_SEPARATOR.exec(text);
  if (separator !== null)
    fail(`error reading yaml document: invalid Yaml document separator: ${separator[1]?.trimEnd()}`, separator.index);
  let values: GoMap = new Map();
  for (const segment of splitDocuments(text)) {
    const read = decodeYaml(withLastLineEnded(segment.text), 'map[string]interface {}');
    if ('problem' in read)
      fail(
        `cannot unmarshal yaml document: ${read.problem}`,
        segment.start + startOfLine(segment.text, read.line ?? 0),
      );
    else if (isMap(read.value)) values = values.size === 0 ? read.value : mergeMaps(values, read.value);
  }
  return values;
}

/** Models Unmarshal of sigs.k8s.io/yaml into a map or a list. An empty document gives null. */
export function decodeYaml(text: string, goType: 'map[string]interface {}' | '[]interface {}'): Decoded {
  const read = readYaml(text);
  if (!read.ok) return { problem: `error converting YAML to JSON: yaml: ${read.problem}`, line: read.line };
  const value = fromJson(read.value);
  const infinite = infinityProblem(text, read.value);
  if (infinite !== undefined) return { problem: infinite };
  const problem = mismatchOf(value, goType);
  return problem === undefined ? { value } : { problem: `error unmarshaling JSON: while decoding JSON: ${problem}` };
}

/** YAML has `.inf` and `.nan`, and JSON does not. `data` is what was read from `text`. */
export function infinityProblem(text: string, data: unknown): string | undefined {
  const found = /\.(?:inf|nan)\b/i.test(text) ? firstInfinite(fromJson(data)) : undefined;
  return found && `error converting YAML to JSON: json: unsupported value: ${found}`;
}

/** The error of encoding/json if the value does not fit the type. */
export function mismatchOf(value: GoValue, goType: 'map[string]interface {}' | '[]interface {}'): string | undefined {
  if (value === null || (goType === '[]interface {}' ? isList(value) : isMap(value))) return undefined;
  const found = isList(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return `json: cannot unmarshal ${found} into Go value of type ${goType}`;
}

/** Returns a new map in which `later` wins. Maps inside are merged, and null stays. Models loader.MergeMaps. */
export function mergeMaps(earlier: GoMap, later: GoMap): GoMap {
  const merged: GoMap = new Map(earlier);
  for (const [key, value] of later) {
    const old = merged.get(key);
    merged.set(key, isMap(value) && isMap(old) ? mergeMaps(old, value) : value);
  }
  return merged;
}

/** Copies maps and lists at every depth. */
export function copyOf<T extends GoValue>(value: T): T {
  if (!isMap(value) && !isList(value)) return value;
  let copy: GoMap | (GoValue[] & { goType?: string });
  if (isList(value)) copy = value.map(copyOf);
  else {
    copy = new Map();
    for (const [key, part] of value as GoMap) copy.set(key, copyOf(part));
  }
  if (value.goType !== undefined) copy.goType = value.goType;
  return copy as T;
}

function firstInfinite(value: GoValue): string | undefined {
  if (typeof value === 'number' && !Number.isFinite(value))
    return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  if (!isMap(value) && !isList(value)) return undefined;
  return [...value.values()].map(firstInfinite).find((found) => found !== undefined);
}
