// Changes single fields in the text of a YAML document, and leaves its comments and layout as they are. Pure.
import { isMap, isScalar, stringify } from 'yaml';
import { valueAt } from '../../clients/kubectl/values.ts';
import { readDocument, type YamlDocument } from '../../clients/kubectl/yaml-documents.ts';
import { offsetOfLine } from '../../clients/kubectl/yaml-text.ts';
import { type FieldPath, placeOf, rangeOf } from './field-ranges.ts';
import type { TextChange } from './manifest-types.ts';

/** Quotes a text if Kubernetes would otherwise read something else, as with `80`, `yes` or `*`. */
export function scalarText(value: string | number | boolean): string {
  if (typeof value !== 'string') return String(value);
  const read = /^[\w/][\w./:@-]*$/.test(value) ? readDocument(`a: ${value}`) : undefined;
  return read?.ok === true && valueAt(read.value, ['a']) === value ? value : JSON.stringify(value);
}

/** Writes `value` at `path`, with the parents that are missing. Undefined if the text has something else in the way. */
export function setField(
  text: string,
  document: YamlDocument,
  path: FieldPath,
  value: unknown,
): TextChange | undefined {
  let depth = path.length;
  while (!placeOf(document, path.slice(0, depth)).complete) depth -= 1;
  const missing = path.slice(depth);
  const nested = missing.reduceRight((inner, step) => (typeof step === 'number' ? [inner] : { [step]: inner }), value);
  const { key, node, value: range } = placeOf(document, path.slice(0, depth));
  if (missing.length > 0 && isMap(node) && node.items.length > 0 && range !== undefined) {
    if (typeof missing[0] === 'number') return undefined;
    const first = rangeOf(node.items[0]?.key)?.start ?? range.start;
    if (node.flow === true) return { start: first, end: first, text: `${flowText(nested).slice(1, -1).trim()}, ` };
    const end = endOfLine(text, endOfContent(text, range.end));
    return { start: end, end, text: blockText(nested, columnOf(text, first)) };
  }
  const isEmpty =
    node === undefined || (isScalar(node) && node.value === null) || (isMap(node) && node.items.length === 0);
  if (key === undefined || (missing.length > 0 && !isEmpty)) return undefined;
  const start = text.indexOf(':', key.end) + 1;
  const end = range === undefined || range.end === range.start ? start : endOfContent(text, range.end);
  const parent = placeOf(document, path.slice(0, depth - 1)).node;
  const isInline = typeof nested !== 'object' || (isMap(parent) && parent.flow === true);
  return { start, end, text: isInline ? ` ${flowText(nested)}` : blockText(nested, columnOf(text, key.start) + 2) };
}

/** Removes the lines of a field. Undefined if they contain something else, too. */
export function removeField(text: string, document: YamlDocument, path: FieldPath): TextChange | undefined {
  const { key, value, complete } = placeOf(document, path);
  if (!complete || key === undefined) return undefined;
  const start = offsetOfLine(text, key.start);
  const last = endOfContent(text, Math.max(value?.end ?? 0, key.end + 1));
  const end = endOfLine(text, last);
  if (text.slice(start, key.start).trim() !== '' || !/^\s*(?:#.*)?$/.test(text.slice(last, end))) return undefined;
  return { start, end: text.indexOf('\n', end) + 1 || text.length, text: '' };
}

export function columnOf(text: string, offset: number): number {
  return offset === 0 ? 0 : offset - offsetOfLine(text, offset);
}

/** The range of a block includes the line break after it. */
export function endOfContent(text: string, end: number): number {
  return text.slice(0, end).trimEnd().length;
}

export function endOfLine(text: string, offset: number): number {
  return offset + text.slice(offset).search(/\r?\n|$/);
}

const STYLE = { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false } as const;

export function blockText(value: unknown, column: number): string {
  return `\n${stringify(value, STYLE).trimEnd()}`.replaceAll('\n', `\n${' '.repeat(column)}`);
}

export function flowText(value: unknown): string {
  return stringify(value, { ...STYLE, collectionStyle: 'flow' }).trimEnd();
}

/** Applies changes that do not overlap. */
export function changed(text: string, changes: readonly TextChange[]): string {
  let [result, from] = ['', 0];
  for (const { start, end, text: part } of changes.toSorted((a, b) => a.start - b.start)) {
    result += text.slice(from, start) + part;
    from = end;
  }
  return result + text.slice(from);
}
