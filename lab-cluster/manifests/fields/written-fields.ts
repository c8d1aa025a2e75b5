// Lists the fields of a YAML document with their places in its text.
import { isMap, isNode, isScalar, isSeq } from 'yaml';
import { keyText } from '../../clients/kubectl/yaml-documents.ts';
import type { FieldPath, Range } from '../validation/field-ranges.ts';
import type { WrittenDocument } from '../validation/warnings/written-document.ts';

/** Its range begins at its key, or at the value of a list's item. It ends with the value, or else with the line. */
export interface WrittenField extends Range {
  readonly path: FieldPath;
  /** It's an item of a list in brackets. */
  readonly isFlowItem: boolean;
  /** Its value is a list of scalars, each on a line of its own. */
  readonly hasItemLines: boolean;
}

const known = new WeakMap<WrittenDocument, ReadonlyMap<string, WrittenField>>();

export function keyOfPath(path: FieldPath): string {
  return path.join('\n');
}

/** By `keyOfPath`, in the order of the text. The fields that an alias stands for are listed only at its anchor. */
export function fieldsOf(document: WrittenDocument): ReadonlyMap<string, WrittenField> {
  const before = known.get(document);
  if (before !== undefined) return before;
  const { text, tree } = document;
  const fields = new Map<string, WrittenField>();
  const add = (first: unknown, value: unknown, path: FieldPath, isFlowItem: boolean): void => {
    const [start, firstEnd] = (isNode(first) && first.range) || [];
    if (start === undefined || firstEnd === undefined) return;
    const valueEnd = (isNode(value) && value.range?.[1]) || firstEnd;
    const lineLength = text.slice(start, valueEnd).search(/[\r\n]/);
    const end = lineLength < 0 ? valueEnd : start + lineLength;
    const hasItemLines = isSeq(value) && value.flow !== true && value.items.every((item) => isScalar(item));
    fields.set(keyOfPath(path), { path, start, end, isFlowItem, hasItemLines });
    visit(value, path);
  };
  const visit = (node: unknown, path: FieldPath): void => {
    if (isSeq(node))
      for (const [index, item] of node.items.entries()) add(item, item, [...path, index], node.flow === true);
    if (isMap(node)) for (const pair of node.items) add(pair.key, pair.value, [...path, keyText(pair) ?? ''], false);
  };
  visit(tree?.contents, []);
  known.set(document, fields);
  return fields;
}
