// A Compose file as a tree of interpolated values that know their lines, and Compose's rules for merging two of them.
import {
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  type Scalar,
  type YAMLError,
} from 'yaml';
import { cleanPath } from '../../../base/text/clean-path.ts';
import { keyText, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { FilePlace } from '../project-types.ts';
import { ComposeError, interpolate, type Scope } from './variables.ts';

export interface Entry {
  readonly value: string | null | readonly Entry[] | Fields;
  /** For the value of a key, this is the place of the key. */
  readonly place: FilePlace;
  /** Relative paths in the value begin here. */
  readonly folder: string;
  readonly tag?: string | undefined;
}

export type Fields = ReadonlyMap<string, Entry>;

/** Aliases multiply the values of a small file. */
const MAX_ENTRIES = 50_000;
const MAX_DEPTH = 40;

export function fieldsOf(entry: Entry | undefined): Fields {
  return entry?.value instanceof Map ? entry.value : new Map();
}

export function entryAt(entry: Entry | undefined, ...keys: readonly string[]): Entry | undefined {
  const found = keys.reduce((outer, key) => fieldsOf(outer).get(key), entry);
  return found?.value === null ? undefined : found;
}

export function textAt(entry: Entry | undefined, ...keys: readonly string[]): string | undefined {
  const value = entryAt(entry, ...keys)?.value;
  return typeof value === 'string' ? value : undefined;
}

/** A single value counts as a list of one. */
export function itemsAt(entry: Entry | undefined, ...keys: readonly string[]): readonly Entry[] {
  const found = entryAt(entry, ...keys);
  if (found === undefined) return [];
  return Array.isArray(found.value) ? found.value : [found];
}

export function textsAt(entry: Entry | undefined, ...keys: readonly string[]): readonly string[] {
  return itemsAt(entry, ...keys).map((item) => textAt(item) ?? '');
}

export function isOn(entry: Entry | undefined, ...keys: readonly string[]): boolean {
  return /^(?:true|yes|y|on)$/i.test(textAt(entry, ...keys) ?? '');
}

/** The absolute form of a path that `entry` names. */
export function pathFrom({ folder }: Entry, path: string): string {
  return cleanPath(`${/^(?:[a-z]:)?[/\\]/i.test(path) ? '' : `${folder}/`}${path.replaceAll('\\', '/')}`);
}

export function withTexts(entry: Entry, change: (text: string) => string): Entry {
  const { value } = entry;
  if (value === null) return entry;
  if (typeof value === 'string') return { ...entry, value: change(value) };
  if (Array.isArray(value)) return { ...entry, value: value.map((item) => withTexts(item, change)) };
  return {
    ...entry,
    value: new Map([...fieldsOf(entry)].map(([key, item]) => [change(key), withTexts(item, change)])),
  };
}

/** Returns one entry for each document of the file. */
export function parseEntries(path: string, text: string, folder: string, scope: Scope): readonly Entry[] {
  const lineCounter = new LineCounter();
  const placeAt = (start = 0, end = start): FilePlace => ({ path, start, end, line: lineCounter.linePos(start).line });
  let count = 0;
  const convert = (document: YamlDocument, written: unknown, key: unknown, depth: number): Entry => {
    const [start, end] = (isNode(key) && key.range) || [];
    const place = placeAt(start, end);
    if (++count > MAX_ENTRIES || depth > MAX_DEPTH)
      throw new ComposeError(place, 'the file has too many nested values');
    const node = isAlias(written) ? written.resolve(document) : written;
    if (isAlias(written) && node === undefined) throw new ComposeError(place, `no anchor is called ${written.source}`);
    const entry = { place, folder, tag: isNode(node) ? node.tag : undefined };
    if (isSeq(node)) return { ...entry, value: node.items.map((item) => convert(document, item, item, depth + 1)) };
    if (!isMap(node)) {
      const value = isScalar(node) ? scalarText(node) : null;
      return { ...entry, value: value && interpolate(value, scope, place) };
    }
    const own = node.items.map(
      (pair) => [keyText(pair) ?? '', convert(document, pair.value, pair.key, depth + 1)] as const,
    );
    // Of the maps behind `<<`, the first one wins.
    const merged = own.flatMap(([name, each]) => (name === '<<' ? itemsAt(each) : [])).toReversed();
    const fields = [...merged.flatMap((each) => [...fieldsOf(each)]), ...own.filter(([name]) => name !== '<<')];
    return { ...entry, value: new Map(fields) };
  };
  const options = { lineCounter, prettyErrors: false, intAsBigInt: true, logLevel: 'silent' } as const;
  return parseAllDocuments(text, options).map((document) => {
    const [error] = document.errors;
    if (error !== undefined) throw syntaxError(text, error, placeAt);
    return convert(document, document.contents, document.contents, 0);
  });
}

/** A file that was copied from a web page often has one of two faults, and the parser names neither. */
function syntaxError(text: string, { pos, message }: YAMLError, placeAt: (start: number) => FilePlace): ComposeError {
  const [fence, space] = [text.search(/^```/m), text.search(/(?<=^ *|[:-])\u00a0/m)];
  if (fence >= 0) return new ComposeError(placeAt(fence), 'this line belongs to Markdown. Remove it');
  if (space >= 0) return new ComposeError(placeAt(space), 'this line has a no-break space. Type a normal space there');
  return new ComposeError(placeAt(pos[0]), `this isn't valid YAML: ${message}`);
}

/** Compose reads a number first, and then turns it into text. So 1.10 becomes 1.1, and 010 becomes 8. */
function scalarText({ value, source = '' }: Scalar): string | null {
  if (typeof value === 'bigint') return String(/^0[0-7]+$/.test(source) ? Number.parseInt(source, 8) : value);
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  return value === null ? null : source;
}

const LISTS_OF_PAIRS = new Set(['environment', 'labels', 'args', 'depends_on', 'networks', 'sysctls', 'annotations']);

/** Turns the short forms of a service's settings into maps, so that both forms can be merged. */
export function inLongForm(entry: Entry, key = ''): Entry {
  const { value } = entry;
  if (key === 'build' && typeof value === 'string') return { ...entry, value: new Map([['context', entry]]) };
  if (LISTS_OF_PAIRS.has(key) && value !== null && !(value instanceof Map)) {
    const pairs = itemsAt(entry).map((item) => {
      const text = textAt(item);
      if (text === undefined || item === entry)
        throw new ComposeError(item.place, `${key} must be a map, or a list of strings such as NAME=value`);
      const [name = '', ...rest] = text.split('=');
      return [name, { ...item, value: rest.length === 0 ? null : rest.join('=') }] as const;
    });
    return { ...entry, value: new Map(pairs) };
  }
  if (!(value instanceof Map) || (key !== '' && key !== 'build')) return entry;
  return { ...entry, value: new Map([...fieldsOf(entry)].map(([name, each]) => [name, inLongForm(each, name)])) };
}

/** Maps are merged and lists are joined, except that a command replaces an earlier one. */
export function merged(base: Entry | undefined, over: Entry, key = '', outerKey = ''): Entry {
  const earlier = over.tag === '!override' ? undefined : base;
  const isCommand = /^(?:command|entrypoint|test)$/.test(key);
  if (over.value instanceof Map) {
    const fields = new Map(fieldsOf(earlier));
    for (const [name, each] of fieldsOf(over))
      if (each.tag === '!reset') fields.delete(name);
      else fields.set(name, merged(fields.get(name), each, name, key));
    return { ...over, place: earlier?.place ?? over.place, value: fields };
  }
  if (earlier === undefined || outerKey === 'environment') return over;
  if (over.value === null && !isCommand) return earlier;
  const isList = Array.isArray(over.value) || Array.isArray(earlier.value) || /^(?:env_file|tmpfs|dns)$/.test(key);
  return isList && !isCommand ? { ...over, value: [...itemsAt(earlier), ...itemsAt(over)] } : over;
}
