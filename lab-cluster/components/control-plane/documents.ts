// Decodes a configuration file of the API server, with the errors of apimachinery's decoder.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { readYaml } from '../../api/shared/yaml/yaml-reader.ts';
import { readFields } from '../client/settings/read-fields.ts';
import type { SettingsTable } from '../client/settings/table.ts';

export interface DocumentType {
  readonly table: SettingsTable;
  readonly apiVersions: readonly string[];
  /** Where upstream registers the kind. */
  readonly scheme: string;
  /** Path → the Go type of a field, or of its items. */
  readonly goTypes: Readonly<Record<string, string>>;
}

export interface Decoded<T> {
  /** Without nulls. */
  readonly value: T;
  /** The error of a strict decoder. */
  readonly strictProblem: string | undefined;
  readonly notSimulated: readonly string[];
}

/**
 * Returns the error as a text. Simplified: upstream's error for a missing kind quotes the file, which may have keys.
 */
export function decodeDocument<T>(type: DocumentType, text: string): Decoded<T> | string {
  const read = readYaml(text);
  if (!read.ok) return `yaml: ${read.problem}`;
  const document = read.value ?? {};
  if (!isPlainObject(document)) return "couldn't get version/kind; json parse error: the file is not a map of fields";
  const { apiVersion, kind } = document;
  if (typeof kind !== 'string') return "Object 'Kind' is missing in the file";
  if (typeof apiVersion !== 'string') return "Object 'apiVersion' is missing in the file";
  if (kind !== type.table.kind || !type.apiVersions.includes(apiVersion))
    return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${type.scheme}"`;
  const { unknown, mistyped, notSimulated } = readFields(type.table, document);
  const [wrong] = mistyped;
  if (wrong !== undefined) {
    const owner = type.goTypes[wrong.path.replace(/\.?[^.]*$/, '')] ?? kind;
    const item = type.goTypes[wrong.path] === undefined ? undefined : `v1.${type.goTypes[wrong.path]}`;
    const wanted =
      wrong.wanted === 'list' ? `[]${item}` : (item ?? (wrong.wanted === 'strings' ? '[]string' : wrong.wanted));
    return `json: cannot unmarshal ${wrong.found} into Go struct field ${owner}.${wrong.path} of type ${wanted}`;
  }
  const fields = unknown.toSorted().map((path) => `unknown field "${path}"`);
  const value = JSON.parse(JSON.stringify(document), (_, inner: unknown) =>
    Array.isArray(inner) ? inner.map((item: unknown) => item ?? {}) : (inner ?? undefined),
  ) as T;
  return {
    value,
    notSimulated,
    strictProblem: fields.length === 0 ? undefined : `strict decoding error: ${fields.join(', ')}`,
  };
}
