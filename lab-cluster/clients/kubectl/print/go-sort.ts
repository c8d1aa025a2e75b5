// Sorts like Go's `sort.Sort`, a pattern-defeating quicksort. It is not stable, and kubectl shows the order that it
// gives equal items.
// Simplified: Go changes to heapsort after many unbalanced partitions, which lists of objects hardly cause.

const SHORT = 12;
const LONG = 50;

export function goSorted<T>(items: readonly T[], isLess: (left: T, right: T) => boolean): T[] {
  const sorter = new Sorter([...items], isLess);
  sorter.sort(0, items.length);
  return sorter.items;
}

/** Ranges include `from` and exclude `to`. */
class Sorter<T> {
  readonly items: T[];
  readonly #isLess: (left: T, right: T) => boolean;

  constructor(items: T[], isLess: (left: T, right: T) => boolean) {
    this.items = items;
    this.#isLess = isLess;
  }

  sort(start: number, end: number): void {
    let [from, to] = [start, end];
    let [wasBalanced, wasPartitioned] = [true, true];
    while (to - from > SHORT) {
      if (!wasBalanced) this.#scatter(from, to);
      let { pivot, order } = this.#choosePivot(from, to);
      if (order === 'falling') {
        for (let [low, high] = [from, to - 1]; low < high;) this.#swap(low++, high--);
        [pivot, order] = [to - 1 - (pivot - from), 'rising'];
      }
      if (wasBalanced && wasPartitioned && order === 'rising' && this.#repairNearlySorted(from, to)) return;
      if (from > 0 && !this.#less(from - 1, pivot)) {
        this.#swap(from, pivot);
        from = this.#split(from, to, (at) => !this.#less(from, at)).boundary;
        continue;
      }
      this.#swap(from, pivot);
      const { boundary, swaps } = this.#split(from, to, (at) => this.#less(at, from));
      const middle = boundary - 1;
      this.#swap(middle, from);
      wasPartitioned = swaps === 0;
      wasBalanced = Math.min(middle - from, to - middle) >= (to - from) >> 3;
      if (middle - from < to - middle) {
        this.sort(from, middle);
        from = middle + 1;
      } else {
        this.sort(middle + 1, to);
        to = middle;
      }
    }
    for (let at = from + 1; at < to; at++) this.#sinkLeft(at, from);
  }

  #less(left: number, right: number): boolean {
    return this.#isLess(this.items[left] as T, this.items[right] as T);
  }

  #swap(left: number, right: number): void {
    [this.items[left], this.items[right]] = [this.items[right] as T, this.items[left] as T];
  }

  #sinkLeft(start: number, limit: number): void {
    for (let at = start; at > limit && this.#less(at, at - 1); at--) this.#swap(at, at - 1);
  }

  /** Moves the items after the pivot at `from` for which `isLeft` holds before the others. */
  #split(
    from: number,
    to: number,
    isLeft: (at: number) => boolean,
  ): { readonly boundary: number; readonly swaps: number } {
    let [low, high] = [from + 1, to - 1];
    for (let swaps = 0; ; swaps++) {
      while (low <= high && isLeft(low)) low++;
      while (low <= high && !isLeft(high)) high--;
      if (low > high) return { boundary: high + 1, swaps };
      this.#swap(low++, high--);
    }
  }

  /**
   * The median of three items, or of three medians in a long range. The comparisons also hint at the order of the
   * range.
   */
  #choosePivot(from: number, to: number): { pivot: number; order: 'rising' | 'falling' | 'unknown' } {
    let inversions = 0;
    const ordered = (one: number, other: number): readonly [number, number] => {
      if (!this.#less(other, one)) return [one, other];
      inversions++;
      return [other, one];
    };
    const median = (first: number, second: number, third: number): number => {
      const [low, high] = ordered(first, second);
      return ordered(low, ordered(high, third)[0])[1];
    };
    const sample = (quarter: number): number => {
      const at = from + ((to - from) >> 2) * quarter;
      return to - from >= LONG ? median(at - 1, at, at + 1) : at;
    };
    const pivot = median(sample(1), sample(2), sample(3));
    return { pivot, order: inversions === 0 ? 'rising' : inversions === 12 ? 'falling' : 'unknown' };
  }

  /** Moves up to five misplaced items of a long range. Returns whether the range is sorted. */
  #repairNearlySorted(from: number, to: number): boolean {
    let at = from + 1;
    for (let repairs = 0; repairs < 5; repairs++) {
      while (at < to && !this.#less(at, at - 1)) at++;
      if (at === to) return true;
      if (to - from < LONG) return false;
      this.#swap(at, at - 1);
      if (at - from >= 2) this.#sinkLeft(at - 1, 0);
      for (let next = at + 1; next < to && this.#less(next, next - 1); next++) this.#swap(next, next - 1);
    }
    return false;
  }

  /** Swaps the three middle items with others, which a xorshift generator chooses from the length. */
  #scatter(from: number, to: number): void {
    const length = to - from;
    const mask = (1n << BigInt(32 - Math.clz32(length))) - 1n;
    let state = BigInt(length);
    for (let offset = -1; offset <= 1; offset++) {
      state = BigInt.asUintN(64, state ^ (state << 13n));
      state ^= state >> 7n;
      state = BigInt.asUintN(64, state ^ (state << 17n));
      this.#swap(from + (length >> 2) * 2 + offset, from + (Number(state & mask) % length));
    }
  }
}
