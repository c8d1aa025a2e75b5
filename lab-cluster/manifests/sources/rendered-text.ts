// Joins the documents of a rendering to one text, and leads from a part of that text back to its document and field.
import { TextCache } from '../../clients/go-template/text-cache.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { isTooDense, parseYaml, readDocument, type YamlDocument } from '../../clients/kubectl/yaml-documents.ts';
import { type FieldPath, pathAt, placeOf, type Range } from '../validation/field-ranges.ts';
import type { RenderedDocument } from '../../clients/rendering/rendering.ts';
import { relativePath } from './places.ts';

/** A range in the text of one document. */
export interface Spot extends Range {
  readonly document: RenderedDocument;
}

export interface RenderedField {
  readonly path: FieldPath;
  readonly value: unknown;
  /** The map or list that has the field. */
  readonly parent: unknown;
  readonly valueRange: Range | undefined;
  readonly isOnKey: boolean;
}

export class RenderedText {
  readonly text: string;
  readonly #starts = new Map<RenderedDocument, number>();

  /** The comments name files from `folder`. */
  constructor(documents: readonly RenderedDocument[], folder: string) {
    let text = '';
    for (const document of documents) {
      text += `---\n# Source: ${relativePath(folder, document.source).replace(/[\r\n]/g, ' ')}\n`;
      this.#starts.set(document, text.length);
      text += document.text.endsWith('\n') ? document.text : `${document.text}\n`;
    }
    this.text = text;
  }

  startOf(document: RenderedDocument): number {
    return this.#starts.get(document) ?? 0;
  }

  /** A range in the comment above a document stands for the start of that document. */
  spotOf({ start, end }: Range): Spot | undefined {
    for (const [document, offset] of this.#starts) {
      const { text } = document;
      if (start > offset + text.length) continue;
      const from =
        start < offset ? Math.max(0, text.search(/^[^\s#]/m)) : Math.max(0, Math.min(start - offset, text.length - 1));
      return { document, start: from, end: Math.max(from + 1, Math.min(end - offset, text.length)) };
    }
    return undefined;
  }
}

interface Parsed {
  readonly tree: YamlDocument;
  readonly value: unknown;
}

const parsedTexts = new TextCache<Parsed | undefined>(1_000_000);

/** Undefined for invalid YAML, and for a document whose tree would take seconds. */
export function parsed(document: RenderedDocument): Parsed | undefined {
  return parsedTexts.get(document.text, (text) => {
    const read = readDocument(text);
    return read.ok && !isTooDense(text) ? { tree: parseYaml(text), value: read.value } : undefined;
  });
}

export function fieldAt({ document, start, end }: Spot): RenderedField | undefined {
  const { tree, value } = parsed(document) ?? {};
  if (tree === undefined) return undefined;
  const found = pathAt(tree, start);
  // A problem of a whole item of a list is marked by the item's first line.
  const isItem = found.onKey !== undefined && end > found.onKey.end + 1 && typeof found.path.at(-2) === 'number';
  const path = isItem ? found.path.slice(0, -1) : found.path;
  return {
    path,
    value: valueAt(value, path),
    parent: valueAt(value, path.slice(0, -1)),
    valueRange: placeOf(tree, path).value,
    isOnKey: found.onKey !== undefined && !isItem,
  };
}
