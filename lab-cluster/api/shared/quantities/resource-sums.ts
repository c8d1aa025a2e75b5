// Adds, subtracts and compares resource lists. Models apiserver's quota/v1 resources.go.
import { addQuantities, compareQuantities, subtractQuantities } from './quantity.ts';
import type { ResourceList } from './resource-list.ts';

type Draft = Record<string, string>;

export function addTo(total: Draft, list: ResourceList | undefined): void {
  for (const name in list) total[name] = sum(total[name], list[name] ?? '0');
}

/** The sum with an absent value or 0 keeps the format of the other value. */
function sum(left: string | undefined, right: string): string {
  return left === undefined || left === '0' ? right : addQuantities(left, right);
}

export function raise(total: Draft, other: ResourceList): void {
  for (const name in other) {
    const more = other[name] ?? '0';
    if (total[name] === undefined || compareQuantities(more, total[name]) > 0) total[name] = more;
  }
}

export function addLists(left: ResourceList, right: ResourceList): ResourceList {
  const total: Draft = { ...left };
  addTo(total, right);
  return total;
}

/** `left` minus `right`. Results can be negative. */
export function subtractLists(left: ResourceList, right: ResourceList): ResourceList {
  const rest: Draft = { ...left };
  for (const name in right) rest[name] = subtractQuantities(left[name] ?? '0', right[name] ?? '0');
  return rest;
}

/** Only the resources in `names`. */
export function maskList(list: ResourceList, names: ReadonlySet<string>): ResourceList {
  const masked: Draft = {};
  for (const name in list) if (names.has(name)) masked[name] = list[name] ?? '0';
  return masked;
}

export function equalLists(left: ResourceList | undefined, right: ResourceList | undefined): boolean {
  const names = Object.keys(left ?? {});
  if (names.length !== Object.keys(right ?? {}).length) return false;
  return names.every(
    (name) => right?.[name] !== undefined && compareQuantities(left?.[name] ?? '0', right[name]) === 0,
  );
}
