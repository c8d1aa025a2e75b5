// Turns TOML into the values of templates, for `fromToml`.
// Simplified: Helm returns a syntax error as data, in its library's words. Here such a text fails by name, and so do
// dates.
import { isTomlTable, parseToml, type TomlValue } from '../../../base/text/toml.ts';
import { failCall } from '../../go-template/template-function.ts';
import { type GoList, type GoValue, Int64, typed } from '../../go-template/values.ts';

export function fromToml(text: string): GoValue {
  const table = parseToml(text);
  return typeof table === 'string' ? failCall(`the simulation cannot read this TOML: ${table}`) : goValueOf(table);
}

function goValueOf(value: TomlValue): GoValue {
  if (typeof value === 'bigint') return new Int64(value);
  if (typeof value !== 'object') return value;
  if (value instanceof Date) return failCall('dates in TOML are not simulated. Put the date in quotes');
  if (!Array.isArray(value)) return new Map(Object.entries(value).map(([key, inner]) => [key, goValueOf(inner)]));
  const list = value.map(goValueOf);
  // Simplified: in Helm only `[[name]]` gives this type, and `[{…}]` gives `[]interface {}`.
  return value.length > 0 && value.every(isTomlTable) ? typed<GoList>('[]map[string]interface {}', list) : list;
}
