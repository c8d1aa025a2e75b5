// Writes the values of templates as TOML, character for character like BurntSushi/toml.
import { goFloat } from '../../../api/shared/go/go-float.ts';
import { checkTextLength } from '../../go-template/limits.ts';
import { failCall } from '../../go-template/template-function.ts';
import {
  type GoMap,
  GoObject,
  type GoValue,
  isList,
  isMap,
  sortedKeys,
  underlyingOf,
} from '../../go-template/values.ts';
import { encodable, UnsupportedValue } from './json-text.ts';

export function tomlOf(given: GoValue): string {
  if (given === null) failCall('reflect: call of reflect.Value.Type on zero Value');
  const value = plain(given);
  if (isTableList(value)) throw new UnsupportedValue('toml: top-level values must be Go maps or structs');
  if (!isMap(value)) return inline(value, 0);
  const output = { text: '' };
  writeTable(output, value, []);
  return output.text;
}

function plain(value: GoValue | undefined): GoValue {
  if (value instanceof GoObject && value.parts.fields !== undefined) return new Map(value.parts.fields);
  return underlyingOf(value) ?? null;
}

function isTableList(value: GoValue): value is GoMap[] {
  return isList(value) && value.length > 0 && value.every((item) => isMap(plain(item)));
}

/** The keys with simple values come first. Nil is left out. */
function entriesOf(table: GoMap): readonly (readonly [string, GoValue])[] {
  const entries = sortedKeys(table).map((key) => [key, plain(table.get(key))] as const);
  const isNested = (value: GoValue): boolean => isMap(value) || isTableList(value);
  return [
    ...entries.filter(([, value]) => value !== null && !isNested(value)),
    ...entries.filter(([, value]) => isNested(value)),
  ];
}

function writeTable(output: { text: string }, table: GoMap, path: readonly string[]): void {
  encodable(table, path.length);
  const margin = '  '.repeat(path.length);
  for (const [key, value] of entriesOf(table)) {
    const inner = [...path, keyText(key)];
    if (isMap(value)) {
      output.text += `${path.length === 0 && output.text !== '' ? '\n' : ''}${margin}[${inner.join('.')}]\n`;
      writeTable(output, value, inner);
    } else if (isTableList(value)) {
      for (const item of value) {
        output.text += `${output.text === '' ? '' : '\n'}${margin}[[${inner.join('.')}]]\n`;
        writeTable(output, plain(item) as GoMap, inner);
      }
    } else output.text += `${margin}${keyText(key)} = ${inline(value, path.length)}\n`;
    checkTextLength(output.text.length);
  }
}

function inline(given: GoValue, depth: number): string {
  const value = isList(given) ? given : encodable(plain(given), depth);
  if (value === null) throw new UnsupportedValue('toml: cannot encode array with nil element');
  if (typeof value === 'string') return stringText(value);
  if (typeof value === 'number') return floatText(value);
  if (typeof value !== 'object') return String(value);
  const text =
    'size' in value
      ? `{${entriesOf(value as GoMap)
          .map(([key, part]) => `${keyText(key)} = ${inline(part, depth + 1)}`)
          .join(', ')}}`
      : `[${value.map((item) => inline(item, depth + 1)).join(', ')}]`;
  checkTextLength(text.length);
  return text;
}

function floatText(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : value > 0 ? 'inf' : '-inf';
  const text = goFloat(value);
  return /[.e]/.test(text) ? text : `${text}.0`;
}

function keyText(key: string): string {
  return /^[\w-]+$/.test(key) ? key : stringText(key);
}

function stringText(text: string): string {
  return JSON.stringify(text).replaceAll('\x7f', '\\u007f');
}
