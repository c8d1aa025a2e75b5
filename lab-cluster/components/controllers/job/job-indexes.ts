// Sets of completion indexes. A Job's status prints them as sorted intervals: `0-3,5`.
// Models the ordered intervals of pkg/controller/job/indexed_job_utils.go.

export interface Interval {
  readonly first: number;
  readonly last: number;
}

/** Sorted, with a gap between every two intervals. */
export type Indexes = readonly Interval[];

/** Reads a list as a status has it. Ignores what cannot be parsed, and indexes that the Job does not have any more. */
export function readIndexes(text: string, completions: number): Indexes {
  const intervals: Interval[] = [];
  for (const part of text.split(',')) {
    const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(part) ?? [];
    if (from === undefined || Number(from) >= completions) continue;
    intervals.push({ first: Number(from), last: Math.min(Number(to), completions - 1) });
  }
  return merged(intervals);
}

export function indexesText(indexes: Indexes): string {
  return indexes
    .map(({ first, last }) => (first === last ? `${first}` : `${first}${last === first + 1 ? ',' : '-'}${last}`))
    .join(',');
}

export function countIndexes(indexes: Indexes): number {
  return indexes.reduce((sum, { first, last }) => sum + last - first + 1, 0);
}

/** Binary search, because a large Job asks this for each of its pods. */
export function hasIndex(indexes: Indexes, index: number): boolean {
  let low = 0;
  for (let high = indexes.length; low < high;) {
    const middle = (low + high) >> 1;
    if ((indexes[middle] as Interval).last >= index) high = middle;
    else low = middle + 1;
  }
  const found = indexes[low];
  return found !== undefined && found.first <= index;
}

export function withIndexes(indexes: Indexes, added: Iterable<number>): Indexes {
  return union(
    indexes,
    Array.from(added, (index) => ({ first: index, last: index })),
  );
}

export function union(left: Indexes, right: readonly Interval[]): Indexes {
  return right.length === 0 ? left : merged([...left, ...right]);
}

/** The number of indexes that are in both sets. */
export function countCommon(left: Indexes, right: Indexes): number {
  let count = 0;
  for (let one = 0, other = 0; one < left.length && other < right.length;) {
    const [a, b] = [left[one] as Interval, right[other] as Interval];
    count += Math.max(0, Math.min(a.last, b.last) - Math.max(a.first, b.first) + 1);
    if (a.last <= b.last) one += 1;
    else other += 1;
  }
  return count;
}

/** The first `count` indexes below `completions` that are not in the set. */
export function firstMissing(indexes: Indexes, count: number, completions: number): readonly number[] {
  const missing: number[] = [];
  let candidate = 0;
  for (const { first, last } of [...indexes, { first: completions, last: completions }]) {
    for (; candidate < Math.min(first, completions) && missing.length < count; candidate++) missing.push(candidate);
    candidate = Math.max(candidate, last + 1);
  }
  return missing;
}

function merged(intervals: Interval[]): Indexes {
  intervals.sort((one, other) => one.first - other.first);
  const result: Interval[] = [];
  for (const interval of intervals) {
    const previous = result.at(-1);
    if (previous === undefined || interval.first > previous.last + 1) result.push(interval);
    else if (interval.last > previous.last) result[result.length - 1] = { first: previous.first, last: interval.last };
  }
  return result;
}
