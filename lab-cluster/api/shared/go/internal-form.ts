// Converts a value to the JSON of Go's internal type: all fields with their Go names, in Go's order, including zero
// values. Manifests use versioned types, but the real server works on internal ones, and its error messages quote them.
import { BASE_RELEASE, type Release } from '../releases/release.ts';
import { structOf } from '../schema/schema-types.ts';
import { INTERNAL_TYPES } from './internal-types.ts';

interface Field {
  readonly goName: string;
  readonly json: string;
  readonly type: string;
  readonly isInSomeReleases?: boolean;
}

type Fields = Readonly<Record<string, unknown>>;

/** Internal types with fields that a manifest has elsewhere. */
const MOVED: Readonly<Record<string, (manifest: Fields) => Fields>> = { PodSpec: hostNamespacesInSecurityContext };

/** Go's names of fields that no type in INTERNAL_TYPES has. */
const OTHER_NAMES: Readonly<Record<string, string>> = {
  metadata: 'ObjectMeta',
  uid: 'UID',
  apiVersion: 'APIVersion',
  serviceAccount: 'DeprecatedServiceAccount',
};

/** The parsed fields of each type, including those of embedded types. */
const fieldsByType = new Map<string, readonly Field[]>();

/** `type` is a name in INTERNAL_TYPES. For an absent value, `*Name` gives null, and `Name` a struct of zero values. */
export function internalForm(type: string, value: unknown, release = BASE_RELEASE): unknown {
  return printed(type, value, release);
}

function printedStruct(type: string, value: unknown, release: Release): Fields {
  const manifest = (value ?? {}) as Fields;
  const source = MOVED[type]?.(manifest) ?? manifest;
  const form: Record<string, unknown> = {};
  for (const { goName, json, type: fieldType, isInSomeReleases } of fieldsOf(type)) {
    if (isInSomeReleases === true && structOf(type, release)?.fields[json] === undefined) continue;
    if (goName === '') Object.assign(form, inlineMetadata(source[json]));
    else form[goName] = printed(fieldType, source[json], release);
  }
  return form;
}

/** The name of a field in Go, for example `DNSPolicy` for `dnsPolicy` of PodSpec. */
export function goFieldName(type: string, json: string): string {
  const known = OTHER_NAMES[json] ?? fieldsOf(type).find((field) => field.json === json)?.goName;
  return known ?? `${json[0]?.toUpperCase()}${json.slice(1)}`;
}

/** The names that a type's fields have in manifests. */
export function internalFields(type: string): readonly { readonly json: string }[] {
  return fieldsOf(type);
}

function hostNamespacesInSecurityContext(spec: Fields): Fields {
  const { hostNetwork, hostPID, hostIPC, hostUsers, shareProcessNamespace, securityContext } = spec;
  const inside = { hostNetwork, hostPID, hostIPC, hostUsers, shareProcessNamespace };
  return { ...spec, securityContext: { ...(securityContext as Fields | undefined), ...inside } };
}

/** The internal type uses the same metadata as manifests. Its two maps are printed in sorted order. */
function inlineMetadata(metadata: unknown): Fields {
  const fields = { ...(metadata as Fields | undefined) };
  for (const map of ['labels', 'annotations'])
    if (fields[map] !== undefined) fields[map] = sorted(fields[map] as Fields);
  return fields;
}

function fieldsOf(type: string): readonly Field[] {
  const known = fieldsByType.get(type);
  if (known !== undefined) return known;
  const fields = (INTERNAL_TYPES[type] ?? '').split(';').flatMap(parseField);
  fieldsByType.set(type, fields);
  return fields;
}

/** Parses one field, or the fields of an embedded type. `internal-types.ts` describes the format. */
function parseField(text: string): readonly Field[] {
  if (text.startsWith('…json ')) return [{ goName: '', json: text.slice('…json '.length), type: 'json' }];
  if (text.startsWith('…')) return fieldsOf(text.slice(1));
  const [names = '', type = '', mark] = text.split(' ');
  const [goName = '', json = manifestName(goName)] = names.split('=');
  return [{ goName, json, type, isInSomeReleases: mark === '?' }];
}

/** `DNSPolicy` → `dnsPolicy`, `TTY` → `tty`. The last letter of several capitals starts the next word. */
function manifestName(goName: string): string {
  const capitals = /^[A-Z]+/.exec(goName)?.[0].length ?? 0;
  const small = capitals === goName.length || capitals === 1 ? capitals : capitals - 1;
  return goName.slice(0, small).toLowerCase() + goName.slice(small);
}

function printed(type: string, value: unknown, release: Release): unknown {
  if (type.startsWith('*'))
    return value === undefined || value === null ? null : printed(type.slice(1), value, release);
  if (type.startsWith('[]'))
    return Array.isArray(value) ? value.map((item) => printed(type.slice(2), item, release)) : null;
  if (type.startsWith('{}')) return value === undefined || value === null ? null : sorted(value as Fields);
  switch (type) {
    case 'string':
      return value ?? '';
    case 'quantity':
      return value ?? '0';
    case 'bool':
      return value ?? false;
    case 'int':
    case 'port':
      return value ?? 0;
    case 'json':
      return value;
    default:
      return printedStruct(type, value, release);
  }
}

/** Go prints maps sorted by key. */
function sorted(map: Fields): Fields {
  return Object.fromEntries(
    Object.keys(map)
      .sort()
      .map((key) => [key, map[key]]),
  );
}
