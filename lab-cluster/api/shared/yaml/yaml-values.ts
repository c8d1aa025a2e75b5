// Keeps the values while a YAML text is read: anchors, maps with merged fields, and duplicate keys. Rejects a text that
// becomes huge through aliases. Models goyaml.v2/decode.go.
import { YamlStop } from './yaml-cursor.ts';

type Fields = Record<string, unknown>;

/** The unquoted key `<<`. */
export const MERGE = Symbol('<<');

const NO_MAP = 'map merge requires map or sequence of maps as the value';
const MAX_DUPLICATES = 20;
const MIN_ALIASED = 100;
const MIN_NODES = 1000;
const LOOSE_NODES = 400_000;
const STRICT_NODES = 4_000_000;

/** A node with a name, to which aliases can refer. */
interface Anchor {
  /** The number of nodes before it. */
  readonly before: number;
  /** The number of its nodes. Undefined until it is complete. */
  size: number | undefined;
  value: unknown;
}

export class YamlValues {
  /** The latest anchor of each name. */
  readonly #anchors = new Map<string, Anchor>();
  /** The number of nodes, with aliases counted as copies. */
  #nodes = 0;
  /** The number of nodes that come from aliases. */
  #aliased = 0;
  readonly duplicates: string[] = [];
  /** The first error in the values. Syntax errors take precedence over it. */
  problem: string | undefined;

  fail(problem: string): void {
    this.problem ??= problem;
  }

  count(): void {
    this.#nodes++;
  }

  /** Must be called before a node is read. */
  begin(name: string | undefined): Anchor | undefined {
    this.#nodes++;
    if (name === undefined) return undefined;
    const anchor = { before: this.#nodes - 1, size: undefined, value: null };
    this.#anchors.set(name, anchor);
    return anchor;
  }

  end(anchor: Anchor, value: unknown): void {
    anchor.size = this.#nodes - anchor.before;
    anchor.value = value;
  }

  referred(name: string): unknown {
    const anchor = this.#anchors.get(name);
    if (anchor === undefined) throw new YamlStop(`unknown anchor '${name}' referenced`);
    this.#nodes++;
    if (anchor.size === undefined) this.fail(`anchor '${name}' value contains itself`);
    this.#nodes += anchor.size ?? 0;
    this.#aliased += anchor.size ?? 0;
    if (
      this.#aliased > MIN_ALIASED &&
      this.#nodes > MIN_NODES &&
      this.#aliased / this.#nodes > allowedRatio(this.#nodes)
    )
      throw new YamlStop('document contains excessive aliasing');
    return anchor.value;
  }

  map(): YamlMap {
    return new YamlMap(this);
  }
}

/** The allowed share of nodes from aliases. It is lower for large texts. */
function allowedRatio(nodes: number): number {
  if (nodes <= LOOSE_NODES) return 0.99;
  if (nodes >= STRICT_NODES) return 0.1;
  return 0.99 - (0.89 * (nodes - LOOSE_NODES)) / (STRICT_NODES - LOOSE_NODES);
}

export class YamlMap {
  readonly fields: Fields = {};
  readonly #values: YamlValues;
  /** The keys of this map as they were read, so 1 and "1" are different. */
  #written: Set<unknown> | undefined;
  #first: unknown = MERGE;

  constructor(values: YamlValues) {
    this.#values = values;
  }

  /** `line` is the line of the value, from 0. */
  put(key: unknown, value: unknown, line: number): void {
    if (key === MERGE) return this.#merge(value);
    if (this.#isWritten(key)) {
      const { duplicates } = this.#values;
      if (duplicates.length < MAX_DUPLICATES)
        duplicates.push(`  line ${line + 1}: key ${goSyntax(key)} already set in map`);
    }
    if (typeof key === 'object' && key !== null) this.#values.fail(`invalid map key: ${goSyntax(key)}`);
    else this.#set(key === null ? '' : String(key as string | number | boolean), value);
  }

  /** Creates the set only for the second key, because hostile texts can have very many maps with one field. */
  #isWritten(key: unknown): boolean {
    if (this.#first === MERGE) {
      this.#first = key;
      return false;
    }
    this.#written ??= new Set([this.#first]);
    if (this.#written.has(key)) return true;
    this.#written.add(key);
    return false;
  }

  /**
   * Merges fields into the map. Of several sources, the earlier ones win. Merged fields replace those written above
   * `<<`.
   */
  #merge(merged: unknown): void {
    const sources: readonly unknown[] = Array.isArray(merged) ? merged.toReversed() : [merged];
    for (const source of sources) {
      if (typeof source !== 'object' || source === null || Array.isArray(source)) return this.#values.fail(NO_MAP);
      for (const [key, value] of Object.entries(source)) this.#set(key, value);
    }
  }

  /** Sets an own property, even for the key `__proto__`. */
  #set(key: string, value: unknown): void {
    if (key !== '__proto__') this.fields[key] = value;
    else Object.defineProperty(this.fields, key, { value, writable: true, enumerable: true, configurable: true });
  }
}

/** Prints a value in Go's syntax. */
function goSyntax(value: unknown): string {
  if (value === null) return 'interface {}(nil)';
  if (typeof value === 'string') return JSON.stringify(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (typeof value !== 'object') return String(value as number | boolean);
  const fields = Object.entries(value).map(([key, part]) => `${JSON.stringify(key)}:${goSyntax(part)}`);
  return `map[interface {}]interface {}{${fields.join(', ')}}`;
}
