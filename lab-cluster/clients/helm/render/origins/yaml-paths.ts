// Converts between positions in a YAML or JSON text and the paths of its values.
import { isMap, isNode, isSeq } from 'yaml';
import type { Range } from '../../../go-template/syntax.ts';
import { TextCache } from '../../../go-template/text-cache.ts';
import { keyText, parseYaml, type YamlDocument } from '../../../kubectl/yaml-documents.ts';
import type { ValuePath } from '../../values/set-flags.ts';

/** An entry of a map, from its key on, or an item of a list. */
interface Part extends Range {
  readonly key: string | number;
  readonly node: unknown;
}

const documents = new TextCache<YamlDocument>(500_000);

/** The path of the innermost entry that holds the whole range, and where its value begins. */
export function pathOfRange(
  text: string,
  { start, end }: Range,
): { readonly path: ValuePath; readonly valueStart: number } {
  const path: (string | number)[] = [];
  const last = start + text.slice(start, end).trimEnd().length;
  const first = Math.min(last, last - text.slice(start, last).replace(/^(\s|-\s)+/, '').length);
  let node: unknown = documents.get(text, parseYaml).contents;
  for (;;) {
    const part = partsOf(node).find((other) => other.start <= first && last <= other.end);
    if (part === undefined) return { path, valueStart: rangeOf(node)?.start ?? 0 };
    path.push(part.key);
    node = part.node;
  }
}

/** The value at the longest start of the path that the text has. */
export function rangeOfPath(text: string, path: ValuePath): Range | undefined {
  let node: unknown = documents.get(text, parseYaml).contents;
  for (const key of path) node = partsOf(node).findLast((part) => String(part.key) === String(key))?.node ?? node;
  return rangeOf(node);
}

function partsOf(node: unknown): readonly Part[] {
  if (isSeq(node)) return node.items.map((item, key) => ({ key, node: item, start: 0, end: 0, ...rangeOf(item) }));
  if (!isMap(node)) return [];
  return node.items.map((pair) => {
    const [key, value] = [rangeOf(pair.key), rangeOf(pair.value)];
    return {
      key: keyText(pair) ?? '',
      node: pair.value,
      start: key?.start ?? 0,
      end: Math.max(key?.end ?? 0, value?.end ?? 0),
    };
  });
}

function rangeOf(node: unknown): Range | undefined {
  return isNode(node) && node.range ? { start: node.range[0], end: node.range[1] } : undefined;
}
