// Decodes the configuration file of the kubelet or of kube-proxy. Both only warn of unknown and repeated fields.
// Models DecodeKubeletConfiguration of pkg/kubelet/kubeletconfig/util/codec, and loadConfig of
// cmd/kube-proxy/app/options.go.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import { readYaml } from '../../api/shared/yaml/yaml-reader.ts';
import { parseDuration } from '../../base/text/duration.ts';
import { type MistypedField, readFields } from '../client/settings/read-fields.ts';
import { settingsIn, type SettingsTable } from '../client/settings/table.ts';

export type Fields = Readonly<Record<string, unknown>>;

export interface ConfigurationFormat {
  readonly table: SettingsTable;
  readonly apiVersion: string;
  /** Where the program registers its kinds. Go's error names it. */
  readonly scheme: string;
  /** By path: Go's name for each nested struct, and for other types that the table does not tell. */
  readonly goTypes: Readonly<Record<string, string>>;
}

export interface Decoded {
  readonly fields: Fields;
  readonly notSimulated: readonly string[];
  /** What a strict decoder would reject. */
  readonly warning: string | undefined;
}

const GO_TYPES: Readonly<Record<string, string>> = {
  duration: 'string',
  float: 'float64',
  int: 'int64',
  map: 'map[string]string',
  strings: '[]string',
};

/** Returns the error if the text cannot be decoded. */
export function decodeConfiguration(format: ConfigurationFormat, text: string, release: Release): Decoded | string {
  const read = readYaml(text);
  if (!read.ok) return `failed to decode: yaml: ${read.problem}`;
  const fields = isPlainObject(read.value) ? read.value : {};
  const { unknown, mistyped, notSimulated } = readFields(settingsIn(format.table, release), fields);
  const [wrong] = [...mistyped, ...mistypedEntries(format, fields)];
  const problem = kindProblem(format, fields, text) ?? (wrong && typeProblem(format, wrong));
  if (problem !== undefined) return `failed to decode: ${problem}`;
  const repeated = read.duplicates.length === 0 ? [] : [`yaml: unmarshal errors:\n  ${read.duplicates.join('\n  ')}`];
  const remarks = [...repeated, ...unknown.map((path) => `unknown field "${path}"`)];
  return {
    fields,
    notSimulated,
    warning: remarks.length === 0 ? undefined : `strict decoding error: ${remarks.join(', ')}`,
  };
}

/** The value at a path such as `authentication.x509.clientCAFile`. Null counts as missing. */
export function fieldAt(fields: Fields, path: string): unknown {
  return (
    path.split('.').reduce<unknown>((value, key) => (isPlainObject(value) ? value[key] : undefined), fields) ??
    undefined
  );
}

/** A value in a line of klog. A text of several lines becomes a block. */
export function logValue(text: string): string {
  return text.includes('\n') ? `<\n\t${text.replaceAll('\n', '\n\t')}\n >` : JSON.stringify(text);
}

function kindProblem(
  { table, apiVersion, scheme }: ConfigurationFormat,
  fields: Fields,
  text: string,
): string | undefined {
  const { kind, apiVersion: version } = fields;
  if (typeof kind !== 'string' || kind === '') return `Object 'Kind' is missing in '${text}'`;
  if (typeof version !== 'string' || version === '') return `Object 'apiVersion' is missing in '${text}'`;
  if (kind === table.kind && version === apiVersion) return undefined;
  return `no kind "${kind}" is registered for version "${version}" in scheme "${scheme}"`;
}

/** The table only says that a field is a map. */
function* mistypedEntries({ table, goTypes }: ConfigurationFormat, fields: Fields): Iterable<MistypedField> {
  for (const { name: path, type } of table.settings().values()) {
    const map = type === 'map' ? fieldAt(fields, path) : undefined;
    const wanted =
      goTypes[path] === 'map[string]bool' ? 'bool' : goTypes[path] === 'map[string][]string' ? 'strings' : 'string';
    for (const value of Object.values(isPlainObject(map) ? map : {})) {
      const found = jsonTypeOf(value);
      const fits =
        wanted === 'strings'
          ? Array.isArray(value) && value.every((item) => typeof item === 'string')
          : found === wanted;
      if (!fits) yield { path: `${path}.`, value, found, wanted };
    }
  }
}

function jsonTypeOf(value: unknown): MistypedField['found'] {
  return Array.isArray(value)
    ? 'array'
    : typeof value === 'boolean'
      ? 'bool'
      : (typeof value as 'string' | 'number' | 'object');
}

/** A path that ends with a dot stands for an entry of that map. */
function typeProblem({ table, goTypes }: ConfigurationFormat, { path, value, found, wanted }: MistypedField): string {
  const duration = wanted === 'duration' && typeof value === 'string' ? parseDuration(value) : undefined;
  if (typeof duration === 'string') return duration;
  const field = path.replace(/\.$/, '');
  const struct = goTypes[field.replace(/\.?[^.]*$/, '')]?.replace(/^.*\./, '') ?? table.kind;
  const item: unknown =
    wanted === 'strings' && Array.isArray(value) ? value.find((each) => typeof each !== 'string') : undefined;
  const isNumber = found === 'number' && wanted.startsWith('int');
  const given = item !== undefined ? jsonTypeOf(item) : isNumber ? `number ${String(value)}` : found;
  const type = item === undefined ? (goTypes[path] ?? GO_TYPES[wanted] ?? wanted) : 'string';
  return `json: cannot unmarshal ${given} into Go struct field ${struct}.${field} of type ${type}`;
}
