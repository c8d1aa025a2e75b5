// A map that can also be read in order of its keys. Only this file imports sorted-btree, because its default export
// differs between Node, bundlers and the compiler.
import SortedBTree from 'sorted-btree';

const wrapped = SortedBTree as unknown as { readonly default?: typeof SortedBTree };
const BTree = wrapped.default ?? SortedBTree;

/** From this many keys on, a first range read sorts a list instead of filling the tree. */
const MIN_LISTED = 256;

/**
 * Finds keys by hash. It sorts new keys only when a range is read, because many more keys are added and deleted than
 * ranges are read. The order is that of UTF-16 code units, independent of the locale.
 */
export class OrderedMap<V> {
  readonly #values = new Map<string, V>();
  readonly #order = new BTree<string>(undefined, compareKeys);
  /** Keys added since the last range was read. Some of them may already be deleted. */
  #unordered: string[] = [];
  /** The sorted keys of a large load, which are not in the tree. Deleted ones stay, until they are half of the list. */
  #loaded: readonly string[] = [];
  #deletions = 0;

  get size(): number {
    return this.#values.size;
  }

  get(key: string): V | undefined {
    return this.#values.get(key);
  }

  set(key: string, value: V): void {
    const { size } = this.#values;
    if (this.#values.set(key, value).size === size) return;
    // Deleted keys would pile up in a map whose ranges nobody reads.
    if (this.#unordered.push(key) > 2 * size + MIN_LISTED)
      this.#unordered = [...new Set(this.#unordered)].filter((each) => this.#values.has(each));
  }

  delete(key: string): void {
    if (!this.#values.delete(key) || this.#order.delete(key) || ++this.#deletions * 2 <= this.#loaded.length) return;
    if (this.#loaded.length > 0) this.#unordered = this.#unordered.concat(this.#loaded);
    this.#loaded = [];
    this.#deletions = 0;
  }

  clear(): void {
    this.#values.clear();
    this.#order.clear();
    this.#loaded = [];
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
    if (this.#unordered.length > 0) this.#sort();
    const loaded = this.#loaded;
    if (loaded.length === 0)
      return void this.#order.forRange(start, end, false, (key) => visit(this.#values.get(key) as V));
    let at = firstFrom(loaded, start);
    const visitLoaded = (before: string): void => {
      for (; at < loaded.length && (loaded[at] as string) < before; at++) {
        const value = this.#values.get(loaded[at] as string);
        if (value !== undefined || this.#values.has(loaded[at] as string)) visit(value as V);
      }
    };
    this.#order.forRange(start, end, false, (key) => {
      visitLoaded(key);
      visit(this.#values.get(key) as V);
    });
    visitLoaded(end);
  }

  #sort(): void {
    const [keys, loaded] = [this.#unordered, this.#loaded];
    this.#unordered = [];
    if (loaded.length === 0 && this.#order.size === 0 && keys.length >= MIN_LISTED) {
      this.#loaded = [...this.#values.keys()].sort();
      this.#deletions = 0;
      return;
    }
    for (const key of keys)
      if (this.#values.has(key) && loaded[firstFrom(loaded, key)] !== key) this.#order.set(key, undefined);
  }
}

/** The index of the first of the sorted keys that is not before `key`. */
function firstFrom(keys: readonly string[], key: string): number {
  let low = 0;
  for (let high = keys.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((keys[middle] as string) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

function compareKeys(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
