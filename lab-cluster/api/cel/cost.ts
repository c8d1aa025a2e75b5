// The cost of evaluating an expression, in upstream's unit. So a policy exceeds its limit here exactly when it does
// upstream.
// Models cel-go's interpreter/runtimecost.go and apiserver/pkg/cel/library/cost.go.
import { type Cost } from './overload.ts';
import { CelMap, isList, sizeOf, type Value } from './values.ts';

/** Cost per character. */
const PER_CHARACTER = 0.1;
const PER_PATTERN_CHARACTER = 0.25;
export const LIST_COST = 10;
export const MAP_COST = 30;
export const STRUCT_COST = 40;
/** The limit for one expression. */
export const PER_CALL_LIMIT = 1_000_000;

export function characters(count: number): number {
  return Math.ceil(count * PER_CHARACTER);
}

const sizeAt = (args: readonly Value[], index: number): number => sizeOf(args[index] ?? null);

/** The function reads each character of an argument this many times. */
export function traverses(index: number, times: number = 1): Cost {
  return (args) => characters(sizeAt(args, index) * times);
}

export const comparesBoth: Cost = (args) => characters(Math.min(sizeAt(args, 0), sizeAt(args, 1)));
export const joinsBoth: Cost = (args) => characters(sizeAt(args, 0) + sizeAt(args, 1));
export const searches: Cost = (args) => characters(sizeAt(args, 0)) * characters(sizeAt(args, 1));
export const matchesPattern: Cost = (args) => patternCost(sizeAt(args, 0), sizeAt(args, 1));
export const joinsResult: Cost = (_, result) => characters(sizeOf(result) * 2);
export const looksThrough: Cost = (args) => sizeAt(args, 1);
export const wholeTree: Cost = (args) => treeCost(args[0] ?? null);
export const containsAll: Cost = (args) => 1 + sizeAt(args, 0) * sizeAt(args, 1);
export const parsesSelector: Cost = (args) => selectorCost(sizeAt(args, 1));

/** Cost of parsing a selector. It assumes one requirement for every two characters. */
export function selectorCost(size: number): number {
  return LIST_COST + characters(size) + Math.ceil(Math.ceil(size * 0.5) * (LIST_COST + 40));
}

export function patternCost(textSize: number, patternSize: number): number {
  return characters(textSize + 1) * Math.ceil(patternSize * PER_PATTERN_CHARACTER);
}

function treeCost(value: Value): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return Math.floor(sizeOf(value) * PER_CHARACTER);
  if (isList(value)) return value.reduce<number>((sum, item) => sum + treeCost(item), 0);
  if (!(value instanceof CelMap)) return 1;
  return value.keys().reduce<number>((sum, key) => sum + treeCost(key) + treeCost(value.get(key) ?? null), 0);
}
