// Applies the edits of a repair to the text of a document, in block and flow YAML and in JSON. Comments, quotes and
// line ends stay.
import { isMap, isNode, isScalar, isSeq, type Node, stringify, type YAMLMap, type YAMLSeq } from 'yaml';
import { cloneValue, deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { FieldEdit } from '../../application/model-types.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { keyText, parseYaml, readDocument, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type FieldPath, placeOf, type Range, rangeOf } from '../field-ranges.ts';
import type { TextChange } from '../manifest-types.ts';
import { blockText, columnOf, endOfContent, endOfLine, flowText, scalarText, setField } from '../yaml-edits.ts';
import { applyEdit } from '../../application/apply-edit.ts';

interface Source {
  readonly text: string;
  readonly tree: YamlDocument;
  readonly isJson: boolean;
}

/**
 * One change for all edits. Undefined if the text would then mean anything else than the edits say, as with a shared
 * anchor.
 */
export function editedFields(original: string, edits: readonly FieldEdit[]): TextChange | undefined {
  if (edits.length === 0) return undefined;
  const before = readDocument(original);
  if (!before.ok) return undefined;
  const expected: unknown = cloneValue(before.value);
  const lineEnd = original.includes('\r\n') ? '\r\n' : '\n';
  let text = original;
  for (const edit of edits) {
    // The field may be a default, which is not in the text.
    if (edit.op === 'remove' && valueAt(expected, edit.path) === undefined) continue;
    const change = changeFor({ text, tree: parseYaml(text), isJson: isJsonText(text) }, edit);
    if (change === undefined || !applyEdit(expected, edit)) return undefined;
    text = text.slice(0, change.start) + change.text.replaceAll(/\r?\n/g, lineEnd) + text.slice(change.end);
  }
  const after = readDocument(text);
  return text !== original && after.ok && deepEqual(after.value, expected) ? difference(original, text) : undefined;
}

export function isJsonText(text: string): boolean {
  return /^\s*\{\s*"/.test(text);
}

function changeFor(source: Source, edit: FieldEdit): TextChange | undefined {
  if (edit.op === 'set') return set(source, edit.path, edit.value);
  if (edit.op === 'remove') return remove(source, edit.path);
  const { key, complete } = placeOf(source.tree, edit.path);
  return complete && key !== undefined ? { ...key, text: quotedLike(source, key, edit.key) } : undefined;
}

function set(source: Source, path: FieldPath, value: unknown): TextChange | undefined {
  const { text, tree } = source;
  let depth = path.length;
  while (!placeOf(tree, path.slice(0, depth)).complete) depth -= 1;
  const { node, value: range } = placeOf(tree, path.slice(0, depth));
  const missing = path.slice(depth);
  const nested = missing.reduceRight((inner, step) => (typeof step === 'number' ? [inner] : { [step]: inner }), value);
  if (missing.length > 0 && (isMap(node) || isSeq(node))) {
    if (node.flow === true) return addToFlow(source, node, nested);
    if (isMap(node)) return setField(text, tree, path, value);
    const end = endOfLine(text, endOfContent(text, range?.end ?? 0));
    return { start: end, end, text: blockText(nested, columnOf(text, range?.start ?? 0)) };
  }
  if (range === undefined || range.start === range.end) return setField(text, tree, path, value);
  const place = { start: range.start, end: endOfContent(text, range.end) };
  const isBlockText = isScalar(node) && /^[|>]/.test(text.charAt(range.start));
  if (isBlockText && typeof nested === 'string') return replaceBlockText(text, place, nested);
  if (isScalar(node) && typeof nested === 'string') return { ...place, text: quotedLike(source, place, nested) };
  const parent = placeOf(tree, path.slice(0, depth - 1)).node;
  if (isFlow(node) || isFlow(parent) || (isScalar(node) && typeof nested !== 'object'))
    return { ...place, text: inline(source, nested) };
  return isSeq(parent)
    ? { ...place, text: blockText(nested, columnOf(text, place.start)).trimStart() }
    : setField(text, tree, path, value);
}

function isFlow(node: Node | undefined): boolean {
  return (isMap(node) || isSeq(node)) && node.flow === true;
}

/** `entries` is a map or list like `node`, with what it gains. */
function addToFlow(source: Source, node: YAMLMap | YAMLSeq, entries: unknown): TextChange | undefined {
  const added = inline(source, entries).slice(1, -1).trim();
  const last = entryRanges(node).at(-1);
  const inside = (rangeOf(node)?.start ?? 0) + 1;
  if (last === undefined) return { start: inside, end: inside, text: added };
  const indent = source.text.slice(last.start - columnOf(source.text, last.start), last.start);
  return { start: last.end, end: last.end, text: `,${indent.trim() === '' ? `\n${indent}` : ' '}${added}` };
}

function replaceBlockText(text: string, place: Range, value: string): TextChange {
  const headerEnd = endOfLine(text, place.start);
  const indent = /\n( *)\S/.exec(text.slice(headerEnd, place.end))?.[1];
  if (indent === undefined || /^\s|\n\n$|[^\P{Cc}\t\n]|^$/u.test(value))
    return { ...place, text: JSON.stringify(value) };
  const comment = text.slice(place.start, headerEnd).replace(/^\S+/, '');
  const lines = value.replace(/\n$/, '').replaceAll(/^(?=.)/gm, indent);
  return { ...place, text: `|${value.endsWith('\n') ? '' : '-'}${comment}\n${lines}` };
}

function remove({ text, tree }: Source, path: FieldPath): TextChange | undefined {
  const parent = placeOf(tree, path.slice(0, -1));
  const { node } = parent;
  if (!isMap(node) && !isSeq(node)) return undefined;
  const index = isMap(node)
    ? node.items.findIndex((pair) => keyText(pair) === String(path.at(-1)))
    : Number(path.at(-1));
  const entries = entryRanges(node);
  const [previous, entry, next] = [entries[index - 1], entries[index], entries[index + 1]];
  if (entry === undefined) return undefined;
  if (node.flow === true)
    return { start: next ? entry.start : (previous?.end ?? entry.start), end: next?.start ?? entry.end, text: '' };
  const start = isSeq(node) ? text.lastIndexOf('-', entry.start - 1) : entry.start;
  const last = endOfContent(text, entry.end);
  // Without its only entry, a block would be null.
  if (entries.length === 1) {
    const empty = isMap(node) ? '{}' : '[]';
    const colon = parent.key === undefined ? -1 : text.indexOf(':', parent.key.end);
    return colon < 0 ? { start, end: last, text: empty } : { start: colon + 1, end: last, text: ` ${empty}` };
  }
  const lineStart = start - columnOf(text, start);
  // The first field of a list item shares its line with the dash.
  if (text.slice(lineStart, start).trim() !== '') return next && { start, end: next.start, text: '' };
  return { start: lineStart, end: text.indexOf('\n', last) + 1 || text.length, text: '' };
}

function entryRanges(node: YAMLMap | YAMLSeq): readonly Range[] {
  if (isSeq(node)) return node.items.flatMap((item) => (isNode(item) ? (rangeOf(item) ?? []) : []));
  return node.items.map(({ key, value }) => ({
    start: rangeOf(key)?.start ?? 0,
    end: (rangeOf(value) ?? rangeOf(key))?.end ?? 0,
  }));
}

function inline({ isJson }: Source, value: unknown): string {
  if (!isJson) return typeof value === 'string' ? scalarText(value) : flowText(value).replaceAll(/\n\s*/g, ' ');
  return JSON.stringify(value, undefined, 1).replaceAll(/,\n */g, ', ').replaceAll(/\n */g, '');
}

/** `value` in the quotes that the text in `range` has. */
function quotedLike({ text, isJson }: Source, range: Range, value: string): string {
  const quote = text.charAt(range.start);
  if (isJson || quote === '"' || /[\n\r]/.test(value)) return JSON.stringify(value);
  if (quote === "'") return `'${value.replaceAll("'", "''")}'`;
  // In a flow collection, brackets and commas end a plain text.
  const isPlain = !/[[\]{},]/.test(value) && stringify(value, { version: '1.1', lineWidth: 0 }) === `${value}\n`;
  return isPlain ? value : scalarText(value);
}

/** The smallest change that splits no line end and no character. */
function difference(before: string, after: string): TextChange {
  const isInside = (text: string, offset: number): boolean =>
    offset > 0 && /[\r\ud800-\udbff]/.test(text.charAt(offset - 1));
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  if (isInside(before, start)) start--;
  let rest = 0;
  while (rest < shorter - start && before.at(-1 - rest) === after.at(-1 - rest)) rest++;
  if (rest > 0 && (isInside(before, before.length - rest) || isInside(after, after.length - rest))) rest--;
  return { start, end: before.length - rest, text: after.slice(start, after.length - rest) };
}
