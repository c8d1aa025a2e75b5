// Parses YAML into nodes with their offsets, and replaces aliases by copies. Its tokens come from the API server's
// scanner.
import { YamlStop } from '../../../../api/shared/yaml/yaml-cursor.ts';
import { yamlEncodingProblem } from '../../../../api/shared/yaml/yaml-encoding.ts';
import { type Token, type TokenType, YamlScanner } from '../../../../api/shared/yaml/yaml-scanner.ts';
import { fail } from '../failure.ts';
import {
  copyOf,
  type Mapping,
  mapping,
  type Node,
  scalar,
  type ScalarType,
  sizeOf,
  type Source,
  type Spot,
  typeOfPlain,
} from './nodes.ts';

const MAX_ALIASED_SIZE = 5_000_000;
const TAGS: readonly ScalarType[] = ['int', 'float', 'bool', 'null'];
const BLOCK_ENDS: readonly TokenType[] = ['key', 'value', 'block-end'];
const FLOW_ENDS: readonly TokenType[] = [',', ']', '}', 'value'];
const DOCUMENT_ENDS: readonly TokenType[] = ['document-start', 'document-end', 'stream-end', 'directive'];

/** Returns all documents. With YAML 1.2 a repeated key is an error; with 1.1 the last one counts. */
export function parseDocuments(source: Source, version: '1.1' | '1.2'): readonly Node[] {
  requireValidEncoding(source);
  try {
    return new Parser(source, version).documents();
  } catch (stop) {
    if (!(stop instanceof YamlStop)) throw stop;
    return fail(`yaml: ${stop.problem}`, lineOf(source, stop.line ?? 0));
  }
}

export function requireValidEncoding(source: Source): void {
  const invalid = yamlEncodingProblem(source.text);
  if (invalid !== undefined) fail(`${source.path}: yaml: ${invalid.message}`, lineOf(source, invalid.line));
}

/** `line` counts from 0. Behind the text, it is the last line. */
function lineOf(source: Source, line: number): Spot {
  const text = source.text.trimEnd();
  let start = 0;
  for (let count = 0; count < line && text.includes('\n', start); count++) start = text.indexOf('\n', start) + 1;
  return {
    source,
    start,
    valueStart: start,
    end: text.includes('\n', start) ? text.indexOf('\n', start) : text.length,
  };
}

class Parser {
  readonly #source: Source;
  readonly #version: '1.1' | '1.2';
  readonly #scanner: YamlScanner;
  readonly #anchors = new Map<string, Node>();
  #aliasedSize = 0;
  /** Of the latest scalar. */
  #spot: Spot;

  constructor(source: Source, version: '1.1' | '1.2') {
    this.#source = source;
    this.#version = version;
    this.#scanner = new YamlScanner(source.text);
    this.#spot = { source, start: 0, valueStart: 0, end: 0 };
  }

  documents(): readonly Node[] {
    const documents: Node[] = [];
    while (!this.#is('stream-end')) {
      if (DOCUMENT_ENDS.includes(this.#scanner.peek().type)) this.#scanner.take();
      else {
        documents.push(this.#node(DOCUMENT_ENDS));
        if (!DOCUMENT_ENDS.includes(this.#scanner.peek().type)) this.#stop('did not find expected <document start>');
      }
    }
    return documents;
  }

  #is(type: TokenType): boolean {
    return this.#scanner.peek().type === type;
  }

  #skip(type: TokenType): boolean {
    return this.#is(type) && this.#scanner.take() !== undefined;
  }

  #stop(problem: string): never {
    const { line } = this.#scanner.peek();
    throw new YamlStop(line === 0 ? problem : `line ${line}: ${problem}`, line);
  }

  /** The node is empty if one of `ends` comes first. `key` is the spot of its key. */
  #node(ends: readonly TokenType[], key?: Spot): Node {
    if (this.#is('alias')) return this.#aliased(this.#scanner.take(), key);
    let anchor: string | undefined;
    let tag: string | undefined;
    while (this.#is('anchor') || this.#is('tag')) {
      const token = this.#scanner.take();
      if (token.type === 'anchor') anchor = token.text;
      else tag = token.tag?.suffix;
    }
    const node = ends.includes(this.#scanner.peek().type) ? scalar('', key ?? this.#spot, 'null') : this.#content(key);
    if (tag !== undefined && node.form === 'scalar') node.type = TAGS.find((type) => type === tag) ?? 'str';
    if (anchor !== undefined) this.#anchors.set(anchor, node);
    return node;
  }

  #aliased({ text, line }: Token, key: Spot | undefined): Node {
    const node = this.#anchors.get(text);
    if (node === undefined) throw new YamlStop(`unknown anchor '${text}' referenced`, line);
    this.#aliasedSize += sizeOf(node);
    if (this.#aliasedSize > MAX_ALIASED_SIZE) throw new YamlStop('document contains excessive aliasing', line);
    return node.form === 'scalar' || key === undefined ? copyOf(node) : { ...copyOf(node), spot: key };
  }

  #content(key: Spot | undefined): Node {
    const token = this.#scanner.peek();
    if (token.type === 'plain' || token.type === 'quoted') {
      const { start = 0, end = 0, text } = this.#scanner.take();
      this.#spot = { source: this.#source, start: key?.start ?? start, valueStart: start, end };
      return scalar(text, this.#spot, token.type === 'plain' ? typeOfPlain(text, this.#version) : 'str');
    }
    const node = this.#collection(token.type);
    const first =
      node.form === 'map' ? node.fields.values().next().value : node.form === 'list' ? node.items[0] : undefined;
    node.spot = key ?? first?.spot ?? node.spot;
    return node;
  }

  #collection(type: TokenType): Node {
    if (type === 'block-mapping') return this.#blockMap();
    if (type === 'block-sequence' || type === '-') return this.#blockList();
    if (type !== '[' && type !== '{') return this.#stop('did not find expected node content');
    this.#scanner.take();
    const close = type === '[' ? ']' : '}';
    const [map, items] = [mapping(this.#spot), [] as Node[]];
    while (!this.#skip(close)) {
      if (type === '{') this.#pair(map, FLOW_ENDS);
      else items.push(this.#is('key') ? this.#pair(mapping(this.#spot), FLOW_ENDS) : this.#node([]));
      if (!this.#skip(',') && !this.#is(close)) this.#stop(`did not find expected ',' or '${close}'`);
    }
    return type === '{' ? map : { form: 'list', items, spot: this.#spot };
  }

  #blockList(): Node {
    const isIndented = this.#skip('block-sequence');
    const items: Node[] = [];
    while (this.#skip('-')) items.push(this.#node(['-', ...BLOCK_ENDS]));
    if (isIndented && !this.#skip('block-end')) this.#stop("did not find expected '-' indicator");
    return { form: 'list', items, spot: this.#spot };
  }

  #blockMap(): Node {
    this.#scanner.take();
    const map = mapping(this.#spot);
    while (this.#is('key') || this.#is('value')) this.#pair(map, BLOCK_ENDS);
    if (!this.#skip('block-end')) this.#stop('did not find expected key');
    return map;
  }

  /** The keys that `<<` has added. The map's own keys replace them. */
  readonly #merged = new WeakSet<Node>();

  #pair(map: Mapping, ends: readonly TokenType[]): Mapping {
    this.#skip('key');
    const { line, type } = this.#scanner.peek();
    const key = this.#node(ends);
    if (key.form !== 'scalar') throw new YamlStop('invalid map key: a map or a list cannot be a key', line);
    const value = this.#skip('value') ? this.#node(ends, key.spot) : scalar('', key.spot, 'null');
    if (type === 'plain' && key.text === '<<') {
      for (const merged of value.form === 'list' ? value.items : [value]) {
        if (merged.form !== 'map') throw new YamlStop('map merge requires map or sequence of maps as the value', line);
        for (const [name, inner] of merged.fields)
          if (!map.fields.has(name) && map.fields.set(name, inner)) this.#merged.add(inner);
      }
      return map;
    }
    const name = key.type === 'bool' && this.#version === '1.1' ? String(/^(?:y|t|on)/i.test(key.text)) : key.text;
    const earlier = map.fields.get(name);
    if (earlier !== undefined && this.#version === '1.2' && !this.#merged.has(earlier)) {
      const first = this.#source.text.slice(0, earlier.spot.start).split('\n').length;
      throw new YamlStop(
        `unmarshal errors:\n  line ${line + 1}: mapping key ${JSON.stringify(name)} already defined at line ${first}`,
        line,
      );
    }
    map.fields.set(name, value);
    return map;
  }
}
