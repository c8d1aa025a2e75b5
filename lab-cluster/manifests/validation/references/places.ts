// Finds the objects that contain a word, and the exact text of a name in them. Pure.
import { isAlias, isScalar } from 'yaml';
import { isMap } from '../../../clients/kubectl/values.ts';
import { parseYaml, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { Segment } from '../../../clients/kubectl/yaml-text.ts';
import type { FileObjects } from '../assist/known-objects.ts';
import { type FieldPath, pathAt, placeOf, type Range, rangeOf } from '../field-ranges.ts';
import type { Owner, Place, Search, Site } from './reference-types.ts';
import { offsetsOf } from './words.ts';

export interface Documents {
  readonly owners: readonly Owner[];
  /** Templates, JSON patches, and documents with a syntax error. */
  readonly unreadable: readonly Pick<Owner, 'file' | 'segment'>[];
}

/** Parsing for positions is slow. A segment lives as long as its file has this text. */
const trees = new WeakMap<Segment, YamlDocument>();
const lineStarts = new WeakMap<FileObjects, readonly number[]>();

function treeOf(segment: Segment): YamlDocument {
  const tree = trees.get(segment) ?? parseYaml(segment.text);
  trees.set(segment, tree);
  return tree;
}

/** Only the documents whose text passes the test are parsed. */
export function documentsWith(files: Search['files'], test: (text: string) => boolean): Documents {
  const owners: Owner[] = [];
  const unreadable: Documents['unreadable'][number][] = [];
  for (const [file, content] of files) {
    for (const segment of test(content.text) ? content.segments.filter(({ text }) => test(text)) : []) {
      const objects = content.objectsOf(segment);
      if (objects.length === 0) unreadable.push({ file, segment });
      for (const { object, written } of objects) owners.push({ file, segment, root: written?.root ?? [], object });
    }
  }
  return { owners, unreadable };
}

/** The key or value at the cursor. */
export function fieldAtCursor({
  files,
  file,
  offset,
}: Search): (Pick<Site, 'owner' | 'path'> & { readonly isOnKey: boolean }) | undefined {
  const content = files.get(file);
  const segment = content?.segments.findLast(({ start }) => start <= offset);
  if (content === undefined || segment === undefined) return undefined;
  const { path, onKey } = pathAt(treeOf(segment), offset - segment.start);
  const known = content
    .objectsOf(segment)
    .find(({ written }) => written?.root.every((step, index) => path[index] === step));
  const root = known?.written?.root ?? [];
  return (
    known && {
      owner: { file, segment, root, object: known.object },
      path: path.slice(root.length),
      isOnKey: onKey !== undefined,
    }
  );
}

/** Calls `visit` for each value that is neither a map nor a list. */
export function visitLeaves(
  value: unknown,
  visit: (leaf: unknown, path: FieldPath) => void,
  path: FieldPath = [],
): void {
  if (Array.isArray(value)) for (const [index, item] of value.entries()) visitLeaves(item, visit, [...path, index]);
  else if (isMap(value)) for (const key of Object.keys(value)) visitLeaves(value[key], visit, [...path, key]);
  else visit(value, path);
}

export function literalPattern(text: string): string {
  return text.replace(/[^\w-]/g, '\\$&');
}

export interface SiteRange extends Range {
  /** The range is a whole value without quotes, so a new name such as `no` needs them. */
  readonly isPlain: boolean;
  /** False if escapes or line breaks hide the name. The range is then the start of the value. */
  readonly isExact: boolean;
}

/** In the site's file. `spelling` is the name as the site has it. An alias leads to its anchor. */
export function rangeOfSite({ owner: { segment, root }, path, form, index }: Site, spelling: string): SiteRange {
  const tree = treeOf(segment);
  const { key, node } = placeOf(tree, [...root, ...path]);
  const scalar = isAlias(node) ? node.resolve(tree) : node;
  const whole = (form === 'key' ? key : rangeOf(scalar)) ?? { start: 0, end: 0 };
  const source = segment.text.slice(whole.start, whole.end);
  const [start, quotes] = [segment.start + whole.start, /^["']/.test(source) ? 1 : 0];
  const value = form !== 'key' && isScalar(scalar) ? String(scalar.value) : spelling;
  const part = form === 'base64' ? value : spelling;
  if (source.slice(quotes, source.length - quotes) === part)
    return {
      start: start + quotes,
      end: start + quotes + part.length,
      isPlain: quotes === 0 && form !== 'base64',
      isExact: true,
    };
  const [inValue, inSource] = [offsetsOf(value, part), offsetsOf(source, part)];
  const at = inValue.length === inSource.length ? inSource[inValue.indexOf(form === 'base64' ? 0 : index)] : undefined;
  if (at === undefined) return { start, end: start, isPlain: false, isExact: false };
  return { start: start + at, end: start + at + part.length, isPlain: false, isExact: true };
}

export function placeIn(files: Search['files'], file: string, { start, end }: Range): Place {
  const content = files.get(file);
  if (content === undefined) return { file, line: 0, column: 0, text: '' };
  const starts = lineStarts.get(content) ?? [
    0,
    ...Array.from(content.text.matchAll(/\r\n?|\n/g), (each) => each.index + each[0].length),
  ];
  lineStarts.set(content, starts);
  let [line, after] = [0, starts.length];
  while (after - line > 1) {
    const middle = (line + after) >> 1;
    if ((starts[middle] ?? 0) <= start) line = middle;
    else after = middle;
  }
  return { file, line, column: start - (starts[line] ?? 0), text: content.text.slice(start, end) };
}
