// Reads a YAML file as kubectl does, for the picture of its maps, lists and values. Pure.
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { readDocument } from '../../lab-cluster/clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../lab-cluster/clients/kubectl/yaml-text.ts';
import type { FileShape, ValueShape } from '../../webview/protocol.ts';

/** The file is read at each keystroke. */
const MAX_CHARACTERS = 10_000;
/** Aliases can make many values of a short text. */
const MAX_VALUES = 500;

export function fileShape(name: string, text: string): FileShape {
  const tooLarge = { name, documents: [], note: 'This file is too large to draw.' };
  if (text.length > MAX_CHARACTERS) return tooLarge;
  const budget = { values: MAX_VALUES };
  const documents: ValueShape[] = [];
  for (const segment of splitDocuments(text)) {
    const read = readDocument(segment.text);
    const firstLine = text.slice(0, segment.start).split('\n').length;
    if (!read.ok)
      return {
        name,
        documents: [],
        note: `This isn’t valid YAML yet. Have a look near line ${firstLine + (read.line ?? 0)}.`,
      };
    if (read.value !== null) documents.push(shapeOf(read.value, budget));
  }
  if (budget.values < 0) return tooLarge;
  return documents.length === 0 ? { name, documents, note: 'This file has no values yet.' } : { name, documents };
}

function shapeOf(value: unknown, budget: { values: number }): ValueShape {
  if (--budget.values < 0 || value === null) return { type: 'empty', text: '' };
  if (Array.isArray(value))
    return { type: 'list', entries: value.map((item, index) => [`[${index}]`, shapeOf(item, budget)]) };
  if (isMap(value))
    return { type: 'map', entries: Object.entries(value).map(([key, item]) => [key, shapeOf(item, budget)]) };
  if (typeof value === 'string') return { type: 'string', text: value };
  if (typeof value === 'boolean') return { type: 'boolean', text: String(value) };
  return { type: 'number', text: String(value as number | bigint) };
}
