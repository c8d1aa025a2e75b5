// Lists the settings in the TOML file of a container runtime.
import { isTomlTable, parseToml, type TomlValue } from '../../../base/text/toml.ts';

/** The values as JSON, by their whole keys without quotes. A string is the first mistake. */
export function readTomlKeys(text: string): ReadonlyMap<string, string> | string {
  const table = parseToml(text);
  return typeof table === 'string' ? table : new Map(settingsOf(table, []));
}

function settingsOf(value: TomlValue, path: readonly string[]): readonly (readonly [string, string])[] {
  if (isTomlTable(value)) return Object.entries(value).flatMap(([key, inner]) => settingsOf(inner, [...path, key]));
  return [
    [path.join('.'), JSON.stringify(value, (_, inner: unknown) => (typeof inner === 'bigint' ? Number(inner) : inner))],
  ];
}
