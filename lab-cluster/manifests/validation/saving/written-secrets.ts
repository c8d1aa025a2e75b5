// Finds the Secrets of a file, and changes one of their values in its text. It sees and writes only base64. Pure.
import { isScalar } from 'yaml';
import { parseYaml } from '../../../clients/kubectl/yaml-documents.ts';
import { isSopsText } from '../../application/sops.ts';
import { entriesAt, FileObjects, type KnownObject, nameOf } from '../assist/known-objects.ts';
import { placeOf, type Range } from '../field-ranges.ts';
import type { TextChange } from '../manifest-types.ts';
import { removeField, scalarText, setField } from '../yaml-edits.ts';

/** Its range is that of its document. */
export interface WrittenSecret extends Range {
  readonly name: string;
  /** Key → base64. */
  readonly data: Readonly<Record<string, string>>;
  /** The keys of `stringData`, with the positions of their values. They replace the same keys of `data`. */
  readonly plain: readonly (Range & { readonly key: string })[];
}

export function secretsIn(text: string): readonly WrittenSecret[] {
  return secretObjects(text).flatMap(({ object, written }) => {
    if (written === undefined) return [];
    const { segment, root } = written;
    const document = parseYaml(segment.text);
    const plain = entriesAt(object, ['stringData']).map(([key]) => {
      const { start = 0, end = 0 } = placeOf(document, [...root, 'stringData', key]).value ?? {};
      return { key, start: segment.start + start, end: segment.start + end };
    });
    const data = Object.fromEntries(
      entriesAt(object, ['data']).map(([key, value]) => [
        key,
        typeof value === 'string' || typeof value === 'number' ? String(value) : '',
      ]),
    );
    return [{ name: nameOf(object), start: segment.start, end: segment.start + segment.text.length, data, plain }];
  });
}

/**
 * `index` counts the Secrets of the file. Without `encoded`, the key is removed. A text says why the file cannot be
 * changed.
 */
export function changeSecret(
  text: string,
  index: number,
  key: string,
  encoded: string | undefined,
): TextChange | string {
  if (isSopsText(text)) return 'SOPS has encrypted this file, so change it with `sops edit`.';
  const written = secretObjects(text)[index]?.written;
  if (written === undefined) return 'The Secret is no longer in this file.';
  const { segment, root } = written;
  const [document, path] = [parseYaml(segment.text), [...root, 'data', key]];
  const { node, value, complete } = placeOf(document, path);
  const set = (to: string): TextChange | undefined => {
    if (
      !complete ||
      !isScalar(node) ||
      value === undefined ||
      !/^["'\w+/]/.test(segment.text.slice(value.start, value.end))
    )
      return setField(segment.text, document, path, to);
    const quote = /["']/.exec(segment.text.charAt(value.start))?.[0];
    // A plain value may contain + and =, which `scalarText` would quote.
    const isPlain = /^[A-Za-z].*[+=]/.test(to);
    return { ...value, text: quote === undefined && !isPlain ? scalarText(to) : `${quote ?? ''}${to}${quote ?? ''}` };
  };
  const change = encoded === undefined ? removeField(segment.text, document, path) : set(encoded);
  if (change === undefined)
    return `kubelab can’t change the key ${key} in this layout. Write each key of data on a line of its own.`;
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n';
  return {
    start: segment.start + change.start,
    end: segment.start + change.end,
    text: change.text.replaceAll('\n', lineBreak),
  };
}

function secretObjects(text: string): readonly KnownObject[] {
  return new FileObjects(text).ofKinds(['Secret']).filter(({ object }) => object['apiVersion'] === 'v1');
}
