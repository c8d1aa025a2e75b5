// Reads single YAML documents and caches the results by text, so that an edit causes only the changed document to be
// read again. The values come from the API server's YAML reader; the tree of the package `yaml` has the positions.
import {
  type Document,
  isMap,
  isScalar,
  Lexer,
  parseDocument,
  type ParsedNode,
  type Pair,
  type Tags,
  type YAMLMap,
} from 'yaml';
import { readYaml } from '../../api/shared/yaml/yaml-reader.ts';
import { startOfLine, withLastLineEnded } from './yaml-text.ts';

export type YamlDocument = Document.Parsed<ParsedNode>;

/**
 * Tags of YAML 1.1 that Kubernetes' parser does not support: times, binary data and sets. It also reads sexagesimal
 * numbers as strings.
 */
const unknownToKubernetes = /timestamp|binary|:set$|omap|pairs/;

/** The options under which `yaml` reads the same keys as Kubernetes: YAML 1.1 with merge keys. */
const options = {
  version: '1.1',
  merge: true,
  uniqueKeys: true,
  keepSourceTokens: false,
  prettyErrors: false,
  logLevel: 'silent',
  customTags: (tags: Tags): Tags =>
    tags.filter((tag) => typeof tag === 'string' || !(unknownToKubernetes.test(tag.tag) || tag.format === 'TIME')),
} as const;

/**
 * Parses a text into a tree with offsets. Returns an empty tree if the text is nested too deeply for the recursive
 * parser.
 */
export function parseYaml(text: string): YamlDocument {
  try {
    return parseDocument(text, options);
  } catch (error) {
    if (error instanceof RangeError) return parseDocument('', options);
    throw error;
  }
}

/** No useful document has more tokens than this. Parsing them takes half a second. */
const MAX_TOKENS = 100_000;

/** True if a document has so many tokens that reading it would take too long. A long text alone is only one token. */
export function isTooDense(text: string): boolean {
  if (text.length <= MAX_TOKENS) return false;
  let tokens = 0;
  for (const _ of new Lexer().lex(text)) if (++tokens > MAX_TOKENS) return true;
  return false;
}

const BAD_SEPARATOR = /^---[ \t\r\f\v]*([^\s#][^\n]*)/m;

export type ReadDocument =
  | {
      readonly ok: true;
      readonly value: unknown;
      /** Duplicate keys, in goyaml's words. kubectl uses the last one. */
      readonly duplicates: readonly string[];
      /** The line at which ignored text may follow the document. */
      readonly restLine?: number;
    }
  | {
      readonly ok: false;
      /** kubectl's error text after `error parsing FILE: `. */
      readonly problem: string;
      /** Line of the problem, counted from 0, if it has a position. */
      readonly line: number | undefined;
    };

/** Reads one document like kubectl. `text` is a segment from `splitDocuments`. */
export function readDocument(text: string): ReadDocument {
  const separator = text.includes('---') ? BAD_SEPARATOR.exec(text) : null;
  if (separator !== null) {
    const line = text.slice(0, separator.index).split('\n').length - 1;
    return { ok: false, problem: `invalid Yaml document separator: ${separator[1]?.trimEnd()}`, line };
  }
  const read = readYaml(withLastLineEnded(text));
  return read.ok
    ? read
    : { ok: false, problem: `error converting YAML to JSON: yaml: ${read.problem}`, line: read.line };
}

/** True if the text cannot be read because it is a template of Helm or a similar tool. */
export function isTemplate(
  text: string,
  { problem, line }: { readonly problem: string; readonly line?: number | undefined },
): boolean {
  if (!text.includes('{{') && !text.includes('{%')) return false;
  if (problem.includes('invalid map key: map[')) return true;
  const start = startOfLine(text, line ?? 0);
  const broken = text.slice(start, text.indexOf('\n', start) < 0 ? undefined : text.indexOf('\n', start));
  return /\{[{%]/.test(broken) || readYaml(withoutActions(text)).ok;
}

/** Removes template actions that fill a whole line, and replaces the others by a word. */
function withoutActions(text: string): string {
  return text
    .replace(/^[ \t]*\{[{%][^\n]*[%}]\}[ \t]*(?=\r?$)/gm, '')
    .replace(/\{[{%](?:(?!\{[{%]).){0,10000}?[%}]\}/gs, 'x');
}

/** Caches a result for each document text of a file, as long as the file contains that text. */
export class DocumentCache<T> {
  readonly #make: (text: string) => T;
  #known = new Map<string, T>();

  constructor(make: (text: string) => T) {
    this.#make = make;
  }

  /**
   * Returns the results for all texts, in order. It yields after each new result, so that the caller can stop there;
   * results computed so far stay cached. After the last text, results of texts that are not in the list are dropped.
   */
  *resolve(texts: readonly string[]): Generator<void, readonly T[]> {
    const next = new Map<string, T>();
    const results: T[] = [];
    for (const text of texts) {
      let result = next.get(text) ?? this.#known.get(text);
      if (result === undefined) {
        result = this.#make(text);
        this.#known.set(text, result);
        yield;
      }
      next.set(text, result);
      results.push(result);
    }
    this.#known = next;
    return results;
  }
}

export function topMap(document: YamlDocument): YAMLMap.Parsed | undefined {
  return isMap(document.contents) ? (document.contents as YAMLMap.Parsed) : undefined;
}

export function keyText(pair: Pair): string | undefined {
  if (!isScalar(pair.key)) return undefined;
  // The parser gives a merge key the symbol `<<` as its value.
  return typeof pair.key.value === 'symbol' ? pair.key.value.description : String(pair.key.value);
}
