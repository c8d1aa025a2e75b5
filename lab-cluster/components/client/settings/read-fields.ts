// Compares a parsed configuration file with its table. Each program words its own errors, and decides whether an
// unknown field is one.
import { valueProblem } from './flag-values.ts';
import type { SettingsTable, SettingType } from './table.ts';

export interface FieldReport {
  /** Paths with indexes: `rules[0].levle`. */
  readonly unknown: readonly string[];
  readonly mistyped: readonly MistypedField[];
  /** The given fields that have no effect here. */
  readonly notSimulated: readonly string[];
}

export interface MistypedField {
  /** Without indexes, as Go's decoder names it: `rules.level`. */
  readonly path: string;
  readonly value: unknown;
  /** The JSON type of the value, in Go's words. */
  readonly found: 'string' | 'number' | 'bool' | 'array' | 'object';
  readonly wanted: SettingType | 'list' | 'struct';
}

/** `apiVersion` and `kind` are always known. */
export function readFields(table: SettingsTable, document: Readonly<Record<string, unknown>>): FieldReport {
  const settings = table.settings();
  const parents = new Set(
    [...settings.keys()].flatMap((name) => [...name.matchAll(/\.|\[/g)].map(({ index }) => name.slice(0, index + 1))),
  );
  const unknown: string[] = [];
  const mistyped: MistypedField[] = [];
  const notSimulated = new Set<string>();
  const visit = (value: unknown, name: string, place: string): void => {
    const setting = settings.get(name);
    const wanted = setting?.type ?? (parents.has(`${name}[`) ? 'list' : parents.has(`${name}.`) ? 'struct' : undefined);
    if (wanted === undefined) return void unknown.push(place);
    if (value === null || value === undefined) return;
    if (!fits(wanted, value)) mistyped.push({ path: name.replaceAll('[]', ''), value, found: jsonType(value), wanted });
    else if (wanted === 'list')
      for (const [index, item] of (value as unknown[]).entries()) visit(item, `${name}[]`, `${place}[${index}]`);
    else if (wanted === 'struct')
      for (const [key, inner] of Object.entries(value)) visit(inner, `${name}.${key}`, `${place}.${key}`);
    else if (setting?.takesEffect === false && textOf(value) !== (setting.usual ?? '')) notSimulated.add(name);
  };
  for (const [key, value] of Object.entries(document))
    if (key !== 'apiVersion' && key !== 'kind') visit(value, key, key);
  return { unknown, mistyped, notSimulated: [...notSimulated] };
}

/** An empty list or map gives the empty text, so it gets no note. */
function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(textOf).join(',');
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .map(([key, inner]) => `${key}=${textOf(inner)}`)
    .join(',');
}

function jsonType(value: unknown): MistypedField['found'] {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : (typeof value as 'string' | 'number' | 'object');
}

function fits(type: MistypedField['wanted'], value: unknown): boolean {
  const found = jsonType(value);
  if (type === 'any') return true;
  if (type === 'list') return found === 'array';
  if (type === 'struct' || type === 'map') return found === 'object';
  if (type === 'strings' || type === 'stringArray')
    return Array.isArray(value) && value.every((item) => typeof item === 'string');
  if (type === 'string' || type === 'ip') return found === 'string';
  if (type === 'bool') return found === 'bool';
  return found === (type === 'duration' ? 'string' : 'number') && valueProblem(type, String(value)) === undefined;
}
