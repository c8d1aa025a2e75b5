// A map that can also be read in order of its keys. Only this file imports sorted-btree, because its default export differs between
// Node, bundlers and the compiler.
import SortedBTree from 'sorted-btree';

const wrapped = SortedBTree as unknown as { readonly default?: typeof SortedBTree };
const BTree = wrapped.default ?? SortedBTree;

/**
 * Finds keys by hash. It sorts new keys only when a range is read, because many more keys are added and deleted than ranges are
 * read. The order is that of UTF-16 code units, independent of the locale.
 */
export class OrderedMap<V> {
  readonly #values = new Map<string, V>();
  readonly #order = new BTree<string>(undefined, compareKeys);
  /** Keys added since the last range was read. Some of them may already be deleted. */
  #unordered: string[] = [];

  get size(): number {
    return this.#values.size;
  }

  get(key: string): V | undefined {
    return this.#values.get(key);
  }

  set(key: string, value: V): void {
    const { size } = this.#values;
    if (this.#values.set(key, value).size > size) this.#unordered.push(key);
  }

  delete(key: string): void {
    if (this.#values.delete(key)) this.#order.delete(key);
  }

  clear(): void {
    this.#values.clear();
    this.#order.clear();
    this.#unordered = [];
  }

  /** All entries, in the order in which their keys were added. */
  entries(): Iterable<[string, V]> {
    return this.#values;
  }

  values(): Iterable<V> {
    return this.#values.values();
  }

  /** Calls `visit` with the values of the keys in [start, end), in key order. */
  forRange(start: string, end: string, visit: (value: V) => void): void {
    for (const key of this.#unordered) if (this.#values.has(key)) this.#order.set(key, undefined);
    this.#unordered = [];
    this.#order.forRange(start, end, false, (key) => visit(this.#values.get(key) as V));
  }
}

function compareKeys(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
